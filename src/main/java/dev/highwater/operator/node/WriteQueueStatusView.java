package dev.highwater.operator.node;

import dev.highwater.operator.http.OpenApiName;
import dev.highwater.queue.WriteQueueStatus;
import dev.highwater.queue.WriteQueueStatusReader;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The state of the write path.
 *
 * @param accepting whether hooks are accepted
 * @param appliedSeq the highest seq written
 * @param durableSeq the highest seq up to which everything is durable
 * @param durableAt the timestamp of the newest durable group
 * @param gap seqs written but not yet durable
 * @param fenced whether hooks are rejected until the store recovers from a failure
 * @param fencedSince when the fence began; absent if not fenced
 * @param reason the cause of the fence; absent if not fenced
 * @param diskTrouble says that the disk is full, stalled or failing; absent if it is not
 * @param drainingSince when the drain started; absent if not draining
 * @param waitingRecords hooks being received, queued or committed
 * @param waitingBytes the body bytes of those hooks
 * @param groups groups written since startup
 * @param syncs successful fsyncs since startup
 * @param fences fences since startup
 * @param time the current time by the clock that dates hooks
 * @param clockOffsetSeconds how far the timestamps that schedule work are ahead of the clock after
 *     it stepped, negative if behind; absent if neither
 * @param member the node's label in its cluster; absent with wal: local
 */
@OpenApiName("QueueView")
record WriteQueueStatusView(
    boolean accepting,
    long appliedSeq,
    long durableSeq,
    Instant durableAt,
    long gap,
    boolean fenced,
    @Nullable Instant fencedSince,
    @Nullable String reason,
    @Nullable String diskTrouble,
    @Nullable Instant drainingSince,
    long waitingRecords,
    long waitingBytes,
    long groups,
    long syncs,
    long fences,
    Instant time,
    @Nullable Long clockOffsetSeconds,
    @Nullable String member) {
  static WriteQueueStatusView of(WriteQueueStatusReader queue, @Nullable String member) {
    WriteQueueStatus status = queue.status();
    WriteQueueStatus.FenceReport fence = status.fence();
    WriteQueueStatus.Drain drain = status.drain();
    return new WriteQueueStatusView(
        status.accepting(),
        status.marks().appliedSeq(),
        status.marks().durableSeq(),
        queue.timeOf(status.marks().durableAt()),
        status.marks().gap(),
        status.marks().fenced(),
        fence == null ? null : fence.since(),
        fence == null ? null : fence.reason(),
        queue.diskTrouble(),
        drain == null ? null : drain.since(),
        status.records(),
        status.bytes(),
        status.groups(),
        status.syncs(),
        status.fences(),
        queue.time(),
        queue.clockOffsetSeconds(),
        member);
  }
}
