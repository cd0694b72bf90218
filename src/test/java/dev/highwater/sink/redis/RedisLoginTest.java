package dev.highwater.sink.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.sink.ServerProcess;
import dev.highwater.sink.TestAttempts;
import dev.highwater.sink.TestTls;
import dev.highwater.sink.egress.EgressPolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A failed login at a real server names its cause. */
@Tag("full")
class RedisLoginTest {
  @TempDir Path directory;

  @Test
  void reportsTlsAndPasswordFailures() throws Exception {
    String pem = TestTls.writePem(directory);
    try (var server =
        new ServerProcess(
            directory,
            "redis-server",
            "--bind",
            "127.0.0.1",
            "--port",
            "0",
            "--tls-port",
            "PORT",
            "--tls-cert-file",
            pem,
            "--tls-key-file",
            pem,
            "--tls-auth-clients",
            "no",
            "--requirepass",
            "right")) {
      assertThat(deliver("rediss://my_service:" + server.port(), "right", true))
          .isEqualTo("appended to the stream");
      assertThat(deliver("rediss://my_service:" + server.port(), "canary", true))
          .isEqualTo("the server refuses the credentials");
      assertThat(deliver("rediss://my_service:" + server.port(), "", true))
          .isEqualTo("the server asks for credentials");
      assertThat(deliver("rediss://my_service:" + server.port(), "right", false))
          .isEqualTo("TLS failed: the certificate is not trusted");
      assertThat(deliver("rediss://other_service:" + server.port(), "right", true))
          .isEqualTo("TLS failed: the certificate is not for this host");
    }
  }

  @Test
  void reportsServerWithoutPassword() throws Exception {
    try (var server =
        new ServerProcess(directory, "redis-server", "--bind", "127.0.0.1", "--port", "PORT")) {
      assertThat(deliver("redis://my_service:" + server.port(), "canary", true))
          .isEqualTo("the server refuses the credentials, or has no password set");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"AUTH", "XADD"})
  void namesACommandThatTheServerHasDisabled(String command) throws Exception {
    try (var server =
        new ServerProcess(
            directory,
            "redis-server",
            "--bind",
            "127.0.0.1",
            "--port",
            "PORT",
            "--requirepass",
            "password",
            "--rename-command",
            command,
            "other")) {
      assertThat(deliver("redis://my_service:" + server.port(), "password", true))
          .startsWith("the server has no command " + command);
    }
  }

  private static String deliver(String url, String password, boolean trusting)
      throws InterruptedException {
    return TestAttempts.deliverOne(
        new RedisSinkFactory(
            source -> EgressPolicy.ANY,
            TestTls.BUNDLES,
            TestTls.dialer(trusting),
            Duration.ofMinutes(1)),
        Map.of("url", url, "password", password, "stream", "hooks"));
  }
}
