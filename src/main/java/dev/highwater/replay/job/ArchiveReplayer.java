package dev.highwater.replay.job;

import dev.highwater.hook.HookId;
import dev.highwater.hook.ReplayJob;
import dev.highwater.retention.archive.ArchiveReader;
import dev.highwater.retention.archive.UnreadableSegmentException;
import dev.highwater.source.Source;
import dev.highwater.store.ReadBudget;
import dev.highwater.store.StoreException;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Advances archive replays. Fetching a segment can take seconds, so it runs in {@link
 * ReplayScanExecutor}. Each active job holds a segment in memory, so jobs take turns on {@link
 * ArchiveReplaySlots}. Owned by the replay thread.
 */
public final class ArchiveReplayer {
  private static final Logger log = LoggerFactory.getLogger(ArchiveReplayer.class);

  /** A job is paused once the archive has been unreachable this long. */
  static final Duration RETRY_TIMEOUT = Duration.ofMinutes(1);

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

  /** Maximum jobs with a segment in memory. */
  public static final int MAX_CONCURRENT = ReplayScanExecutor.MAX_CONCURRENT;

  private final ReplayStorage storage;
  private final ArchiveReader archive;
  private final ReplayScanExecutor<ScanResult> scans;

  /** Between scans a segment is outside the budget, so the collector may take it. */
  private final Map<HookId, SoftReference<ArchiveReplayScanner>> searches = new HashMap<>();

  private final ArchiveReplaySlots slots;

  private final Map<HookId, Retry> retries = new HashMap<>();

  /** A scan's result and the scanner that can continue from it. */
  private record ScanResult(ArchiveReplayScanner search, ArchiveReplayScanner.Result found) {}

  /** Monotonic times of the first failure and the next retry. */
  private record Retry(long since, long until) {}

  ArchiveReplayer(ReplayStorage storage, ArchiveReader archive, Executor threads, Runnable wake) {
    this.storage = storage;
    this.archive = archive;
    this.scans = new ReplayScanExecutor<>(threads, wake);
    this.slots = new ArchiveReplaySlots(ReadBudget.PROCESS.capacity(), scans, searches::remove);
  }

  /** Drops the state of all other jobs. */
  void retainJobs(Collection<HookId> running) {
    scans.retainJobs(running);
    searches.keySet().retainAll(running);
    slots.retainJobs(running);
    retries.keySet().retainAll(running);
  }

  /**
   * Advances a job.
   *
   * @param limit maximum deliveries to make due
   * @param now monotonic nanoseconds
   * @return the number of deliveries processed
   * @throws IOException if a segment is corrupt or in cold storage, or the archive stays
   *     unreachable
   */
  int advance(
      ReplayJob job,
      Source source,
      List<StoredHookReplayScanner.Target> targets,
      int limit,
      long now)
      throws IOException, StoreException {
    if (!slots.acquire(job.id(), now)) {
      return 0;
    }
    Retry retry = retries.get(job.id());
    if (scans.mayBegin(job.id()) && (retry == null || now - retry.until() >= 0)) {
      // Removed from the map, so the scan thread has exclusive use.
      SoftReference<ArchiveReplayScanner> search = searches.remove(job.id());
      scans.begin(job, () -> scan(search, job, source, targets, limit));
    }
    ReplayScanExecutor.Scan<ScanResult> scan = scans.pollFinished(job.id());
    if (scan == null) {
      return 0;
    }
    ScanResult result = scan.result();
    if (result == null) {
      failed(job, Objects.requireNonNull(scan.failure()), now);
      return 0;
    }
    retries.remove(job.id());

    searches.put(job.id(), new SoftReference<>(result.search()));
    // If the job changed meanwhile, the result is discarded and the scan repeated.
    return ReadBudget.PROCESS.inBackground(
        () -> {
          ReadBudget.requireToWrite(result.found().bytes());
          return storage.requeueArchived(scan.job(), result.found());
        });
  }

  private ScanResult scan(
      @Nullable SoftReference<ArchiveReplayScanner> previous,
      ReplayJob job,
      Source source,
      List<StoredHookReplayScanner.Target> targets,
      int limit)
      throws IOException, StoreException {
    ArchiveReplayScanner search = previous == null ? null : previous.get();
    if (previous != null) {
      // A scan that lacks memory stops in the middle of a hook, so its next run starts afresh.
      previous.clear();
    }
    ArchiveReplayScanner scanner =
        search != null && search.isAt(job)
            ? search
            : new ArchiveReplayScanner(archive, storage, job);
    ArchiveReplayScanner.Result found = scanner.next(source, targets, limit);
    slots.recordNeed(job.id(), scanner.largestSegment() + ReadBudget.bytesToWrite(found.bytes()));
    return new ScanResult(scanner, found);
  }

  private void failed(ReplayJob job, Throwable failure, long now) throws IOException {
    Retry previous = retries.get(job.id());
    long since = previous == null ? now : previous.since();
    if (failure instanceof UnreadableSegmentException unreadable) {
      throw unreadable;
    }
    if (now - since >= RETRY_TIMEOUT.toNanos()) {
      throw new IOException("the archive cannot be read: " + failure.getMessage(), failure);
    }
    if (previous == null) {
      log.warn("{} could not read the archive; will retry: {}", job, failure.getMessage());
    }
    retries.put(job.id(), new Retry(since, now + RETRY_INTERVAL.toNanos()));
  }
}
