package dev.highwater.boot;

import dev.highwater.dispatch.DispatchProperties;
import dev.highwater.dispatch.SinkBacklog;
import dev.highwater.dispatch.SinkStats;
import dev.highwater.hook.IngestErrorCode;
import dev.highwater.hook.SourceRef;
import dev.highwater.queue.admission.BacklogLimit;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a source's hooks when one of its sinks has too many pending deliveries or dead letters,
 * in rows or bytes. Hooks still in the write path are not counted, so the backlog can overshoot by
 * the queue's capacity, and dead letters by the backlog.
 *
 * <p>In a cluster the limits cover all members and unowned deliveries, because the backlog of an
 * ordered sink is not where its hooks arrive.
 *
 * <p>When the disk is nearly full, a source is also rejected if one of its sinks holds at least as
 * much as remains free. The largest backlogs are thus rejected first, and the last free space goes
 * to sources with healthy sinks (tenant isolation).
 */
final class SinkBacklogLimit implements BacklogLimit {
  /** Estimated bytes on disk per delivery besides the body: headers and index rows. */
  private static final long ROW_OVERHEAD_BYTES = 1024;

  private final Function<SourceRef, List<SinkStats>> stats;
  private final Function<SinkStats, SinkBacklog> remoteBacklog;
  private final DispatchProperties bounds;
  private final LongSupplier freeBytes;

  /**
   * @param stats statistics of a source's current sinks; called for every hook
   * @param remoteBacklog the part of a sink's backlog that is elsewhere in the cluster
   * @param freeBytes free bytes until all intake stops; effectively unlimited unless the disk is
   *     nearly full
   */
  SinkBacklogLimit(
      Function<SourceRef, List<SinkStats>> stats,
      Function<SinkStats, SinkBacklog> remoteBacklog,
      DispatchProperties bounds,
      LongSupplier freeBytes) {
    this.stats = stats;
    this.remoteBacklog = remoteBacklog;
    this.bounds = bounds;
    this.freeBytes = freeBytes;
  }

  private enum Limit {
    ROWS(IngestErrorCode.BACKLOG_FULL, "highwater.dispatch.max-backlog"),
    BYTES(IngestErrorCode.BACKLOG_FULL, "highwater.dispatch.max-backlog-bytes"),
    DISK(IngestErrorCode.BACKLOG_FULL, "its share of the disk, mostly with waiting hooks"),
    DEAD_ROWS(IngestErrorCode.DEAD_LETTERS_FULL, "highwater.dispatch.max-dead-letters"),
    DEAD_BYTES(IngestErrorCode.DEAD_LETTERS_FULL, "highwater.dispatch.max-dead-letter-bytes"),
    DEAD_DISK(IngestErrorCode.DEAD_LETTERS_FULL, "its share of the disk, mostly with dead letters");

    final IngestErrorCode code;
    final String description;

    Limit(IngestErrorCode code, String description) {
      this.code = code;
      this.description = description;
    }
  }

  @Override
  public @Nullable IngestErrorCode refusal(SourceRef source) {
    for (SinkStats sink : stats.apply(source)) {
      Limit limit = reachedBy(sink);
      if (limit != null) {
        return limit.code;
      }
    }
    return null;
  }

  @Override
  public @Nullable String explain(SourceRef source) {
    for (SinkStats sink : stats.apply(source)) {
      Limit limit = reachedBy(sink);
      if (limit != null) {
        return "Sink %s has reached %s.".formatted(sink.sink(), limit.description);
      }
    }
    return null;
  }

  private @Nullable Limit reachedBy(SinkStats sink) {
    SinkBacklog remote = remoteBacklog.apply(sink);
    if (sink.pending() + remote.pending() >= bounds.maxBacklog()) {
      return Limit.ROWS;
    }
    if (sink.pendingBytes() + remote.pendingBytes() >= bounds.maxBacklogBytes().toBytes()) {
      return Limit.BYTES;
    }
    if (sink.deadLetters() + remote.deadLetters() >= bounds.maxDeadLetters()) {
      return Limit.DEAD_ROWS;
    }
    if (sink.deadLetterBytes() + remote.deadLetterBytes()
        >= bounds.maxDeadLetterBytes().toBytes()) {
      return Limit.DEAD_BYTES;
    }
    long waiting = onDisk(sink.pending(), sink.pendingBytes());
    long dead = onDisk(sink.deadLetters(), sink.deadLetterBytes());
    if (waiting + dead > 0 && waiting + dead >= freeBytes.getAsLong()) {
      return waiting >= dead ? Limit.DISK : Limit.DEAD_DISK;
    }
    return null;
  }

  private static long onDisk(long rows, long bodies) {
    return bodies + rows * ROW_OVERHEAD_BYTES;
  }
}
