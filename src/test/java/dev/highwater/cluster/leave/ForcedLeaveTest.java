package dev.highwater.cluster.leave;

import static org.awaitility.Awaitility.await;

import dev.highwater.cluster.TestCluster;
import dev.highwater.cluster.TestNode;
import dev.highwater.store.RowKind;
import dev.highwater.store.Store;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreHandle;
import org.junit.jupiter.api.Test;

class ForcedLeaveTest {
  @Test
  void aHookThatWasLeftToALostPeerIsDelivered() {
    try (var cluster = new TestCluster()) {
      cluster.consumer().respondWith("ordered", 503);
      TestNode holder = cluster.b().start();
      String first = holder.send("ordered", "{}");
      await().until(() -> !cluster.consumer().attemptsOf(first).isEmpty());
      TestNode survivor = cluster.a().start();
      String transferred = survivor.send("ordered", "{}");
      await().until(() -> hasTransfer(survivor));
      holder.crash();
      survivor.proxy().cut();
      survivor.crash();
      cluster.consumer().respondWith("ordered", 204);

      survivor.set("highwater.wal=local", "highwater.cluster.force-leave=true").start();

      cluster.consumer().awaitDelivery(transferred);
    }
  }

  private static boolean hasTransfer(TestNode node) throws StoreException {
    try (StoreHandle handle = node.bean(Store.class).acquire()) {
      return handle.rows(RowKind.TRANSFER).firstKey() != null;
    }
  }
}
