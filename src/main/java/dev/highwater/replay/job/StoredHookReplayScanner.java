package dev.highwater.replay.job;

import dev.highwater.hook.Delivery;
import dev.highwater.hook.HookId;
import dev.highwater.hook.ReplayJob;
import dev.highwater.hook.SourceRef;
import dev.highwater.queue.rows.ArrivalSpans;
import dev.highwater.queue.rows.SeqByTimeSearch;
import dev.highwater.replay.RedeliveryBatch;
import dev.highwater.replay.RedeliveryBatch.Candidate;
import dev.highwater.replay.job.ReplayCandidates.Partition;
import dev.highwater.rules.HookFilter;
import dev.highwater.store.RowKind;
import dev.highwater.store.StorageEngine.Cursor;
import dev.highwater.store.StorageEngine.Direction;
import dev.highwater.store.Store;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreHandle;
import dev.highwater.store.codec.HookKeyCodec;
import dev.highwater.store.codec.UnreadableValueException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * Finds the next dead letters for a replay in bounded scans, and measures its range. Runs on any
 * thread; the writer rechecks each candidate.
 */
public final class StoredHookReplayScanner {
  /** Keeps the creation of a job quick. */
  private static final long MAX_COUNTED = 2_000_000;

  private final Store store;

  /** One of a job's sinks, with its current filter. */
  public record Target(int sinkId, HookFilter filter) {}

  public StoredHookReplayScanner(Store store) {
    this.store = store;
  }

  /**
   * Scans the next dead letters.
   *
   * @param targets the job's sinks, in order
   * @param limit maximum deliveries
   * @param isSinceCreation whether a timestamp lies between the job's creation and now
   */
  ReplayCandidates<Candidate> deadLetters(
      ReplayJob job, List<Target> targets, int limit, LongPredicate isSinceCreation)
      throws StoreException {
    List<Candidate> found = new ArrayList<>();
    int sink = job.cursor().sink();
    long at = job.cursor().at();
    long seq = job.cursor().seq();
    for (; sink < targets.size(); sink++) {
      int sinkId = targets.get(sink).sinkId();
      try (StoreHandle handle = store.acquire();
          Cursor cursor =
              handle.scan(
                  RowKind.DEAD,
                  HookKeyCodec.dead(sinkId, Math.max(at, job.from()), seq),
                  HookKeyCodec.dead(sinkId, job.to() + 1, 0),
                  Direction.FORWARD)) {
        while (cursor.next()) {
          var position = HookKeyCodec.positionOf(cursor.key());
          if (found.size() == limit) {
            return new ReplayCandidates<>(found, sink, position.at(), position.seq(), limit, false);
          }
          var letter =
              new Candidate(position.seq(), sinkId, HookKeyCodec.numberOf(cursor.value()), null);
          // The range can reach into the future, where jobs meet what has died again.
          Delivery delivery = RedeliveryBatch.read(handle, letter);
          HookId replay = delivery == null ? null : delivery.replay();
          if (replay == null || !(replay.equals(job.id()) || isSinceCreation.test(position.at()))) {
            found.add(letter);
          }
        }
      }
      at = job.from();
      seq = 0;
    }
    return new ReplayCandidates<>(found, sink, 0, 0, found.size(), true);
  }

  Partition<Candidate> partition(ReplayJob job, List<Candidate> candidates) throws StoreException {
    if (!ReplayThrottle.retriesWaiting(job)) {
      return new Partition<>(0, List.of(), candidates);
    }
    int retried = 0;
    List<Candidate> pending = new ArrayList<>();
    List<Candidate> others = new ArrayList<>();
    try (StoreHandle handle = store.acquire()) {
      for (Candidate candidate : candidates) {
        Delivery delivery = RedeliveryBatch.read(handle, candidate);
        if (delivery != null && job.id().equals(delivery.replay())) {
          retried++;
        } else if (delivery != null && delivery.state() == Delivery.State.PENDING) {
          pending.add(candidate);
        } else {
          others.add(candidate);
        }
      }
    }
    return new Partition<>(retried, pending, others);
  }

  /** Counts the sinks' dead letters in the time range. */
  long countDeadLetters(List<Integer> sinkIds, long from, long to) throws StoreException {
    long count = 0;
    for (int sinkId : sinkIds) {
      try (StoreHandle handle = store.acquire();
          Cursor cursor =
              handle.scan(
                  RowKind.DEAD,
                  HookKeyCodec.dead(sinkId, from, 0),
                  HookKeyCodec.dead(sinkId, to + 1, 0),
                  Direction.FORWARD)) {
        while (cursor.next()) {
          count++;
        }
      }
    }
    return count;
  }

  /** After a start with a wrong clock, a dead letter can be dated after {@code now}. */
  long latestDeath(int sinkId, long now) throws StoreException {
    try (StoreHandle handle = store.acquire();
        var later =
            handle.scan(
                RowKind.DEAD,
                HookKeyCodec.afterDead(sinkId, now),
                HookKeyCodec.ofSink(RowKind.DEAD, sinkId + 1),
                Direction.BACKWARD)) {
      return later.next() ? HookKeyCodec.positionOf(later.key()).at() : now;
    } catch (UnreadableValueException e) {
      throw new StoreException("the index of a sink's dead letters is corrupt", e);
    }
  }

  /** Measures the source's hooks from the first that arrived in the time range to the last. */
  ReplayEstimator.Extent extent(
      SourceRef source, ArrivalSpans arrivals, long from, long to, long lastSeq)
      throws StoreException {
    try (StoreHandle handle = store.acquire()) {
      SeqByTimeSearch.Range seqs =
          new SeqByTimeSearch(handle, arrivals, from, to, lastSeq).extent();
      long hooks =
          handle
              .rows(RowKind.BY_SOURCE)
              .from(HookKeyCodec.bySource(source, seqs.from()))
              .below(HookKeyCodec.bySource(source, seqs.end()))
              .forEach(MAX_COUNTED, _ -> {});
      return new ReplayEstimator.Extent(
          seqs.from(), seqs.end() - 1, hooks < MAX_COUNTED ? hooks : seqs.end() - seqs.from());
    }
  }
}
