package dev.highwater.cluster.ownership;

import dev.highwater.store.StoreException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Shrinks batches that are slow, because intake waits behind them and one that times out would do
 * so again. Not thread-safe.
 */
final class AdaptiveBatchSize {
  private static final int MIN_ROWS = 8;
  private static final long TARGET_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

  /** Runs one batch. */
  @FunctionalInterface
  interface Batch<T> {
    T run() throws StoreException;
  }

  private final LongSupplier nanoTime;
  private int rows = DeliveryClaimer.MAX_ROWS / 4;

  AdaptiveBatchSize(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  int rows() {
    return rows;
  }

  long bytes() {
    return DeliveryClaimer.MAX_BYTES * rows / DeliveryClaimer.MAX_ROWS;
  }

  <T> T measure(Batch<T> batch) throws StoreException {
    long began = nanoTime.getAsLong();
    try {
      return batch.run();
    } finally {
      int next = nanoTime.getAsLong() - began > TARGET_NANOS ? rows / 2 : rows + rows / 2;
      rows = Math.clamp(next, MIN_ROWS, DeliveryClaimer.MAX_ROWS);
    }
  }
}
