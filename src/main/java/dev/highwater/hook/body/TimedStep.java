package dev.highwater.hook.body;

import dev.highwater.hook.SourceRef;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A step of one sink's attempts that only computes, at a cost that no size predicts. It {@linkplain
 * LargeBodyTurns takes turns} while it is slow, because intake would otherwise wait for that step
 * of every attempt in flight.
 *
 * <p>Thread-safe. Concurrent runs may overwrite each other's samples, which an average tolerates.
 */
public final class TimedStep {
  private static final long SLOW_NANOS = 1_000_000;
  private static final int WEIGHT = 16;

  /** So that one pause of the process does not make a step slow. */
  private static final long MAX_SAMPLE_NANOS = SLOW_NANOS * WEIGHT / 2;

  private final SourceRef source;
  private final LongSupplier nanoTime;

  /** The first run decides, since a backlog starts all its attempts at once. */
  private volatile long averageNanos = SLOW_NANOS;

  public TimedStep(SourceRef source) {
    this(source, System::nanoTime);
  }

  TimedStep(SourceRef source, LongSupplier nanoTime) {
    this.source = source;
    this.nanoTime = nanoTime;
  }

  /** The work must neither block nor take a turn of its own. */
  public <T> T run(Supplier<T> work) throws InterruptedException {
    return averageNanos > SLOW_NANOS
        ? LargeBodyTurns.OF_ATTEMPTS.runInMediumTurn(source, () -> timed(work))
        : timed(work);
  }

  private <T> T timed(Supplier<T> work) {
    long start = nanoTime.getAsLong();
    try {
      return work.get();
    } finally {
      long sample = Math.min(nanoTime.getAsLong() - start, MAX_SAMPLE_NANOS);
      long average = averageNanos;
      averageNanos = average + (sample - average) / WEIGHT;
    }
  }
}
