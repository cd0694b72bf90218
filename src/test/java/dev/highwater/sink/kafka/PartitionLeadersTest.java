package dev.highwater.sink.kafka;

import static java.util.Objects.requireNonNull;
import static org.apache.kafka.clients.producer.internals.BuiltInPartitioner.partitionForKey;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class PartitionLeadersTest {
  private static final byte[] HEALTHY = keyOf(0);
  private static final byte[] LEADERLESS = keyOf(1);
  private static final List<PartitionInfo> PARTITIONS =
      List.of(
          new PartitionInfo("t", 1, null, new Node[0], new Node[0]),
          new PartitionInfo("t", 0, new Node(0, "localhost", 1), new Node[0], new Node[0]));

  private final PartitionLeaders leaders = new PartitionLeaders();

  private static byte[] keyOf(int partition) {
    return IntStream.range(0, 100)
        .mapToObj(i -> new byte[] {(byte) i})
        .filter(key -> partitionForKey(key, 2) == partition)
        .findFirst()
        .orElseThrow();
  }

  private boolean isRefused() {
    return requireNonNull(leaders.failureOf(LEADERLESS, PARTITIONS)).isRefusal();
  }

  @Test
  void aRecordThatCanReachALeaderIsSent() {
    assertThat(leaders.failureOf(HEALTHY, PARTITIONS)).isNull();
    assertThat(leaders.failureOf(null, PARTITIONS)).isNull();
  }

  @Test
  void aMissingLeaderIsAnOutageUnlessAnotherPartitionWorks() {
    leaders.delivered(1);
    assertThat(isRefused()).isFalse();

    leaders.delivered(0);
    assertThat(isRefused()).isTrue();

    leaders.expiredDespiteLeader();
    assertThat(isRefused()).isFalse();
  }
}
