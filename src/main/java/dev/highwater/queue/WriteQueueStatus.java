package dev.highwater.queue;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the queue for health checks and operators. Totals count from startup.
 *
 * @param fence the active fence, or null
 * @param stalled a slow write or fsync is causing new hooks to be rejected
 * @param hasFreeSpace false while low disk space causes new hooks to be rejected
 * @param drain the active drain, or null
 * @param oldestUnsynced approximate age of the oldest unsynced group, or zero
 * @param diskWait elapsed time of the running write or fsync, or zero
 * @param records hooks being received, queued or committed
 * @param bytes their unwritten body bytes
 * @param groups total groups written
 * @param syncs total successful fsyncs
 * @param fences total times fenced
 * @param fencedTime total time spent fenced
 */
public record WriteQueueStatus(
    WatermarkSnapshot marks,
    @Nullable FenceReport fence,
    boolean stalled,
    boolean hasFreeSpace,
    boolean stopping,
    @Nullable Drain drain,
    Duration oldestUnsynced,
    Duration diskWait,
    long records,
    long bytes,
    long groups,
    long syncs,
    long fences,
    Duration fencedTime) {

  /** The cause and start of a fence. */
  public record FenceReport(String reason, Instant since) {}

  /**
   * An operator's request to empty this node.
   *
   * @param taking whether hooks are still accepted, during the grace period
   */
  public record Drain(Instant since, boolean taking) {}

  /** Whether new hooks are accepted. */
  public boolean accepting() {
    return !marks.fenced()
        && !stalled
        && hasFreeSpace
        && !stopping
        && (drain == null || drain.taking());
  }
}
