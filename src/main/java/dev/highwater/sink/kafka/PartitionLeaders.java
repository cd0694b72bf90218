package dev.highwater.sink.kafka;

import static org.apache.kafka.clients.producer.internals.BuiltInPartitioner.partitionForKey;

import dev.highwater.sink.DeliveryOutcome;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.common.PartitionInfo;
import org.jspecify.annotations.Nullable;

/**
 * Tells a partition without a leader from an outage of the whole sink, so that its records do not
 * hold up the others. Used by the threads of all attempts.
 */
final class PartitionLeaders {
  private static final String NO_LEADER = "the record's partition has no leader";

  /** Those that took a record since the last unexplained expiry; at most the topic's. */
  private final Set<Integer> working = ConcurrentHashMap.newKeySet();

  /** The partitions that a record with this key may go to. */
  static Stream<PartitionInfo> candidates(byte @Nullable [] key, List<PartitionInfo> partitions) {
    if (key == null) {
      return partitions.stream();
    }
    int own = partitionForKey(key, partitions.size());
    return partitions.stream().filter(one -> one.partition() == own);
  }

  void delivered(int partition) {
    working.add(partition);
  }

  /** The metadata may be that of a cluster which is gone. */
  void expiredDespiteLeader() {
    working.clear();
  }

  /** Null if the record has a leader. It is an outage unless another partition works. */
  DeliveryOutcome.@Nullable Transient failureOf(
      byte @Nullable [] key, List<PartitionInfo> partitions) {
    if (candidates(key, partitions).anyMatch(one -> one.leader() != null)) {
      return null;
    }
    return partitions.stream()
            .anyMatch(one -> one.leader() != null && working.contains(one.partition()))
        ? DeliveryOutcome.Transient.refusal(NO_LEADER)
        : DeliveryOutcome.Transient.unsent(NO_LEADER);
  }
}
