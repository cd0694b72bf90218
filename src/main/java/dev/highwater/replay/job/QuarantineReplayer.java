package dev.highwater.replay.job;

import dev.highwater.hook.HookId;
import dev.highwater.hook.ReplayJob;
import dev.highwater.quarantine.QuarantineReleaseWriteCommand;
import dev.highwater.store.ReadBudget;
import dev.highwater.store.StoreException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Advances quarantine replays. Verification may have to fetch a certificate, so it runs in {@link
 * ReplayScanExecutor}. Owned by the replay thread.
 */
final class QuarantineReplayer {
  /** An entry is skipped once its provider has been unavailable this long. */
  static final Duration RETRY_TIMEOUT = Duration.ofMinutes(1);

  private final ReplayStorage storage;
  private final QuarantineReplayScanner search;
  private final ReplayScanExecutor<QuarantineReplayScanner.Result> scans;
  private final Map<HookId, Retry> retries = new HashMap<>();

  /** A blocked entry, with the monotonic times of its first failure and next retry. */
  private record Retry(long seq, long since, long until) {}

  QuarantineReplayer(
      ReplayStorage storage, QuarantineReplayScanner search, Executor threads, Runnable wake) {
    this.storage = storage;
    this.search = search;
    this.scans = new ReplayScanExecutor<>(threads, wake);
  }

  /** Drops the state of all other jobs. */
  void retainJobs(Collection<HookId> running) {
    scans.retainJobs(running);
    retries.keySet().retainAll(running);
  }

  /**
   * Advances a job.
   *
   * @param limit maximum entries to release
   * @param now monotonic nanoseconds
   * @return the number released
   */
  int advance(ReplayJob job, int limit, long now) throws StoreException {
    Retry wait = retries.get(job.id());
    if (scans.mayBegin(job.id()) && (wait == null || now - wait.until() >= 0)) {
      long timedOutSeq =
          wait != null && now - wait.since() >= RETRY_TIMEOUT.toNanos() ? wait.seq() : 0;
      scans.begin(job, () -> search.next(job, limit, timedOutSeq));
    }
    ReplayScanExecutor.Scan<QuarantineReplayScanner.Result> scan = scans.pollFinished(job.id());
    if (scan == null) {
      return 0;
    }
    QuarantineReplayScanner.Result found = resultOf(scan);
    scheduleRetry(job, found, now);
    // If the job changed meanwhile, the result is discarded.
    return ReadBudget.PROCESS.inBackground(
        () -> {
          ReadBudget.require(
              found.releases().stream()
                  .mapToLong(QuarantineReleaseWriteCommand::memoryToWrite)
                  .sum());
          return storage.releaseQuarantined(scan.job(), found);
        });
  }

  private static QuarantineReplayScanner.Result resultOf(
      ReplayScanExecutor.Scan<QuarantineReplayScanner.Result> scan) throws StoreException {
    if (scan.result() != null) {
      return scan.result();
    }
    Throwable failure = scan.failure();
    if (failure instanceof StoreException unreadable) {
      throw unreadable;
    }
    throw new IllegalStateException("quarantine scan failed", failure);
  }

  private void scheduleRetry(ReplayJob job, QuarantineReplayScanner.Result found, long now) {
    Duration wait = found.retryAfter();
    if (wait == null) {
      retries.remove(job.id());
      return;
    }
    Retry previous = retries.get(job.id());
    long since = previous != null && previous.seq() == found.next() ? previous.since() : now;
    retries.put(job.id(), new Retry(found.next(), since, now + wait.toNanos()));
  }
}
