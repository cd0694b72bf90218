package dev.highwater.telemetry;

import dev.highwater.queue.WriteQueueStatus;
import dev.highwater.queue.WriteQueueStatusReader;
import java.util.Objects;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;

/**
 * The {@code queue} health component: UP while accepting hooks and not draining, otherwise
 * OUT_OF_SERVICE with a reason. Reads only counters, so it responds while the disk hangs.
 */
final class QueueHealthIndicator implements HealthIndicator {
  private final WriteQueueStatusReader queue;

  QueueHealthIndicator(WriteQueueStatusReader queue) {
    this.queue = queue;
  }

  @Override
  public Health health() {
    WriteQueueStatus now = queue.status();
    var health =
        new Health.Builder(
                now.accepting() && now.drain() == null ? Status.UP : Status.OUT_OF_SERVICE)
            .withDetail("fenced", now.marks().fenced());
    WriteQueueStatus.FenceReport fence = now.fence();
    WriteQueueStatus.Drain drain = now.drain();
    if (fence != null) {
      health.withDetail("reason", fence.reason()).withDetail("since", fence.since().toString());
    } else if (now.stalled()) {
      health.withDetail(
          "reason",
          "a write or an fsync has been running for " + now.diskWait().toSeconds() + " s");
    } else if (!now.hasFreeSpace()) {
      health.withDetail(
          "reason", Objects.requireNonNullElse(queue.diskTrouble(), "the disk is nearly full"));
    } else if (now.stopping()) {
      health.withDetail("reason", "the service is stopping");
    } else if (drain != null) {
      health
          .withDetail("reason", "the node is being drained")
          .withDetail("since", drain.since().toString());
    }
    Long offset = queue.clockOffsetSeconds();
    if (offset != null) {
      health.withDetail("clockOffsetSeconds", offset);
    }
    return health
        .withDetail("appliedSeq", now.marks().appliedSeq())
        .withDetail("durableSeq", now.marks().durableSeq())
        .withDetail("gap", now.marks().gap())
        .withDetail("durableAt", queue.timeOf(now.marks().durableAt()).toString())
        .withDetail("oldestUnsyncedAge", now.oldestUnsynced().toString())
        .build();
  }
}
