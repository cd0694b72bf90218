package dev.highwater.pull;

import dev.highwater.dispatch.PullAddress;
import dev.highwater.hook.IngestErrorCode;
import dev.highwater.ingest.ProblemResponse;
import dev.highwater.store.StoreException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;

/**
 * Lets a call wait for offers. It holds only its virtual thread and its connection meanwhile, and
 * waiting calls may hold a quarter of the port's connections. Thread-safe.
 */
final class LeaseWaiter implements ApplicationListener<ContextClosedEvent> {
  private static final Logger log = LoggerFactory.getLogger(LeaseWaiter.class);

  /** How soon a call notices that its client has gone or its token was revoked. */
  private static final long CHECK_NANOS = Duration.ofSeconds(1).toNanos();

  private static final int CONNECTION_DIVISOR = 4;

  private final LeaseBoard board;
  private final OfferSignals signals;
  private final IntSupplier maxConnections;
  private final BooleanSupplier hasTenants;
  private final AtomicInteger waiting = new AtomicInteger();
  private final AtomicBoolean hasRefused = new AtomicBoolean();
  private volatile boolean isStopping;

  /** The call that waits. */
  interface Caller {
    /** Whether its client is still there. Throws if it may no longer lease. */
    boolean isPresent() throws PullRefusal;

    List<Lease> tryLease() throws StoreException, PullRefusal;
  }

  LeaseWaiter(
      LeaseBoard board,
      OfferSignals signals,
      IntSupplier maxConnections,
      BooleanSupplier hasTenants) {
    this.board = board;
    this.signals = signals;
    this.maxConnections = maxConnections;
    this.hasTenants = hasTenants;
  }

  /**
   * Returns leases as soon as there are any. Returns none at the deadline, if the client has gone,
   * or if the node begins to stop.
   */
  List<Lease> await(PullAddress sink, long deadline, Caller caller)
      throws StoreException, PullRefusal, InterruptedException {
    List<Lease> leases = caller.tryLease();
    if (!leases.isEmpty() || deadline - System.nanoTime() <= 0) {
      return leases;
    }
    if (isStopping) {
      // An empty response would bring the consumer back at once.
      throw PullRefusal.unavailable("This node is stopping.");
    }
    int limit = Math.max(2, maxConnections.getAsInt() / CONNECTION_DIVISOR);
    OfferSignals.Waiters waiters = signals.join(sink);
    try {
      int all = waiting.incrementAndGet();
      if (all > limit || (all > limit / 2 && sharersOf(sink, waiters) > limit / 2)) {
        throw tooMany(limit);
      }
      return awaitTurn(waiters, deadline, caller);
    } finally {
      waiting.decrementAndGet();
      signals.leave(sink);
    }
  }

  private PullRefusal tooMany(int limit) {
    String detail =
        "A node lets %d pull calls wait, and %d of them for one %s. Use fewer calls with a higher max. The limit is a quarter of the port's connections, which a larger heap (-Xmx), server.tomcat.max-connections and the limit on open files raise."
            .formatted(limit, limit / 2, hasTenants.getAsBoolean() ? "tenant" : "sink");
    if (!hasRefused.getAndSet(true)) {
      log.warn("Refused a pull call with 429. {}", detail);
    }
    return new PullRefusal(
        ProblemResponse.of(IngestErrorCode.TOO_MANY_PULLERS).withDetail(detail),
        PullCallCounts.Result.TOO_MANY_PULLERS);
  }

  /** Counts the calls that may take half of the places together. */
  private int sharersOf(PullAddress sink, OfferSignals.Waiters waiters) {
    return hasTenants.getAsBoolean() ? signals.waitingIn(sink.source().tenant()) : waiters.count();
  }

  private List<Lease> awaitTurn(OfferSignals.Waiters waiters, long deadline, Caller caller)
      throws StoreException, PullRefusal, InterruptedException {
    while (mayWait(deadline, caller)) {
      if (waiters.awaitTurn(Math.min(CHECK_NANOS, deadline - System.nanoTime()))) {
        try {
          return watch(waiters, deadline, caller);
        } finally {
          waiters.endTurn();
        }
      }
    }
    return List.of();
  }

  private List<Lease> watch(OfferSignals.Waiters waiters, long deadline, Caller caller)
      throws StoreException, PullRefusal, InterruptedException {
    long start = System.nanoTime();
    while (mayWait(deadline, caller)) {
      List<Lease> leases = caller.tryLease();
      if (!leases.isEmpty()) {
        return leases;
      }
      long now = System.nanoTime();
      long poll = board.pollInterval(Duration.ofNanos(now - start)).toNanos();
      waiters.awaitSignal(Math.min(Math.min(poll, CHECK_NANOS), deadline - now));
    }
    return List.of();
  }

  private boolean mayWait(long deadline, Caller caller) throws PullRefusal {
    return !isStopping && deadline - System.nanoTime() > 0 && caller.isPresent();
  }

  /** Comes before any part of the node stops. A drain is no stop: it needs the consumers. */
  @Override
  public void onApplicationEvent(ContextClosedEvent event) {
    isStopping = true;
    signals.signalAll();
  }
}
