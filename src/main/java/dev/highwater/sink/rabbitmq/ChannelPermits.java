package dev.highwater.sink.rabbitmq;

import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * One permit for each channel of a connection that may be open and has no message in flight. A
 * learned limit expires, because a broker does not announce that it was raised.
 *
 * <p>A queue that does not confirm keeps its sink's channels, so a sink that shares the connection
 * takes another only while more are free than it holds. Otherwise attempts are served in order.
 * Thread-safe.
 */
final class ChannelPermits {

  /** Long, because a limit that still holds fails the attempts in flight once more. */
  static final Duration LEARNED_LIMIT_LIFETIME = Duration.ofMinutes(10);

  private final int negotiated;
  private final LongSupplier nanoTime;
  private final long startNanos;

  // Guarded by this. There is at most one waiter for each running attempt.
  private final Map<Holder, Integer> held = new HashMap<>();
  private final SequencedSet<Waiter> waiting = new LinkedHashSet<>();
  private int limit;
  private int used;

  /** A sink. */
  interface Holder {

    /** Whether other sinks may need the connection. */
    boolean sharesConnection();
  }

  private record Waiter(Holder sink, boolean sharesConnection, CountDownLatch granted) {}

  /**
   * Creates the permits of a new connection.
   *
   * @param learned the number of channels that worked on the previous one, or 0
   */
  ChannelPermits(int negotiated, int learned, LongSupplier nanoTime) {
    this.negotiated = negotiated;
    this.nanoTime = nanoTime;
    this.startNanos = nanoTime.getAsLong();
    this.limit = learned > 0 ? Math.min(learned, negotiated) : negotiated;
  }

  synchronized int limit() {
    return limit;
  }

  boolean tryAcquire(Holder sink, long timeoutNanos) throws InterruptedException {
    var waiter = new Waiter(sink, sink.sharesConnection(), new CountDownLatch(1));
    enqueue(waiter);
    boolean acquired = false;
    try {
      acquired = waiter.granted().await(timeoutNanos, TimeUnit.NANOSECONDS);
      return acquired;
    } finally {
      if (!acquired) {
        withdraw(waiter);
      }
    }
  }

  private synchronized void enqueue(Waiter waiter) {
    if (nanoTime.getAsLong() - startNanos >= LEARNED_LIMIT_LIFETIME.toNanos()) {
      limit = negotiated;
    }
    waiting.add(waiter);
    grant();
  }

  private synchronized void withdraw(Waiter waiter) {
    if (!waiting.remove(waiter)) {
      release(waiter.sink());
    }
  }

  synchronized void release(Holder sink) {
    used--;
    held.computeIfPresent(sink, (_, count) -> count == 1 ? null : count - 1);
    grant();
  }

  private void grant() {
    for (Iterator<Waiter> all = waiting.iterator(); used < limit && all.hasNext(); ) {
      Waiter next = all.next();
      if (!next.sharesConnection() || held.getOrDefault(next.sink(), 0) < limit - used) {
        all.remove();
        used++;
        held.merge(next.sink(), 1, Integer::sum);
        next.granted().countDown();
      }
    }
  }
}
