package dev.highwater.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.highwater.cluster.member.MemberSession;
import dev.highwater.hook.SourceRef;
import dev.highwater.queue.admission.DrainGate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deliveries that change owner, and a database that loses commits. */
class TakeoverTest extends TwoNodeFixture {
  @Test
  void aPeerContinuesRetriesAndKeepsDeadLettersAndTheOldOwnerGivesThemUp() throws Exception {
    consumer.respondWith("shop", 500);
    consumer.respondWith("once", 500);
    String retried = a.send("shop", "retried");
    String dead = a.send("once", "dead");
    awaitCount(
        2, "hw_delivery WHERE hook_id IN (?::uuid, ?::uuid) AND attempts > 0", retried, dead);
    disconnect(a);

    revoke("a");

    awaitOwner(retried, "b");
    awaitOwner(dead, "b");
    await().until(() -> deadLetters(b) == 1);
    reconnect(a);
    await().until(() -> stats(a).pending() == 0 && deadLetters(a) == 0);
    consumer.respondWith("shop", 204);
    consumer.awaitDelivery(retried);
    assertThat(consumer.attemptsOf(dead)).hasSize(1);
  }

  @Test
  void aMemberStartsWithoutTheDatabaseAndHoldsOnlyItsOlderDeliveries() {
    consumer.respondWith("impatient", body -> body.equals("older") ? 500 : 204);
    String older = a.send("impatient", "older");
    a.stop().proxy().cut();
    consumer.respondWith("impatient", 204);

    a.start();

    consumer.awaitDelivery(a.send("impatient", "newer"));
    assertThat(consumer.deliveriesOf(older)).isEmpty();
    reconnect(a);
    consumer.awaitDelivery(older);
    awaitOwner(older, "a");
  }

  @Test
  void aNodeDoesNotClaimASinkThatItLacks() {
    consumer.respondWith("only-a", 500);
    consumer.respondWith("shop", 500);
    String unknown = a.send("only-a", "unknown");
    String known = a.send("shop", "known");
    disconnect(a);

    revoke("a");

    awaitOwner(known, "b");
    assertThat(
            database.strings(
                "SELECT name FROM hw_delivery JOIN hw_member ON number = owner WHERE hook_id = ?::uuid",
                unknown))
        .containsExactly("a");
  }

  @Test
  void aCopyIsKeptUntilItsNewOwnerHasFsyncedIt() throws Exception {
    consumer.respondWith("shop", 500);
    String id = a.send("shop", "handed over");
    disconnect(b);
    a.bean(DrainGate.class).close(0, Duration.ZERO);
    await().until(() -> backlog(a).standby() == 1 && stats(a).pending() == 0);

    reconnect(b);

    await().until(() -> backlog(a).standby() == 0);
    assertThat(stores(b, id)).isTrue();
    a.bean(DrainGate.class).open();
    awaitCount(0, "hw_member WHERE NOT accepts_work");
  }

  @Test
  void orderHoldsAcrossNodesWhileTheLeaseMovesAwayAndBack() {
    consumer.respondWith("ordered", 500);
    List<String> sent = new ArrayList<>();
    for (int round = 0; round < 2; round++) {
      for (int i = 0; i < 6; i++) {
        sent.add((i % 2 == 0 ? a : b).send("ordered", "in order"));
      }
      awaitCount(0, "hw_delivery WHERE owner = 0 AND state = 0");
      String holder = leaseHolder();
      disconnect(cluster.node(holder));
      revoke(holder);
      awaitOwner(sent.getLast(), holder.equals("a") ? "b" : "a");
      reconnect(cluster.node(holder));
    }

    consumer.respondWith("ordered", 204);

    consumer.awaitDelivery(sent.getLast());
    assertThat(deliveredAs("in order")).isEqualTo(sent);
  }

  @Test
  void anOrderedHookThatCommitsAfterALaterSeqIsNotSkipped() {
    consumer.awaitDelivery(a.send("ordered", "first"));
    TestNode holder = cluster.node(leaseHolder());
    TestNode other = holder.equals(a) ? b : a;
    CompletableFuture<String> slow;
    try (var commit = other.proxy().holdCommit("INSERT INTO hw_hook")) {
      slow = inBackground(() -> other.send("ordered", "earlier seq"));
      commit.awaitTriggered();
      consumer.awaitDelivery(holder.send("ordered", "later seq"));
    }

    assertThat(consumer.awaitDelivery(slow.join()).body()).isEqualTo("earlier seq");
  }

  @Test
  void aDatabaseThatFellBackGetsWhatItLost() {
    consumer.respondWith("shop", 500);
    List<String> epoch = database.strings("SELECT epoch FROM hw_cluster");
    long position = a.bean(MemberSession.class).position();
    String lost = a.send("shop", "lost", "x-id", "lost");

    database.execute(
        """
        UPDATE hw_member SET position = %1$d, durable_position = %1$d WHERE name = 'a';
        DELETE FROM hw_delivery WHERE hook_id = '%2$s';
        DELETE FROM hw_dedupe_key WHERE hook_id = '%2$s';
        DELETE FROM hw_hook WHERE id = '%2$s'"""
            .formatted(position, lost));
    a.send("shop", "must not hide the hole");

    awaitOwner(lost, "a");
    assertThat(database.strings("SELECT epoch FROM hw_cluster")).isNotEqualTo(epoch);
    assertThat(b.send("shop", "lost", "x-id", "lost")).isEqualTo(lost);
  }

