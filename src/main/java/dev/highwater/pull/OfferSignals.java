package dev.highwater.pull;

import dev.highwater.dispatch.PullAddress;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Tells the calls that wait on this node that a sink has new offers. Thread-safe. */
public final class OfferSignals {
  /** Has an entry only while a call waits. */
  private final ConcurrentMap<PullAddress, Waiters> bySink = new ConcurrentHashMap<>();

  /**
   * The calls that wait for one sink. Only the one whose turn it is watches the board, so that an
   * offer wakes one call, and a cluster's database is polled once however many wait.
   */
  static final class Waiters {
    private final Semaphore turn = new Semaphore(1, true);
    private final Semaphore signals = new Semaphore(0);

    /** Changed only within the map's {@code compute}. */
    private volatile int count;

    int count() {
      return count;
    }

    boolean awaitTurn(long nanos) throws InterruptedException {
      return turn.tryAcquire(nanos, TimeUnit.NANOSECONDS);
    }

    void endTurn() {
      turn.release();
    }

    /** Returns at once if there was a signal since the last call. */
    void awaitSignal(long nanos) throws InterruptedException {
      var _ = signals.tryAcquire(nanos, TimeUnit.NANOSECONDS);
      signals.drainPermits();
    }

    private void signal() {
      if (signals.availablePermits() == 0) {
        signals.release();
      }
    }
  }

  /** Does not block. */
  public void offered(PullAddress sink) {
    Waiters waiters = bySink.get(sink);
    if (waiters != null) {
      waiters.signal();
    }
  }

  /** Counts the calls that wait for the sink. */
  public int waiting(PullAddress sink) {
    Waiters waiters = bySink.get(sink);
    return waiters == null ? 0 : waiters.count();
  }

  /** Counts the calls that wait for any of the tenant's sinks. */
  int waitingIn(String tenant) {
    return bySink.entrySet().stream()
        .filter(sink -> sink.getKey().source().tenant().equals(tenant))
        .mapToInt(sink -> sink.getValue().count())
        .sum();
  }

  /** Counts the calls that wait for any sink. */
  public int waiting() {
    return bySink.values().stream().mapToInt(Waiters::count).sum();
  }

  void signalAll() {
    bySink.values().forEach(Waiters::signal);
  }

  /** Adds a call, which must {@link #leave}. */
  Waiters join(PullAddress sink) {
    return bySink.compute(sink, (_, known) -> counted(known == null ? new Waiters() : known, 1));
  }

  void leave(PullAddress sink) {
    bySink.computeIfPresent(sink, OfferSignals::withoutOne);
  }

  private static @Nullable Waiters withoutOne(PullAddress sink, Waiters waiters) {
    return counted(waiters, -1).count == 0 ? null : waiters;
  }

  private static Waiters counted(Waiters waiters, int change) {
    int before = waiters.count;
    waiters.count = before + change;
    return waiters;
  }
}
