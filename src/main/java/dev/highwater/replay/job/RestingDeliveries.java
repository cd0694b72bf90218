package dev.highwater.replay.job;

import java.time.Duration;

/**
 * Estimates how many of a job's deliveries to one sink only wait: for a retry, or behind one in
 * their order key. They put no load on the sink, and would otherwise use up the job's allowance
 * until they die, which takes days. Not thread-safe.
 */
final class RestingDeliveries {
  /** Longer than a cluster's reports of overdue deliveries take. */
  static final Duration PERIOD = Duration.ofSeconds(3);

  private long count;
  private long periodStart;
  private long lowest = Long.MAX_VALUE;
  private boolean wasBusy;
  private long deliveredAtRaise;

  RestingDeliveries(long now) {
    periodStart = now;
  }

  /**
   * Those that stayed outstanding for a whole period in which the sink kept up are taken to rest.
   *
   * @param own the job's outstanding deliveries at the sink
   * @param isBusy whether the sink is held or has overdue deliveries
   * @param delivered the job's successes. Without a new one, the consumer may refuse everything
   * @param now monotonic nanoseconds
   */
  void observe(long own, boolean isBusy, long delivered, long now) {
    count = Math.min(count, own);
    lowest = Math.min(lowest, own);
    wasBusy |= isBusy;
    if (now - periodStart < PERIOD.toNanos()) {
      return;
    }
    if (!wasBusy && lowest > count && delivered > deliveredAtRaise) {
      count = lowest;
      deliveredAtRaise = delivered;
    }
    periodStart = now;
    lowest = own;
    wasBusy = isBusy;
  }

  long count() {
    return count;
  }
}
