package dev.highwater.sink.kafka;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.utils.Time;

/**
 * A producer's clock. Kafka's own is the wall clock, and after a step back a producer neither
 * reconnects nor expires records until the time has caught up. Thread-safe.
 */
final class MonotonicTime implements Time {
  /** The client takes a time of 0 for long ago. */
  private static final long START_MILLIS = TimeUnit.DAYS.toMillis(10_000);

  private final long startNanos = System.nanoTime();

  @Override
  public long milliseconds() {
    return START_MILLIS + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
  }

  @Override
  public long nanoseconds() {
    return System.nanoTime();
  }

  @Override
  public void sleep(long millis) {
    SYSTEM.sleep(millis);
  }

  @Override
  public void waitObject(Object monitor, Supplier<Boolean> condition, long deadline)
      throws InterruptedException {
    synchronized (monitor) {
      while (!condition.get()) {
        long left = deadline - milliseconds();
        if (left <= 0) {
          throw new TimeoutException("The wait has timed out");
        }
        monitor.wait(left);
      }
    }
  }
}
