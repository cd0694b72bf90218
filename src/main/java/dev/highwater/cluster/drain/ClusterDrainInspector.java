package dev.highwater.cluster.drain;

import dev.highwater.dispatch.BacklogCountsByCause;
import dev.highwater.operator.drain.DrainInspector;
import dev.highwater.operator.drain.DrainStatus;
import dev.highwater.operator.drain.HandoverStatus;
import dev.highwater.operator.drain.LocalDrainInspector;
import dev.highwater.queue.WriteQueueStatus;
import dev.highwater.queue.WriteQueueStatusReader;
import dev.highwater.store.StoreException;
import java.util.List;

/** Counts what a member has neither finished nor handed over. */
record ClusterDrainInspector(
    WriteQueueStatusReader queue, HandoverInspector handovers, LocalDrainInspector own)
    implements DrainInspector {

  @Override
  public DrainStatus inspect() throws StoreException {
    // Read in pipeline order, so a hook moving between stages is not missed.
    WriteQueueStatus status = queue.status();
    HandoverStatus handover = handovers.inspect();
    // A member also writes for its peers, so a gap between the marks says nothing about its intake.
    long receiving = status.records();
    if (handover.peers() > 0 && status.drain() != null) {
      // Peers take whatever remains, including paused sinks, dead letters and replays.
      var remaining = new BacklogCountsByCause(handover.remaining(), 0, 0, 0, 0);
      return new DrainStatus(
          status.drain(),
          status.accepting(),
          receiving,
          remaining,
          0,
          0,
          List.of(),
          0,
          0,
          handover.unarchived(),
          handover);
    }
    DrainStatus local = own.inspect(status);
    return new DrainStatus(
        status.drain(),
        status.accepting(),
        receiving,
        withUnclaimed(local.undelivered(), handover),
        local.sinksDown(),
        local.pullSinks(),
        local.waitingSinks(),
        local.quarantined(),
        local.replays(),
        handover.unarchived(),
        handover);
  }

  /** The last member also counts what it cannot claim. */
  private static BacklogCountsByCause withUnclaimed(
      BacklogCountsByCause local, HandoverStatus handover) {
    return new BacklogCountsByCause(
        local.due(),
        local.behind(),
        local.paused(),
        Math.max(local.kept(), handover.missingSink()),
        Math.max(local.deadLetters(), handover.deadLetters()));
  }
}
