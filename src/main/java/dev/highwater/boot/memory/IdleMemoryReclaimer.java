package dev.highwater.boot.memory;

import java.time.Duration;

/**
 * Decides when to return memory, and when to let the heap grow. Starting up touches several times
 * the heap that a node needs, and an idle JVM collects too rarely to notice. The allocation rate
 * tells idle from busy, because it covers every kind of work. Used by one thread, which calls
 * {@link #poll} every {@link #INTERVAL}.
 */
public final class IdleMemoryReclaimer {
  public static final Duration INTERVAL = Duration.ofSeconds(5);

  /** 2 MB a second: a few dozen small hooks. */
  private static final long MAX_IDLE_BYTES_PER_POLL = 10L << 20;

  /** 20 MB a second: about a thousand. */
  private static final long MIN_LOADED_BYTES_PER_POLL = 100L << 20;

  /** A minute, so that a gap between bursts does not cost the next burst its heap. */
  private static final int IDLE_POLLS = 12;

  /** In the first half minute, work is mostly the first requests loading their classes. */
  private static final int POLLS_OF_START = 6;

  private static final int IDLE_POLLS_AFTER_START = 2;

  /** Less growth than this is not worth a pause. */
  private static final long MIN_GROWTH_BYTES = 32L << 20;

  private final ProcessMemory memory;
  private long allocated;
  private long committedAfterShrinking;
  private int pollsLeft = IDLE_POLLS_AFTER_START;
  private long polls;

  public IdleMemoryReclaimer(ProcessMemory memory) {
    this.memory = memory;
    this.allocated = memory.allocatedBytes();
  }

  public void poll() {
    long before = allocated;
    allocated = memory.allocatedBytes();
    polls++;
    if (allocated - before > MIN_LOADED_BYTES_PER_POLL) {
      memory.preferThroughput(true);
    }
    if (allocated - before > MAX_IDLE_BYTES_PER_POLL) {
      pollsLeft = polls <= POLLS_OF_START ? IDLE_POLLS_AFTER_START : IDLE_POLLS;
    } else if (--pollsLeft == 0) {
      pollsLeft = IDLE_POLLS;
      reclaim();
    }
  }

  private void reclaim() {
    memory.preferThroughput(false);
    if (memory.committedHeapBytes() - committedAfterShrinking >= MIN_GROWTH_BYTES) {
      memory.shrinkHeap();
      committedAfterShrinking = memory.committedHeapBytes();
    }
    memory.trimNativeHeap();
  }
}
