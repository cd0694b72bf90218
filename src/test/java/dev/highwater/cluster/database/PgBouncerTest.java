package dev.highwater.cluster.database;

import static dev.highwater.cluster.database.DatabaseTest.open;
import static dev.highwater.cluster.database.DatabaseTest.select;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.highwater.cluster.TestDatabase;
import dev.highwater.cluster.TestPgBouncer;
import dev.highwater.cluster.TestPostgres;
import dev.highwater.sink.TestPort;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All clients share one server session, through PgBouncer in transaction mode. */
@Tag("full")
class PgBouncerTest {
  @Test
  void migratesAndRunsTransactionsWithoutSessionState(@TempDir Path home) throws Exception {
    TestDatabase server = TestPostgres.newDatabase();
    int port = TestPort.choose();
    var pooled =
        new TestDatabase(
            new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port), server.name());
    Process pooler = TestPgBouncer.start(home, server, port);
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
          .hasMessageContaining("authentication failed")
          .isInstanceOfSatisfying(
              DatabaseException.class, e -> assertThat(e.isLoginRefused()).isTrue());
      for (String mistake : List.of("?user=nobody", "?options=-c%20work_mem=8MB")) {
        try (var refused = open(pooled.url() + mistake)) {
          assertThatThrownBy(() -> select(refused, "1"))
              .isInstanceOfSatisfying(
                  DatabaseException.class,
                  e -> assertThat(e.isLoginRefused()).as(e.getMessage()).isTrue());
        }
      }
    } finally {
      pooler.destroyForcibly().waitFor();
    }
  }

  @Test
  void usesAStandbyOnceItIsPromoted(@TempDir Path home) throws Exception {
    try (var primary = TestPostgres.startPrivate()) {
      String name = primary.createDatabase().name();
      try (var standby = primary.startStandby(false)) {
        int port = TestPort.choose();
        var pooled =
            new TestDatabase(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port), name);
        Process pooler = TestPgBouncer.start(home, new TestDatabase(standby.address(), name), port);
        try (var database = open(pooled.url())) {
          await().ignoreExceptions().until(() -> pooled.number("SELECT 1") == 1);
          assertThatThrownBy(database::connect).hasMessageContaining("a standby or read-only");

          standby.promote();

          assertThat(select(database, "pg_is_in_recovery()::text")).isEqualTo("false");
        } finally {
          pooler.destroyForcibly().waitFor();
        }
      }
    }
  }
}
