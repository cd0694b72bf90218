package dev.highwater.cluster.intake;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("fast")
class SlowCommitQueueTest {
  @Test
  void waitingHooksGoFirstForAsLongAsTheLastSlowCommitTook() {
    var queue = new SlowCommitQueue<String>();
    List.of("a", "b", "c").forEach(queue::add);
    assertThat(queue.poll(true, -100)).isEqualTo("a");
    queue.commitEnded(-100, 0);

    assertThat(queue.poll(true, 99)).isNull();
    assertThat(queue.poll(true, 100)).isEqualTo("b");
    queue.commitEnded(100, 200);
    assertThat(queue.poll(false, 200)).isEqualTo("c");
  }
}
