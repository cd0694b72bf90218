package dev.highwater.retention.backup;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The time up to which a restore would have everything that this process has acknowledged.
 * Thread-safe.
 */
final class RecoveryPoint {
  private final InstantSource clock;
  private final LongSupplier nanoTime;
  private final AtomicReference<Time> latest;
  private volatile boolean isKnown;

  /**
   * A moment.
   *
   * @param nanos for durations, which a step of the clock must not change
   */
  record Time(Instant shown, long nanos) {}

  RecoveryPoint(InstantSource clock, LongSupplier nanoTime) {
    this.clock = clock;
    this.nanoTime = nanoTime;
    this.latest = new AtomicReference<>(new Time(clock.instant(), nanoTime.getAsLong()));
  }

  Time now() {
    return new Time(clock.instant(), nanoTime.getAsLong());
  }

  void advanceTo(Time time) {
    latest.accumulateAndGet(time, (old, next) -> next.nanos() - old.nanos() >= 0 ? next : old);
    isKnown = true;
  }

  /** Null until this process has backed up: an earlier one may have left hooks out. */
  @Nullable Instant shown() {
    return isKnown ? latest.get().shown() : null;
  }

  Duration lag() {
    long then = latest.get().nanos();
    return Duration.ofNanos(nanoTime.getAsLong() - then);
  }
}
