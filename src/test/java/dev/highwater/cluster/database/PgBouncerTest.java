package dev.highwater.cluster.database;

import static dev.highwater.cluster.database.DatabaseTest.open;
import static dev.highwater.cluster.database.DatabaseTest.select;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.highwater.cluster.TestDatabase;
import dev.highwater.cluster.TestPostgres;
import dev.highwater.sink.TestBroker;
import dev.highwater.sink.TestPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All clients share one server session, through PgBouncer in transaction mode. */
class PgBouncerTest {
  @Test
  void migratesAndRunsTransactionsWithoutSessionState(@TempDir Path home) throws Exception {
    TestDatabase server = TestPostgres.newDatabase();
    int port = TestPort.choose();
    var pooled =
        new TestDatabase(
            new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port), server.name());
    Process pooler = start(home, server, port);
    try (var first = open(pooled.url());
        var second = open(pooled.url());
        var rejected = open(pooled.url() + "?password=wrong")) {
      await().ignoreExceptions().until(() -> pooled.number("SELECT 1") == 1);

      new SchemaMigrator(first).migrate();
      for (int i = 0; i < 10; i++) {
        assertThat(select(first, "count(*) FROM hw_cluster")).isEqualTo("1");
        assertThat(select(second, "count(*) FROM hw_hook")).isEqualTo("0");
      }

      assertThat(pooled.number("SELECT count(*) FROM pg_prepared_statements")).isZero();
      assertThat(pooled.strings("SHOW statement_timeout")).containsExactly("0");
      assertThatThrownBy(() -> select(rejected, "1"))
          .isInstanceOfSatisfying(
              DatabaseException.class, e -> assertThat(e.isUnreachable()).isFalse());
    } finally {
      pooler.destroyForcibly().waitFor();
    }
  }

  private static Process start(Path home, TestDatabase server, int port) throws IOException {
    Path users =
        Files.writeString(
            home.resolve("users"),
            "\"%s\" \"%s\"\n".formatted(TestPostgres.USER, TestPostgres.PASSWORD));
    Path settings =
        Files.writeString(
            home.resolve("pgbouncer.ini"),
            """
            [databases]
            * = host=%s port=%d
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %d
            unix_socket_dir =
            auth_file = %s
            pool_mode = transaction
            default_pool_size = 1
            %s
            """
                .formatted(
                    server.address().getHostString(),
                    server.address().getPort(),
                    port,
                    users,
                    "root".equals(System.getProperty("user.name")) ? "user = nobody" : ""));
    Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxr-xr-x"));
    try {
      return new ProcessBuilder("pgbouncer", settings.toString())
          .redirectError(ProcessBuilder.Redirect.DISCARD)
          .start();
    } catch (IOException e) {
      TestBroker.missing(
          "pgbouncer is not on the PATH. Install it with: apt-get install pgbouncer");
      throw e;
    }
  }
}
