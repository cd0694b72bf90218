package dev.highwater.replay.job;

import dev.highwater.dispatch.DispatchProperties;
import dev.highwater.dispatch.SinkBacklog;
import dev.highwater.dispatch.SinkStats;
import dev.highwater.hook.Hook;
import dev.highwater.hook.HookId;
import dev.highwater.hook.ReplayJob;
import dev.highwater.hook.SourceRef;
import dev.highwater.replay.ReplayStatus;
import dev.highwater.source.SinkDefinition;
import dev.highwater.source.Source;
import dev.highwater.store.StoreException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What {@link ReplayAdvancer} needs of the local store or the cluster's database.
 *
 * <p>A method that requeues or releases stores the job's progress in the same atomic write, and
 * does nothing if the job has changed since the scan. It returns how many items count against the
 * rate.
 */
public interface ReplayStorage {
  int NEEDS_ROOM = -1;

  /** The state of the sink, over all nodes. */
  SinkBacklog state(SinkStats sink);

  /** Asks every node's breaker of the sink for a probe. */
  void requestProbe(SourceRef source, String sink) throws StoreException;

  DispatchProperties limits();

  /** The time on the clock of {@link SinkStats}. */
  long stamp();

  /** Returns the backlog of each sink, in the same order as {@code sinks}. */
  List<ReplayThrottle.Backlog> backlogs(ReplayStatus view, List<SinkDefinition> sinks)
      throws StoreException;

  /**
   * By sink name, how many of the job's deliveries have ended as dead letters since its last
   * success there. A sink without any may be missing.
   */
  Map<String, Long> deadInARow(ReplayJob job, List<SinkDefinition> sinks) throws StoreException;

  /** Numbers the job's sinks as {@link #requeueArchived} expects. */
  List<StoredHookReplayScanner.Target> targets(ReplayJob job, List<SinkDefinition> sinks);

  /**
   * Scans and requeues the next dead letters or stored hooks. With a limit of 0, the job moves on
   * only if the scan finds none; otherwise the result is {@link #NEEDS_ROOM}.
   */
  int requeueNext(ReplayJob job, Source source, SinkPositions.Pass pass, int limit)
      throws StoreException;

  /** A stored envelope, or null if it is gone or corrupt. */
  Hook.@Nullable Content envelope(HookId id) throws StoreException;

  int requeueArchived(ReplayJob job, ArchiveReplayScanner.Result found) throws StoreException;

  int releaseQuarantined(ReplayJob job, QuarantineReplayScanner.Result found) throws StoreException;
}
