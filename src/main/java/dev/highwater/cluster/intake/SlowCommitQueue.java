package dev.highwater.cluster.intake;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Holds requests that take long to commit, so that other hooks wait for one of them and not for
 * all. After each, the others go first for as long as it took. Intake permits bound it. Confined to
 * the replicator thread; times are monotonic nanoseconds.
 */
final class SlowCommitQueue<T> {
  private final ArrayDeque<T> requests = new ArrayDeque<>();
  private long lastEnded;
  private long lastNanos;

  void add(T request) {
    requests.add(request);
  }

  boolean isEmpty() {
    return requests.isEmpty();
  }

  /** Removes the oldest request, unless it is the turn of other hooks that are waiting. */
  @Nullable T poll(boolean othersWait, long now) {
    return othersWait && lastNanos > 0 && now - lastEnded < lastNanos ? null : requests.poll();
  }

  void commitEnded(long began, long ended) {
    lastEnded = ended;
    lastNanos = ended - began;
  }
}
