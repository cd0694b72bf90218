package dev.highwater.sink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.highwater.hook.SourceRef;
import dev.highwater.sink.egress.EgressPolicy;
import dev.highwater.sink.nats.NatsSinkFactory;
import dev.highwater.sink.rabbitmq.RabbitSinkFactory;
import dev.highwater.sink.redis.RedisSinkFactory;
import dev.highwater.source.certificate.TestPki;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.api.StreamConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;

/** Real brokers with a private CA that require a client certificate. */
@Tag("full")
class BrokerSslBundleTest {

  private static final TestPki.Identity SERVER =
      TestPki.issue(TestTls.AUTHORITY, "broker", "localhost");
  private static final TestPki.Identity CLIENT = TestPki.issue(TestTls.AUTHORITY, "client");

  private final DefaultSslBundleRegistry registry = new DefaultSslBundleRegistry();
  private final TlsBundles bundles =
      new TlsBundles(registry, (_, name) -> !name.equals("unlisted"));

  @TempDir Path directory;

  @BeforeEach
  void writeCertificates() throws IOException {
    ProductionLogLevels.set();
    Files.writeString(directory.resolve("ca.pem"), TestTls.AUTHORITY.pem());
    Files.writeString(directory.resolve("server.pem"), SERVER.pem() + keyOf(SERVER));
    var trust = PemSslStoreDetails.forCertificate(TestTls.AUTHORITY.pem());
    var identity = PemSslStoreDetails.forCertificate(CLIENT.pem()).withPrivateKey(keyOf(CLIENT));
    registry.registerBundle("mutual", SslBundle.of(new PemSslStoreBundle(identity, trust)));
    registry.registerBundle("unlisted", registry.getBundle("mutual"));
    registry.registerBundle("renewed", SslBundle.of(new PemSslStoreBundle(null, trust)));
  }

  @Test
  void redis() throws Exception {
    Files.writeString(
        directory.resolve("redis.conf"),
        """
        bind 127.0.0.1
        port 0
        tls-cert-file server.pem
        tls-key-file server.pem
        tls-ca-cert-file ca.pem
        """);
    try (var server =
        new ServerProcess(directory, "redis-server", "redis.conf", "--tls-port", "PORT")) {
      check(
          new RedisSinkFactory(_ -> EgressPolicy.ANY, bundles),
          "rediss://localhost:" + server.port(),
          Map.of("stream", "hooks"));
    }
  }

  @Test
  void nats() throws Exception {
    Files.writeString(
        directory.resolve("nats.conf"),
        """
        jetstream { store_dir: "streams" }
        tls { cert_file: server.pem, key_file: server.pem, ca_file: ca.pem, verify: true, timeout: 30 }
        """);
    try (var server =
        new ServerProcess(
            directory, "nats-server", "-a", "127.0.0.1", "-p", "PORT", "-c", "nats.conf")) {
      String url = "tls://localhost:" + server.port();
      var admin =
          Nats.connect(
              new Options.Builder()
                  .server(url)
                  .connectionTimeout(60_000)
                  .sslContext(registry.getBundle("mutual").createSslContext())
                  .build());
      try {
        admin
            .jetStreamManagement()
            .addStream(StreamConfiguration.builder().name("hooks").subjects("hooks").build());
      } finally {
        admin.close();
      }
      check(new NatsSinkFactory(_ -> EgressPolicy.ANY, bundles), url, Map.of("subject", "hooks"));
    }
  }

  @Test
  void rabbitmq() throws Throwable {
    withRabbitMq(
        """
        ssl_options.fail_if_no_peer_cert = true
        auth_mechanisms.1 = PLAIN
        auth_mechanisms.2 = EXTERNAL
        ssl_cert_login_from = common_name
        default_user = client
        default_pass = secret
        """,
        port -> {
          var admin = new ConnectionFactory();
          admin.setPort(port);
          admin.setUsername("client");
          admin.setPassword("secret");
          admin.useSslProtocol(registry.getBundle("mutual").createSslContext());
          try (Connection connection = admin.newConnection()) {
            connection.createChannel().queueDeclare("hooks", true, false, false, Map.of());
          }
          var factory = new RabbitSinkFactory(_ -> EgressPolicy.ANY, bundles);
          String url = "amqps://localhost:" + port;
          // There is no user "guest", so these log in by certificate.
          check(factory, url, Map.of("routing-key", "hooks"));

          Map<String, String> settings =
              new HashMap<>(Map.of("url", url, "routing-key", "hooks", "ssl-bundle", "mutual"));
          settings.putAll(Map.of("username", "client", "password", "wrong"));
          assertThat(TestAttempts.deliverOne(factory, settings))
              .as("a configured login comes before the certificate")
              .isEqualTo("the broker refuses the credentials");
        });
  }

