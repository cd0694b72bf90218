package dev.highwater.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.highwater.cluster.member.ClusterDeliveryGate;
import dev.highwater.cluster.member.MemberSession;
import dev.highwater.cluster.ownership.OwnershipCoordinator;
import dev.highwater.store.RowKind;
import dev.highwater.store.Store;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The database is lost together with the node that had taken over a peer's deliveries. */
@Tag("full")
class LostOwnerAndDatabaseTest extends TwoNodeFixture {
  @BeforeEach
  void eachNodeRemembersItsPeer() {
    for (TestNode node : List.of(a, b)) {
      Path remembered = node.dataDirectory().resolve("cluster.members");
      await().ignoreExceptions().until(() -> Files.readAllLines(remembered).size() == 2);
    }
  }

  @Test
  void theSurvivorDeliversWhatWasWaitingInOrderAndNothingThatHadEnded() {
    TestNode survivor = nodeWithoutTheLease();
    String ended = survivor.send("ordered", "ended");
    consumer.awaitDelivery(ended);
    awaitWatched(survivor, 0);
    consumer.respondWith("ordered", 500);
    List<String> sent = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      sent.add(survivor.send("ordered", "waiting"));
    }
    awaitWatched(survivor, 5);

    loseAllBut(survivor);
    sent.add(survivor.send("ordered", "waiting"));
    consumer.respondWith("ordered", 204);
    stopWaitingForThePeerOf(survivor);

