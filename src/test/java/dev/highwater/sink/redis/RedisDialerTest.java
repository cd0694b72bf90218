package dev.highwater.sink.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.highwater.sink.ServerProcess;
import dev.highwater.sink.TestTls;
import dev.highwater.sink.TlsBundles;
import dev.highwater.sink.egress.EgressPolicy;
import dev.highwater.source.certificate.TestPki;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;

@Tag("full")
class RedisDialerTest {

  /** The failover watcher keeps one dialer for as long as the primary's connection lasts. */
  @Test
  void eachConnectionUsesTheBundlesCurrentVersion(@TempDir Path directory) throws Exception {
    TestTls.writePem(directory, TestPki.issue(TestTls.AUTHORITY, "broker", "localhost"));
    Files.writeString(
        directory.resolve("redis.conf"),
        """
        bind 127.0.0.1
        port 0
        tls-cert-file server.pem
        tls-key-file server.pem
        tls-auth-clients no
        """);
    var registry = new DefaultSslBundleRegistry("redis", trusting(TestPki.authority("Former")));
    try (var server =
        new ServerProcess(directory, "redis-server", "redis.conf", "--tls-port", "PORT")) {
      var node = new RedisNode("localhost", server.port());
      var endpoint =
          new RedisConnectionKey(
              List.of(node),
              new RedisConnectionKey.Standalone(),
              true,
              new TlsBundles.Bundle(registry, "redis"),
              null,
              0,
              EgressPolicy.ANY);
      var dialer = new RedisDialer(endpoint, TestTls.dialer(false), new RedisThreads());
      assertThatThrownBy(() -> dialer.open(node, null)).isInstanceOf(SSLException.class);

      registry.updateBundle("redis", trusting(TestTls.AUTHORITY));

      RedisConnection connection = dialer.open(node, null);
      try {
        assertThat(connection.isOpen()).isTrue();
      } finally {
        connection.close();
      }
    }
  }

  private static SslBundle trusting(TestPki.Identity authority) {
    return SslBundle.of(
        new PemSslStoreBundle(null, PemSslStoreDetails.forCertificate(authority.pem())));
  }
}
