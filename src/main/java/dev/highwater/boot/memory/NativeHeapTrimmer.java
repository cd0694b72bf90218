package dev.highwater.boot.memory;

import java.time.Duration;

/**
 * Keeps a busy process within its size. The C library keeps the blocks that the store's cache has
 * evicted, which can amount to a second cache within seconds. Used by one thread.
 */
public final class NativeHeapTrimmer {
  public static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration INTERVAL_IF_NEAR = Duration.ofMillis(100);

  /** The heap and the cache together can grow by nearly this much in a second. */
  private static final long NEAR_BYTES = 250L << 20;

  /** What the JVM needs beside its heap. A node's size allows 300 MB, so some is left to react. */
  private static final long USUAL_OVERHEAD_BYTES = 200L << 20;

  /** A trim holds up native allocations, so it is not repeated for memory that is in use. */
  private static final long MIN_GROWTH_BYTES = 32L << 20;

  private final ProcessMemory memory;
  private final long trimAboveBytes;
  private long lowestSinceTrim;

  /** {@code configuredBytes} is the sum of the largest heap and the store's cache. */
  public NativeHeapTrimmer(ProcessMemory memory, long configuredBytes) {
    this.memory = memory;
    this.trimAboveBytes = configuredBytes + USUAL_OVERHEAD_BYTES;
  }

  /** Returns the pause until the next call. */
  public Duration poll() {
    long resident = memory.residentBytes();
    lowestSinceTrim = Math.min(lowestSinceTrim, resident);
    if (resident > Math.max(trimAboveBytes, lowestSinceTrim + MIN_GROWTH_BYTES)) {
      memory.trimNativeHeap();
      lowestSinceTrim = memory.residentBytes();
    }
    return resident > trimAboveBytes - NEAR_BYTES ? INTERVAL_IF_NEAR : INTERVAL;
  }
}