    consumer.awaitDeliveries(sent);
    assertThat(deliveredAs("waiting")).isEqualTo(sent);
    assertThat(consumer.attemptsOf(ended)).hasSize(1);
    awaitWatched(survivor, 0);
  }

  @Test
  void anOwnerThatReturnsInTimeDecidesTheOutcome() {
    TestNode peer = nodeWithoutTheLease();
    TestNode holder = peer.equals(a) ? b : a;
    consumer.respondWith("ordered", 500);
    String id = peer.send("ordered", "given up");
    awaitWatched(peer, 1);
    await().until(() -> holder.api().post("/api/v1/hooks/" + id + "/give-up", null).status() < 300);
    awaitCount(1, "hw_delivery WHERE hook_id = ?::uuid AND state = 1", id);

    loseAllBut(peer);
    reconnect(holder);

    consumer.respondWith("ordered", 204);
    consumer.awaitDelivery(peer.send("ordered", "later"));
    awaitCount(1, "hw_delivery WHERE hook_id = ?::uuid AND state = 1", id);
    assertThat(deliveredAs("given up")).isEmpty();
    await()
        .until(() -> holder.api().post("/api/v1/hooks/" + id + "/redeliver", null).status() < 300);
    awaitWatched(peer, 0);
  }

  @Test
  void aNodeThatWasTakenOverSendsNothingThatItsPeerHasSeenGivenUpOrErased() {
    consumer.respondWith("shop", 500);
    String givenUp = b.send("shop", "given up at the peer");
    String erased = b.send("shop", "erased");
    String kept = b.send("shop", "kept");
    b.stop();
    revoke("b");
    List.of(givenUp, erased, kept).forEach(id -> awaitOwner(id, "a"));
    await().until(() -> a.api().post("/api/v1/hooks/" + givenUp + "/give-up", null).status() < 300);
    awaitCount(1, "hw_delivery WHERE hook_id = ?::uuid AND state = 1", givenUp);
    a.api().delete("/api/v1/hooks/" + erased).is(200);
    a.stop();
    database.empty();
    consumer.respondWith("shop", 204);

    b.start();
    await().until(b.bean(MemberSession.class)::isReconciled);
    b.restart();
    consumer.awaitDelivery(b.send("shop", "new hooks do not wait"));
    assertThat(b.bean(OwnershipCoordinator.class).isDatabaseComplete()).isFalse();
    assertThat(b.bean(ClusterDeliveryGate.class).currentHold()).isNotNull();
    a.start();

    consumer.awaitDelivery(kept);
    List.of(a, b).forEach(TwoNodeFixture::reconnect);
    await().until(() -> stats(b).pending() == 0);
    assertThat(b.bean(OwnershipCoordinator.class).isDatabaseComplete()).isTrue();
    assertThat(deliveredAs("given up at the peer")).isEmpty();
    assertThat(deliveredAs("erased")).isEmpty();
    a.api().delete("/api/v1/hooks/" + givenUp).is(200);
  }

  @Test
  void theWaitIncludesAPeerThatWasStoppedAtTheTimeOfTheDump() {
    b.stop();
    revoke("b");
    database.execute("UPDATE hw_member SET revoked_by = NULL WHERE name = 'b'");
    disconnect(a);
    TestDatabase dump = database.backUp();
    reconnect(a);
    b.start();
    eachNodeRemembersItsPeer();
    consumer.respondWith("ordered", 500);
    List<String> sent = List.of(b.send("ordered", "in turn"), a.send("ordered", "in turn"));
    await().until(() -> stats(a).pending() == 2 || stats(b).pending() == 2);

    disconnect(a);
    disconnect(b);
    database.restore(dump);
    consumer.respondWith("ordered", 204);
    reconnect(a);
    consumer.awaitDelivery(a.send("shop", "new hooks do not wait"));

    await()
        .during(Duration.ofSeconds(2))
        .until(() -> !a.bean(OwnershipCoordinator.class).isDatabaseComplete());
    reconnect(b);
    consumer.awaitDeliveries(sent);
    assertThat(deliveredAs("in turn")).isEqualTo(sent);
  }

  @Test
  void aNodeThatClaimedOneSinkOfAHookAlsoRecoversItsOtherSink() {
    TestNode acceptor = nodeWithoutLease("routed", "{\"second\":1}", "second");
    TestNode survivor = acceptor.equals(a) ? b : a;
    consumer.respondWith("routed", 500);
    acceptor.send("routed", "{\"first\":1,\"second\":2}");
    awaitCount(2, "hw_delivery WHERE sink = 'default/routed/second' AND state = 3");
    String id =
        database
            .strings("SELECT hook_id FROM hw_delivery WHERE sink = 'default/routed/out'")
            .getFirst();
    awaitWatched(survivor, 1);

    loseAllBut(survivor);
    consumer.respondWith("routed", 204);
    stopWaitingForThePeerOf(survivor);

    awaitCount(
        1, "hw_delivery WHERE hook_id = ?::uuid AND sink = 'default/routed/out' AND state = 3", id);
  }

  private TestNode nodeWithoutTheLease() {
    return nodeWithoutLease("ordered", "finds the holder", "out");
  }

  private TestNode nodeWithoutLease(String source, String body, String sink) {
    a.send(source, body);
    awaitCount(0, "hw_delivery WHERE state = 0");
    List.of(a, b).forEach(node -> awaitWatched(node, 0));
    String holder =
        database
            .strings(
                "SELECT name FROM hw_lease JOIN hw_member ON number = member WHERE sink = ?",
                "default/" + source + "/" + sink)
            .getFirst();
    return holder.equals("a") ? b : a;
  }

  private void loseAllBut(TestNode survivor) {
    disconnect(a);
    disconnect(b);
    database.empty();
    reconnect(survivor);
  }

  private void stopWaitingForThePeerOf(TestNode survivor) {
    String missing = "/api/v1/cluster/missing-members/" + (survivor.equals(a) ? "b" : "a");
    await().until(() -> survivor.api().delete(missing).status() < 300);
  }

  private static void awaitWatched(TestNode node, long deliveries) {
    await().until(() -> backlog(node).standby() == 0 && watched(node) == deliveries);
  }

  private static long watched(TestNode node) throws StoreException {
    try (StoreHandle handle = node.bean(Store.class).acquire()) {
      return handle.rows(RowKind.TRANSFER).count(100);
    }
  }
}
