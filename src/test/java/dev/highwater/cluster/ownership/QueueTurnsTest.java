package dev.highwater.cluster.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class QueueTurnsTest {
  private final QueueTurns turns = new QueueTurns();

  private static List<OwnerSinkQueue> queues(String... sinks) {
    return Stream.of(sinks).map(sink -> new OwnerSinkQueue(0, 0, sink)).toList();
  }

  @Test
  void aTenantWaitsForOneQueueOfAnother() {
    assertThat(turns.order(queues("big/a/x", "big/b/x", "big/c/x", "small/a/x", "@archive")))
        .isEqualTo(queues("big/a/x", "small/a/x", "@archive", "big/b/x", "big/c/x"));
  }

  @Test
  void theNextStepGoesOnWithThoseThatHadNoTurn() {
    List<OwnerSinkQueue> all = queues("t/a/x", "t/b/x", "t/c/x");
    turns.hadTurn(turns.order(all).getFirst());

    assertThat(turns.order(queues("t/0/x", "t/a/x", "t/c/x")))
        .isEqualTo(queues("t/c/x", "t/a/x", "t/0/x"));
  }
}
