package dev.highwater.replay.job;

import dev.highwater.hook.HookId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Decides which archive replays may hold a segment: a few, and only as many as fit in memory
 * together. Otherwise each would lose its segment to the others and download it again for every
 * scan. The rest take turns. Owned by the replay thread, except for {@link #recordNeed}.
 */
final class ArchiveReplaySlots {
  static final Duration TIME_SLICE = Duration.ofSeconds(10);

  private final long maxBytes;
  private final ReplayScanExecutor<?> scans;
  private final Consumer<HookId> onRelease;

  /** Monotonic time at which each holder got its slot, oldest first. */
  private final Map<HookId, Long> slots = new LinkedHashMap<>();

  private final Map<HookId, Long> lastTurns = new HashMap<>();

  /** The most that a scan of each job has needed; unknown before its first. */
  private final Map<HookId, Long> needs = new ConcurrentHashMap<>();

  ArchiveReplaySlots(long maxBytes, ReplayScanExecutor<?> scans, Consumer<HookId> onRelease) {
    this.maxBytes = maxBytes;
    this.scans = scans;
    this.onRelease = onRelease;
  }

  void retainJobs(Collection<HookId> running) {
    slots.keySet().retainAll(running);
    lastTurns.keySet().retainAll(running);
    needs.keySet().retainAll(running);
  }

  /** Thread-safe. */
  void recordNeed(HookId job, long bytes) {
    needs.merge(job, bytes, Math::max);
  }

  /** Returns whether the job may use this turn, taking the slots of the oldest holders if due. */
  boolean acquire(HookId job, long now) {
    lastTurns.put(job, now);
    List<HookId> holders = new ArrayList<>(slots.keySet());
    int index = holders.indexOf(job);
    if (index >= 0) {
      if (scans.isRunning(job) || fitsBeside(job, holders.subList(0, index))) {
        return true;
      }
      release(job);
      return false;
    }
    int leaving = 0;
    for (; !fitsBeside(job, holders.subList(leaving, holders.size())); leaving++) {
      if (!mustYield(holders.get(leaving), now)) {
        return false;
      }
    }
    holders.subList(0, leaving).forEach(this::release);
    slots.put(job, now);
    return true;
  }

  private boolean fitsBeside(HookId job, List<HookId> others) {
    return others.isEmpty()
        || (others.size() < ArchiveReplayer.MAX_CONCURRENT
            && needOf(job) + others.stream().mapToLong(this::needOf).sum() <= maxBytes);
  }

  private long needOf(HookId job) {
    return needs.getOrDefault(job, 0L);
  }

  /** A job whose sinks are behind gets no turns, so it never collects its finished scan. */
  private boolean mustYield(HookId holder, long now) {
    return isOver(slots, holder, now)
        && (!scans.isRunning(holder) || (scans.isDone(holder) && isOver(lastTurns, holder, now)));
  }

  private static boolean isOver(Map<HookId, Long> times, HookId job, long now) {
    return now - times.getOrDefault(job, now) >= TIME_SLICE.toNanos();
  }

  private void release(HookId job) {
    slots.remove(job);
    scans.discard(job);
    onRelease.accept(job);
  }
}
