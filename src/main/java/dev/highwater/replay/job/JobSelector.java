package dev.highwater.replay.job;

import dev.highwater.hook.Hook;
import dev.highwater.hook.HookId;
import dev.highwater.hook.ReplayJob;
import dev.highwater.hook.SourceRef;
import dev.highwater.source.SinkDefinition;
import dev.highwater.source.Source;
import dev.highwater.store.StoreException;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Finds a job's stored hooks through the search, which works the same in both WAL modes. Each call
 * is bounded and starts at the job's cursor. Thread-safe.
 */
public interface JobSelector {

  /** A delivery to send again. The storage rechecks it. */
  record Pick(HookId hook, long seq, long bytes, String sink, Origin origin) {}

  /** What a hook has at the sink. */
  enum Origin {
    DELIVERY,
    /** A delivery that the sink's filter withheld, and would now pass. */
    WITHHELD,
    /** No delivery, or a discarded one, and the job asks for it all the same. */
    NOTHING,
    /** Either a discarded delivery, which must stay so, or one that a cluster has lost. */
    UNKNOWN
  }

  /**
   * What a job that sends nothing has just done.
   *
   * @param note of the last step, what the job may have missed
   */
  record Step(ReplayJob.Cursor cursor, boolean last, String note) {}

  /**
   * Scans for a replay. One with a search ends only through {@link #atNextSource}.
   *
   * @param limit maximum deliveries; one hook's deliveries are never split
   */
  ReplayCandidates<Pick> next(ReplayJob job, Source source, List<SinkDefinition> sinks, int limit)
      throws StoreException;

  /**
   * Returns the change that moves a replay on to another source of its search, or ends it. Null if
   * it has more to send at its source, and nothing that it could send elsewhere.
   */
  @Nullable UnaryOperator<ReplayJob> atNextSource(
      ReplayJob job, BiPredicate<SourceRef, String> isPaused) throws StoreException;

  /** Reads a hook or an envelope to filter it. Null if it is gone or corrupt. */
  Hook.@Nullable Content contentOf(HookId id) throws StoreException;

  /** Gives up, discards or erases about that many. Repeating it after a crash does no harm. */
  Step apply(ReplayJob job, int limit) throws StoreException;
}
