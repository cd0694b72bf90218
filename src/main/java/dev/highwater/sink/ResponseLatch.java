package dev.highwater.sink;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Lets one thread wait for a response until a deadline. Any thread may open it.
 *
 * <p>A virtual thread's timed wait wakes the JDK's timer thread twice, to set and to cancel. Most
 * responses come quickly, so a wait begins without a timer. A shared virtual thread wakes those
 * that still wait after {@link #TICK}, and they continue with one.
 */
public final class ResponseLatch {
  private static final Duration TICK = Duration.ofMillis(100);

  /** The waits that began since the last tick. */
  private static final Queue<ResponseLatch> UNTIMED = new ConcurrentLinkedQueue<>();

  private static final AtomicBoolean TICKING = new AtomicBoolean();

  private volatile @Nullable Thread waiter;
  private volatile boolean open;
  private volatile boolean needsTimer;

  public void open() {
    open = true;
    LockSupport.unpark(waiter);
  }

  /**
   * Returns whether it opened in time.
   *
   * @param deadline a {@link System#nanoTime}
   */
  public boolean await(long deadline) throws InterruptedException {
    waiter = Thread.currentThread();
    try {
      if (!open && deadline - System.nanoTime() > 2 * TICK.toNanos()) {
        awaitTick();
      }
      while (!open) {
        long left = deadline - System.nanoTime();
        if (left <= 0) {
          return false;
        }
        LockSupport.parkNanos(this, left);
        checkInterrupt();
      }
      return true;
    } finally {
      waiter = null;
    }
  }

  private void awaitTick() throws InterruptedException {
    UNTIMED.add(this);
    if (!TICKING.get() && TICKING.compareAndSet(false, true)) {
      startTick();
    }
    while (!open && !needsTimer) {
      LockSupport.park(this);
      checkInterrupt();
    }
  }

  private static void startTick() {
    try {
      Thread.ofVirtual().name("highwater-response-timer").start(ResponseLatch::tick);
    } catch (OutOfMemoryError e) {
      wakeAll();
    }
  }

  private static void tick() {
    try {
      LockSupport.parkNanos(TICK.toNanos());
    } finally {
      wakeAll();
    }
  }

  private static void wakeAll() {
    // First, so that a wait which the loop misses starts the next tick.
    TICKING.set(false);
    for (ResponseLatch latch = UNTIMED.poll(); latch != null; latch = UNTIMED.poll()) {
      latch.needsTimer = true;
      LockSupport.unpark(latch.waiter);
    }
  }

  private static void checkInterrupt() throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
  }
}
