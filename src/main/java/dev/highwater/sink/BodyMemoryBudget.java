package dev.highwater.sink;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Memory for the bodies that attempts compute. Thread-safe.
 *
 * <p>A hanging sink keeps its bytes until its timeout, so no body may take what others need. A
 * sink's first body leaves its own size or an eighth free, which keeps room for smaller ones. With
 * further bodies, a sink holds at most a third of what stays free, and takes none while another
 * sink waits with its first. Sinks take turns, and those whose last attempt hung share a half. If
 * several tenants have sinks here, the same rules also apply within each tenant's half of the
 * budget.
 */
public final class BodyMemoryBudget {

  /** If the attempt's thread binds it, counts the attempts that wait because of other sinks. */
  public static final ScopedValue<AtomicInteger> CROWDED_OUT = ScopedValue.newInstance();

  /** If the attempt's thread binds it, it accounts for the bytes in place of this budget. */
  public static final ScopedValue<LongConsumer> OWN_ACCOUNT = ScopedValue.newInstance();

  private static final int FREE_PER_HELD = 3;

  /** An attempt that takes this long to fail has hung. */
  static final Duration HANG = Duration.ofSeconds(2);

  private final LongSupplier nanoTime;

  /** This object's lock guards all pools, shares and waiters. */
  private final Pool total;

  private final Map<String, Pool> tenants = new HashMap<>();

  /** In the order of their turns; at most one for each running attempt. */
  private final SequencedSet<Waiter> waiting = new LinkedHashSet<>();

  private static final class Pool {
    private final long size;
    private long used;
    private long usedByHanging;
    private int sinks;

    Pool(long size) {
      this.size = size;
    }

    boolean admitsHanging(long length) {
      return usedByHanging == 0 || usedByHanging + length <= size / 2;
    }

    void add(long length, boolean hangs) {
      used += length;
      usedByHanging += hangs ? length : 0;
    }

    boolean admits(long held, long length) {
      long left = size - used - length;
      return held == 0
          ? left >= Math.min(length, size / 8)
          : FREE_PER_HELD * (held + length) <= left;
    }
  }

  private static final class Waiter {
    private final Share share;
    private final long length;
    private final AtomicInteger crowdedOut = CROWDED_OUT.orElse(new AtomicInteger());
    private final CountDownLatch admitted = new CountDownLatch(1);
    private boolean isCrowdedOut;

    Waiter(Share share, long length) {
      this.share = share;
      this.length = length;
    }

    void crowdedOut(boolean value) {
      if (value != isCrowdedOut) {
        isCrowdedOut = value;
        crowdedOut.addAndGet(value ? 1 : -1);
      }
    }
  }

  /** The part of an attempt that holds the body. */
  public interface Sending {
    DeliveryOutcome run() throws InterruptedException;
  }

  /**
   * Creates a budget.
   *
   * @param bytes at least 1 MiB
   */
  public BodyMemoryBudget(long bytes) {
    this(bytes, System::nanoTime);
  }

  BodyMemoryBudget(long bytes, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.total = new Pool(bytes);
  }

  public long capacity() {
    return total.size;
  }

  /** A larger body counts as this much. */
  public long bytesPerSink() {
    return total.size / 4;
  }

  /** Adds a sink of this tenant. */
  public synchronized Share join(String tenant) {
    Pool pool = tenants.computeIfAbsent(tenant, _ -> new Pool(total.size / 2));
    pool.sinks++;
    return new Share(tenant, pool);
  }

  private synchronized void enqueue(Waiter waiter) {
    waiting.add(waiter);
    admit();
  }

  private synchronized void release(Waiter waiter, boolean hung) {
    if (waiting.remove(waiter)) {
      waiter.crowdedOut(false);
    } else {
      Share share = waiter.share;
      long kept = share.held - waiter.length;
      share.add(-share.held);
      share.hangs = hung;
      share.add(kept);
      // The sink has had its turn.
      waiting.stream().filter(other -> other.share == share).toList().forEach(waiting::addLast);
    }
    admit();
  }

  /** First bodies go before further ones, which could otherwise starve a large one. */
  private void admit() {
    Set<Pool> awaited = new HashSet<>();
    Set<Pool> awaitedByHanging = new HashSet<>();
    // A sink's bodies keep their order, or its small ones would starve its large ones.
    Set<Share> blocked = new HashSet<>();
    for (boolean first : new boolean[] {true, false}) {
      for (var waiters = waiting.iterator(); waiters.hasNext(); ) {
        Waiter waiter = waiters.next();
        if ((waiter.share.held == 0) != first || blocked.contains(waiter.share)) {
          continue;
        }
        if (fitsAmongHanging(waiter, awaitedByHanging) && admit(waiter, awaited)) {
          waiters.remove();
        } else {
          blocked.add(waiter.share);
        }
      }
    }
  }

  /**
   * None passes a waiting first body, whose sink may have recovered and can show it only by
   * sending.
   */
  private boolean fitsAmongHanging(Waiter waiter, Set<Pool> awaited) {
    Share share = waiter.share;
    for (Pool pool : new Pool[] {share.ownPool(), total}) {
      if (share.hangs && (awaited.contains(pool) || !pool.admitsHanging(waiter.length))) {
        if (share.held == 0) {
          awaited.add(pool);
        }
        waiter.crowdedOut(share.held == 0);
        return false;
      }
    }
    return true;
  }

  /** {@code awaited} collects the pools in which a first body has no room. */
  private boolean admit(Waiter waiter, Set<Pool> awaited) {
    Share share = waiter.share;
    Pool own = share.ownPool();
    for (Pool pool : new Pool[] {own, total}) {
      if (!pool.admits(share.held, waiter.length) || (share.held > 0 && awaited.contains(pool))) {
        if (share.held == 0) {
          awaited.add(pool);
        }
        boolean wouldFitAlone = (FREE_PER_HELD + 1) * (share.held + waiter.length) <= own.size;
        waiter.crowdedOut(share.held == 0 || wouldFitAlone);
        return false;
      }
    }
    share.add(waiter.length);
    waiter.crowdedOut(false);
    waiter.admitted.countDown();
    return true;
  }

  /** One sink's share. */
  public final class Share {
    private final String tenant;
    private final Pool tenantPool;
    private long held;
    private boolean hangs;

    private Share(String tenant, Pool tenantPool) {
      this.tenant = tenant;
      this.tenantPool = tenantPool;
    }

    /** Waits for the memory and holds it while sending. A body over the share is sent alone. */
    public DeliveryOutcome holding(long length, Sending sending) throws InterruptedException {
      if (OWN_ACCOUNT.isBound()) {
        OWN_ACCOUNT.get().accept(length);
        return sending.run();
      }
      var waiter = new Waiter(this, Math.clamp(length, 1, bytesPerSink()));
      enqueue(waiter);
      boolean hung = false;
      try {
        waiter.admitted.await();
        long began = nanoTime.getAsLong();
        DeliveryOutcome outcome = sending.run();
        hung =
            outcome instanceof DeliveryOutcome.Transient
                && nanoTime.getAsLong() - began >= HANG.toNanos();
        return outcome;
      } finally {
        release(waiter, hung);
      }
    }

    private Pool ownPool() {
      return tenants.size() > 1 ? tenantPool : total;
    }

    private void add(long length) {
      held += length;
      tenantPool.add(length, hangs);
      total.add(length, hangs);
    }

    /** Called once, when the sink closes. */
    public void leave() {
      synchronized (BodyMemoryBudget.this) {
        if (--tenantPool.sinks == 0) {
          tenants.remove(tenant);
        }
      }
    }
  }
}
