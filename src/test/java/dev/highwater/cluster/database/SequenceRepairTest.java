package dev.highwater.cluster.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.highwater.cluster.TestCluster;
import dev.highwater.cluster.TestDatabase;
import dev.highwater.cluster.TestNode;
import dev.highwater.cluster.member.MemberSession;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class SequenceRepairTest {
  @Test
  void aRunningNodeGoesOnNumberingInACopyWithoutItsSequences() {
    try (var cluster = new TestCluster()) {
      TestDatabase database = cluster.database();
      TestNode node = cluster.a().start();
      String erased = node.send("shop", "{}");
      node.api().delete("/api/v1/hooks/" + erased).is(200);
      node.send("shop", "{}");
      node.proxy().cut();
      await().until(() -> node.bean(MemberSession.class).lastFailure() != null);
      database.strings("SELECT setval(oid, 1, false) FROM pg_class WHERE relkind = 'S'");
      node.proxy().restore();
      await().until(() -> node.bean(MemberSession.class).lastFailure() == null);

      String newest = node.send("shop", "{}");

      assertThat(database.strings("SELECT id FROM hw_hook ORDER BY seq"))
          .hasSize(2)
          .endsWith(newest);
      node.api().delete("/api/v1/hooks/" + newest).is(200);
      node.send("shop", "{}");

      database.execute("ALTER SEQUENCE hw_hook_seq_seq RESTART 1000000");
      cluster.b().start().send("shop", "{}");
      assertThat(database.number("SELECT max(seq) FROM hw_hook"))
          .as("a sequence that is ahead stays there")
          .isGreaterThanOrEqualTo(1_000_000);
    }
  }
}