  @ParameterizedTest
  @ValueSource(strings = {"DROP DATABASE", "DROP TABLE", "TRUNCATE"})
  void anEmptiedDatabaseIsFilledAgainByAllNodes(String command) {
    consumer.respondWith("shop", body -> body.equals("done") ? 204 : 500);
    String done = a.send("shop", "done", "x-id", "done");
    String atA = a.send("shop", "at a");
    String atB = b.send("shop", "at b");
    consumer.awaitDelivery(done);

    if (command.equals("DROP DATABASE")) {
      database.empty();
    } else {
      disconnect(a);
      disconnect(b);
      database.execute(
          command
              + " "
              + String.join(
                  ", ",
                  database.strings(
                      "SELECT tablename FROM pg_tables WHERE tablename LIKE 'hw%' AND (? OR tablename <> 'hw_schema_history')",
                      command.startsWith("DROP")))
              + " CASCADE");
      reconnect(a);
      reconnect(b);
    }

    awaitOwner(atA, "a");
    awaitOwner(atB, "b");
    awaitCount(1, "hw_delivery WHERE hook_id = ?::uuid AND state = 3", done);
    assertThat(b.send("shop", "done", "x-id", "done")).isEqualTo(done);
  }

  @Test
  void aHookPurgedWhileItsOldOwnerWasAwayDoesNotComeBack() {
    consumer.respondWith("only-a", 500);
    String id = a.send("only-a", "purged");
    disconnect(a);
    revoke("a");
    database.execute("DELETE FROM hw_delivery WHERE hook_id = ?::uuid", id);
    database.execute("DELETE FROM hw_hook WHERE id = ?::uuid", id);

    reconnect(a);

    await().until(() -> stats(a).pending() == 0);
    assertThat(database.number("SELECT count(*) FROM hw_hook WHERE id = ?::uuid", id)).isZero();
  }

  @Test
  void aHookThatIsCorruptInTheDatabaseBlocksNoOther() {
    consumer.respondWith("shop", 500);
    String corrupt = a.send("shop", "corrupt");
    String sound = a.send("shop", "sound");
    disconnect(a);
    database.execute("UPDATE hw_hook SET content = content || 'x' WHERE id = ?::uuid", corrupt);
    database.execute("UPDATE hw_delivery SET detail = 'x' WHERE hook_id = ?::uuid", sound);

    revoke("a");

    awaitOwner(sound, "b");
    awaitCount(1, "hw_delivery WHERE hook_id = ?::uuid AND state = 1", corrupt);
    b.api().delete("/api/v1/hooks/" + corrupt);
  }

  @Test
  void aStoreOlderThanTheTombstonesNeitherUploadsNorDropsWhatARestoredDatabaseLacks() {
    consumer.respondWith("only-a", 500);
    String id = a.send("only-a", "erased or lost");
    a.stop();
    disconnect(b);
    database.execute("DELETE FROM hw_delivery WHERE hook_id = ?::uuid", id);
    database.execute("DELETE FROM hw_hook WHERE id = ?::uuid", id);
    database.execute(
        "UPDATE hw_cluster SET epoch = gen_random_uuid(), tombstones_since = hw_now()");

    assertThatThrownBy(a::start).hasStackTraceContaining("too old to know");

    assertThat(database.number("SELECT count(*) FROM hw_hook WHERE id = ?::uuid", id)).isZero();
    database.execute("UPDATE hw_cluster SET tombstones_since = 0");
    a.start();
    awaitOwner(id, "a");
  }

  @Test
  void aTableThatGrowsFromEmptyIsAnalyzedWithoutAutovacuum() {
    database.execute("CREATE TABLE hw_burst (n integer) WITH (autovacuum_enabled = false)");

    database.execute("INSERT INTO hw_burst SELECT generate_series(1, 1000)");

    awaitCount(1, "pg_class WHERE relname = 'hw_burst' AND reltuples = 1000");
  }

  @Test
  void aHookUploadedWithoutDeliveriesIsQueuedForRetention() {
    consumer.respondWith("only-a", 500);
    String id = a.send("only-a", "discarded");
    await().until(() -> stats(a).pending() == 1);
    database.execute("DELETE FROM hw_delivery WHERE hook_id = ?::uuid", id);
    database.execute("DELETE FROM hw_hook WHERE id = ?::uuid", id);
    revoke("a");
    await().until(() -> stats(a).pending() == 0);

    database.execute("UPDATE hw_cluster SET epoch = gen_random_uuid()");

    awaitCount(
        1,
        "(SELECT hook_id FROM hw_finished UNION SELECT unnest(hook_ids) FROM hw_retention_batch) q WHERE hook_id = ?::uuid",
        id);
  }

  private String leaseHolder() {
    return database
        .strings("SELECT name FROM hw_lease JOIN hw_member ON number = member")
        .getFirst();
  }

  private static long deadLetters(TestNode node) {
    return stats(node).sinksOf(SourceRef.of("once")).getFirst().deadLetters();
  }
}
