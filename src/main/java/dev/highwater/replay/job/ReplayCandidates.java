package dev.highwater.replay.job;

import dev.highwater.hook.ReplayJob;
import java.util.List;
import java.util.function.Function;

/**
 * What a scan for dead letters or stored hooks found, and the position to resume from as in {@link
 * ReplayJob.Cursor}.
 *
 * @param <C> how the storage identifies a delivery
 * @param skipped deliveries that were left out for their state, and so use none of the job's rate
 * @param passed dead letters or hooks examined
 * @param last whether the range is exhausted
 */
public record ReplayCandidates<C>(
    List<C> candidates, int skipped, int sink, long at, long seq, long passed, boolean last) {

  /** The result of a scan that left nothing out. */
  public ReplayCandidates(
      List<C> candidates, int sink, long at, long seq, long passed, boolean last) {
    this(candidates, 0, sink, at, seq, passed, last);
  }

  /**
   * Candidates, by who must change them.
   *
   * @param retried how many the job retried before a step that was then not applied
   * @param pending for the dispatcher that holds them
   * @param others for the storage
   */
  public record Partition<C>(int retried, List<C> pending, List<C> others) {}

  public <D> ReplayCandidates<D> map(Function<C, D> convert) {
    return new ReplayCandidates<>(
        candidates.stream().map(convert).toList(), skipped, sink, at, seq, passed, last);
  }

  /** The step that requeued that many candidates and skipped the others. */
  public ReplayJob.Cursor step(long moved) {
    return new ReplayJob.Cursor(sink, at, seq, passed, moved, skipped + candidates.size() - moved);
  }
}
