package dev.highwater.sink.kafka;

import dev.highwater.sink.MessageClass;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a sink to about a quarter of its producer's buffer, so that a stuck topic cannot block the
 * sinks that share it. Attempts reserve space, and the producer's thread releases it.
 */
final class ProducerBufferShare {
  private static final int SHARES = 4;
  private static final int BYTES_PER_PERMIT = 1024;

  /** Up to this many partitions, their partly filled batches are not counted. */
  private static final int FEW_PARTITIONS = 8;

  /** However large the batches, this many small records fit. */
  private static final int MIN_RECORDS = 16;

  private final int share;
  private final long batchBytes;
  private final long pooledBatchBytes;
  private final Semaphore free;
  private final AtomicInteger records = new AtomicInteger();

  ProducerBufferShare(long bufferBytes, int batchBytes) {
    this.share = Math.toIntExact(bufferBytes / SHARES / BYTES_PER_PERMIT);
    this.batchBytes = Math.min(batchBytes, bufferBytes / SHARES / MIN_RECORDS);
    this.pooledBatchBytes = batchBytes;
    this.free = new Semaphore(share, true);
  }

  /**
   * Returns what releases the space, however often it is run; null if there is none in time.
   *
   * @param partitions of the record's topic
   */
  @Nullable Runnable reserve(long recordBytes, int partitions, long timeoutNanos)
      throws InterruptedException {
    long inBatch = bytesInBatch(recordBytes, partitions);
    int permits =
        Math.clamp(Math.ceilDiv(Math.max(recordBytes, inBatch), BYTES_PER_PERMIT), 1, share);
    if (!free.tryAcquire(permits, timeoutNanos, TimeUnit.NANOSECONDS)) {
      return null;
    }
    records.incrementAndGet();
    var held = new AtomicBoolean(true);
    return () -> {
      if (held.getAndSet(false)) {
        records.decrementAndGet();
        free.release(permits);
      }
    };
  }

  /**
   * What the producer keeps for reuse after the record that was just reserved. Each partition's
   * first record takes a whole batch, and one that is larger than a batch leaves none. But the JDK
   * writes it through a direct buffer of its size, which the producer's thread keeps.
   */
  long pooledBytes(long recordBytes, int partitions) {
    if (recordBytes > pooledBatchBytes) {
      return MessageClass.ofSize(recordBytes) == MessageClass.SMALL ? 0 : recordBytes;
    }
    return records.get() <= partitions
        ? pooledBatchBytes
        : Math.min(2 * recordBytes, pooledBatchBytes);
  }

  /** A batch may stay half empty, or hold a partition's only record. */
  private long bytesInBatch(long recordBytes, int partitions) {
    return partitions > FEW_PARTITIONS ? batchBytes : Math.min(2 * recordBytes, batchBytes);
  }
}
