package dev.highwater.replay.job;

import dev.highwater.hook.ReplayJob;
import dev.highwater.hook.SourceRef;
import dev.highwater.queue.rows.SinkIds;
import dev.highwater.retention.archive.ArchiveReader;
import dev.highwater.store.StoreException;
import java.io.IOException;
import java.util.List;

/** Determines the seq range and size of a new replay job. Thread-safe. */
public final class ReplayEstimator {
  private final StoredHookReplayScanner search;
  private final QuarantineReplayScanner quarantineScanner;
  private final SinkIds sinkIds;
  private final ArchiveReader archive;

  /**
   * The range a job will cover.
   *
   * @param total see {@link ReplayJob#total}
   */
  public record Extent(long firstSeq, long lastSeq, long total) {}

  public ReplayEstimator(
      StoredHookReplayScanner search,
      QuarantineReplayScanner quarantineScanner,
      SinkIds sinkIds,
      ArchiveReader archive) {
    this.search = search;
    this.quarantineScanner = quarantineScanner;
    this.sinkIds = sinkIds;
    this.archive = archive;
  }

  /**
   * Measures a job.
   *
   * @param to the latest timestamp to include
   * @param lastSeq the durable seq
   * @throws IOException if an archive replay cannot read the archive
   */
  public Extent estimate(
      ReplayJob.Kind kind, SourceRef source, List<String> sinks, long from, long to, long lastSeq)
      throws StoreException, IOException {
    return switch (kind) {
      case DEAD_LETTERS -> {
        List<Integer> ids = sinks.stream().map(sink -> sinkIds.idOf(source, sink)).toList();
        yield new Extent(0, lastSeq, search.countDeadLetters(ids, from, to));
      }
      case STORED -> {
        long first = search.firstFrom(from, lastSeq);
        long last = search.firstFrom(to + 1, lastSeq) - 1;
        yield new Extent(first, last, Math.max(0, last + 1 - first));
      }
      case PEN, PEN_UNVERIFIED ->
          new Extent(0, lastSeq, quarantineScanner.count(source, from, to, lastSeq));
      case ARCHIVED -> new Extent(0, lastSeq, archive.count(from, to));
    };
  }
}
