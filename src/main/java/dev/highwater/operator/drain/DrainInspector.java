package dev.highwater.operator.drain;

import dev.highwater.cluster.drain.HandoverInspector;
import dev.highwater.cluster.drain.HandoverStatus;
import dev.highwater.dispatch.BacklogCountsByCause;
import dev.highwater.dispatch.BreakerStatus;
import dev.highwater.dispatch.Dispatcher;
import dev.highwater.dispatch.SinkStats;
import dev.highwater.hook.ReplayJob;
import dev.highwater.queue.WriteQueueStatus;
import dev.highwater.queue.WriteQueueStatusReader;
import dev.highwater.queue.admission.QuarantineQuota;
import dev.highwater.replay.ReplayService;
import dev.highwater.retention.archive.Archiver;
import dev.highwater.store.StoreException;
import org.jspecify.annotations.Nullable;

/** Reports the work remaining on this node, whether or not it is draining. Thread-safe. */
public final class DrainInspector {
  private final WriteQueueStatusReader queue;
  private final Dispatcher dispatcher;
  private final ReplayService replays;
  private final QuarantineQuota quarantine;
  private final Archiver archiver;
  private final @Nullable HandoverInspector cluster;

  public DrainInspector(
      WriteQueueStatusReader queue,
      Dispatcher dispatcher,
      ReplayService replays,
      QuarantineQuota quarantine,
      Archiver archiver,
      @Nullable HandoverInspector cluster) {
    this.cluster = cluster;
    this.queue = queue;
    this.dispatcher = dispatcher;
    this.replays = replays;
    this.quarantine = quarantine;
    this.archiver = archiver;
  }

  /**
   * Counts the remaining work.
   *
   * @throws StoreException if a read fails, which must not be reported as an empty node
   */
  public DrainStatus inspect() throws StoreException {
    // Read in pipeline order, so a hook moving between stages is not missed.
    WriteQueueStatus status = queue.status();
    HandoverStatus handover = cluster == null ? null : cluster.inspect();
    // A member also writes for its peers, so a gap between the marks says nothing about its intake.
    long receiving =
        handover == null ? Math.max(status.records(), status.marks().gap()) : status.records();
    if (handover != null && handover.peers() > 0 && status.drain() != null) {
      // Peers take whatever remains, including paused sinks, dead letters and replays.
      return new DrainStatus(
          status.drain(),
          status.accepting(),
          receiving,
          new BacklogCountsByCause(handover.remaining(), 0, 0, 0, 0),
          0,
          0,
          0,
          handover.unarchived(),
          handover);
    }
    long quarantined = quarantine.usage().rows();
    long running = replays.count(ReplayJob.State.RUNNING);
    return new DrainStatus(
        status.drain(),
        status.accepting(),
        receiving,
        undelivered(handover),
        dispatcher.stats().sinks().stream().filter(DrainInspector::blocksDrain).count(),
        quarantined,
        running,
        handover == null
            ? !archiver.stats().hasAllUpTo(status.marks().durableSeq())
            : handover.unarchived(),
        handover);
  }

  /** The last member also counts what it cannot claim. */
  private BacklogCountsByCause undelivered(@Nullable HandoverStatus handover)
      throws StoreException {
    BacklogCountsByCause local = dispatcher.undelivered();
    return handover == null
        ? local
        : new BacklogCountsByCause(
            local.due(),
            local.behind(),
            local.paused(),
            Math.max(local.kept(), handover.missingSink()),
            Math.max(local.deadLetters(), handover.deadLetters()));
  }

  private static boolean blocksDrain(SinkStats sink) {
    return !sink.isPaused()
        && sink.pending() > 0
        && sink.breaker().state() != BreakerStatus.State.CLOSED;
  }
}
