package dev.highwater.cluster.ownership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.highwater.cluster.TestCluster;
import dev.highwater.cluster.TestNode;
import dev.highwater.store.ReadBudget;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class ClaimWithoutMemoryTest {
  @Test
  void aLargeHookThatWaitsForMemoryHoldsUpNoOtherSink() {
    try (var cluster =
        new TestCluster(
            "highwater.sources.shop.sinks[0].order-by=source",
            "highwater.sources.ordered.max-body=8MB")) {
      TestNode node = cluster.a().start();
      String large;
      try (var _ = ReadBudget.PROCESS.open(Duration.ofMinutes(1))) {
        await()
            .pollInSameThread()
            .ignoreExceptions()
            .untilAsserted(() -> ReadBudget.require(ReadBudget.PROCESS.capacity()));
        // Six copies of it are more than the budget's pool for small readers.
        large = node.send("ordered", "x".repeat((int) (ReadBudget.PROCESS.capacity() / 40)));

        cluster.consumer().awaitDelivery(node.send("shop", "first"));
        cluster.consumer().awaitDelivery(node.send("shop", "second"));
        assertThat(cluster.consumer().attemptsOf(large)).isEmpty();
      }
      cluster.consumer().awaitDelivery(large);
    }
  }
}
