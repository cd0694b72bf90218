package dev.highwater.cluster.leave;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.cluster.TestCluster;
import dev.highwater.cluster.TestNode;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class LeaveAfterClockStepTest {
  @Test
  void aDedupeKeyKeepsItsWindow() {
    try (var cluster = new TestCluster("highwater.sources.shop.dedupe.window=1d")) {
      TestNode node = cluster.a().start().stop();
      cluster.database().skewClock(Duration.ofDays(2));
      node.start().send("shop", "dates the store");
      node.stop();
      cluster.database().skewClock(Duration.ZERO);
      String id = node.start().send("shop", "{}", "x-id", "once");

      node.set("highwater.wal=local").restart();

      assertThat(node.send("shop", "{}", "x-id", "once")).isEqualTo(id);
    }
  }
}
