package dev.highwater.boot.memory;

import java.time.Duration;

/**
 * Keeps a busy process within its size. The C library keeps the blocks that the store's cache has
 * evicted, which can amount to a second cache within seconds. Used by one thread, which calls
 * {@link #poll} every {@link #INTERVAL}.
 */
public final class NativeHeapTrimmer {
  public static final Duration INTERVAL = Duration.ofSeconds(1);

  /** What the JVM needs beside its heap. A node's size allows 300 MB, so some is left to react. */
  private static final long USUAL_OVERHEAD_BYTES = 200L << 20;

  /** A trim holds up native allocations, so it is not repeated for memory that is in use. */
  private static final long MIN_GROWTH_BYTES = 16L << 20;

  private final ProcessMemory memory;
  private final long trimAboveBytes;
  private long lowestSinceTrim;

  /** {@code configuredBytes} is the sum of the largest heap and the store's cache. */
  public NativeHeapTrimmer(ProcessMemory memory, long configuredBytes) {
    this.memory = memory;
    this.trimAboveBytes = configuredBytes + USUAL_OVERHEAD_BYTES;
  }

  public void poll() {
    long resident = memory.residentBytes();
    lowestSinceTrim = Math.min(lowestSinceTrim, resident);
    if (resident > Math.max(trimAboveBytes, lowestSinceTrim + MIN_GROWTH_BYTES)) {
      memory.trimNativeHeap();
      lowestSinceTrim = memory.residentBytes();
    }
  }
}
