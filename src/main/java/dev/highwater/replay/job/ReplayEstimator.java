package dev.highwater.replay.job;

import dev.highwater.hook.ReplayJob;
import dev.highwater.hook.SourceRef;
import dev.highwater.queue.WriteQueueStatusReader;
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
   * @param to as in {@link ReplayJob#to}
   * @throws IOException if an archive replay cannot read the archive
   */
  public Extent estimate(
      ReplayJob.Kind kind,
      SourceRef source,
      List<String> sinks,
      long from,
      long to,
      WriteQueueStatusReader queue)
      throws StoreException, IOException {
    long lastSeq = queue.marks().durableSeq();
    return switch (kind) {
      case DEAD_LETTERS -> {
        List<Integer> ids = sinks.stream().map(sink -> sinkIds.idOf(source, sink)).toList();
        yield new Extent(0, lastSeq, search.countDeadLetters(ids, from, to));
      }
      case STORED -> search.extent(source, queue.arrivals(), from, to, lastSeq);
      case PEN, PEN_UNVERIFIED ->
          new Extent(0, lastSeq, quarantineScanner.count(source, from, to, lastSeq));
      case ARCHIVED -> new Extent(0, lastSeq, archive.count(source, from, to));
    };
  }

  /** The timestamp of the sinks' newest dead letter, or {@code now} if that is later. */
  public long latestDeath(SourceRef source, List<String> sinks, long now) throws StoreException {
    long latest = now;
    for (String sink : sinks) {
      latest = search.latestDeath(sinkIds.idOf(source, sink), latest);
    }
    return latest;
  }

  public ArchiveReader archive() {
    return archive;
  }
}
