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

  /** A header, the records and a trailer. Each may come to hold the largest direct buffer. */
  private static final int BUFFERS_PER_REQUEST = 3;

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
   * first record takes a whole batch, and one that is larger than a batch leaves nothing.
   */
  long pooledBytes(long recordBytes, int partitions) {
    if (recordBytes > pooledBatchBytes) {
      return 0;
    }
    return records.get() <= partitions
        ? pooledBatchBytes
        : Math.min(2 * recordBytes, pooledBatchBytes);
  }

  /**
   * What the producer's thread keeps outside the heap after a large record, because the JDK copies
   * each buffer that it writes and caches the copy. TLS writes one packet at a time.
   */
  static long directBytes(long recordBytes, boolean tls) {
    return tls || MessageClass.ofSize(recordBytes) == MessageClass.SMALL
        ? 0
        : BUFFERS_PER_REQUEST * recordBytes;
  }

  /** A batch may stay half empty, or hold a partition's only record. */
  private long bytesInBatch(long recordBytes, int partitions) {
    return partitions > FEW_PARTITIONS ? batchBytes : Math.min(2 * recordBytes, batchBytes);
  }
}
