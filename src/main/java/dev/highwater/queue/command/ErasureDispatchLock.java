package dev.highwater.queue.command;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Mutual exclusion between hook erasure and dispatch's outcome writes. Without it, a finishing
 * attempt could recreate rows of an erased hook.
 *
 * <p>Dispatch holds the {@link #lock} from its existence check through its write, an erase command
 * from its decision until it is applied. The check can be skipped if the erasure count has not
 * changed since before the hook was read.
 */
public final class ErasureDispatchLock {
  private final ReentrantLock lock = new ReentrantLock();
  private final AtomicLong begun = new AtomicLong();
  private final AtomicLong completed = new AtomicLong();

  /** Takes the lock until {@link #end}. Writer thread only. */
  public void begin() {
    lock.lock();
    begun.incrementAndGet();
  }

  /** Ends an applied or abandoned erasure, if one began. */
  public void end() {
    if (lock.isHeldByCurrentThread()) {
      // Counted only now, because readers find the hooks until the erasure is applied.
      completed.incrementAndGet();
      lock.unlock();
    }
  }

  /** Also counts a running erasure, whose caller may be answered before it ends. Any thread. */
  public long begun() {
    return begun.get();
  }

  /** The number of finished erasures. Any thread. */
  public long completed() {
    return completed.get();
  }

  /** While it is held no hook is erased. */
  public ReentrantLock lock() {
    return lock;
  }
}