  @Test
  void rabbitmqThatAcceptsOnlyCertificatesIsNamedAsTheCause() throws Throwable {
    withRabbitMq(
        """
        ssl_options.fail_if_no_peer_cert = false
        auth_mechanisms.1 = EXTERNAL
        """,
        port -> {
          var factory = new RabbitSinkFactory(_ -> EgressPolicy.ANY, bundles);
          Map<String, String> settings =
              new HashMap<>(Map.of("url", "amqps://localhost:" + port, "routing-key", "hooks"));
          settings.put("ssl-bundle", "renewed");
          assertThat(TestAttempts.deliverOne(factory, settings))
              .as("without a certificate, EXTERNAL is not tried")
              .startsWith("the broker accepts no password");

          settings.putAll(Map.of("ssl-bundle", "mutual", "username", "client", "password", "x"));
          assertThat(TestAttempts.deliverOne(factory, settings))
              .startsWith("the broker accepts no password");
        });
  }

  private void withRabbitMq(String config, ThrowingConsumer<Integer> test) throws Throwable {
    int port = TestPort.choose();
    Files.writeString(
        directory.resolve("rabbitmq.conf"),
        """
        listeners.tcp = none
        listeners.ssl.1 = 127.0.0.1:%d
        ssl_options.cacertfile = %2$s/ca.pem
        ssl_options.certfile = %2$s/server.pem
        ssl_options.keyfile = %2$s/server.pem
        ssl_options.verify = verify_peer
        ssl_handshake_timeout = 30000
        """
                .formatted(port, directory)
            + config);
    OwnRabbitMq.run(directory, port, _ -> test.accept(port));
  }

  private void check(SinkFactory factory, String url, Map<String, String> target)
      throws InterruptedException {
    Map<String, String> settings = new HashMap<>(target);
    settings.put("url", url);
    assertThat(TestAttempts.deliverOne(factory, settings))
        .isEqualTo("TLS failed: the certificate is not trusted");

    settings.put("ssl-bundle", "renewed");
    try (Sink sink =
        factory.create(new SinkFactoryInput(SourceRef.of("s"), "none", "main", settings))) {
      assertThat(sink.deliver(TestAttempts.of(1, new byte[1])))
          .as("without a client certificate")
          .isInstanceOf(DeliveryOutcome.Transient.class);
      registry.updateBundle("renewed", registry.getBundle("mutual"));
      assertThat(sink.deliver(TestAttempts.of(1, new byte[1])))
          .as("after the reload")
          .isInstanceOf(DeliveryOutcome.Delivered.class);
    }

    settings.put("url", url.replace("localhost", "127.0.0.1"));
    assertThat(TestAttempts.deliverOne(factory, settings))
        .isEqualTo("TLS failed: the certificate is not for this host");

    settings.put("ssl-bundle", "unlisted");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TestAttempts.deliverOne(factory, settings))
        .withMessageContaining("stored-sources.ssl-bundles");
    settings.put("url", url.replaceFirst("s:", ":").replace("tl:", "nats:"));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TestAttempts.deliverOne(factory, settings))
        .withMessageStartingWith("ssl-bundle needs");
  }

  private static String keyOf(TestPki.Identity identity) {
    return "-----BEGIN PRIVATE KEY-----\n"
        + Base64.getMimeEncoder(64, new byte[] {'\n'})
            .encodeToString(identity.keys().getPrivate().getEncoded())
        + "\n-----END PRIVATE KEY-----\n";
  }
}
