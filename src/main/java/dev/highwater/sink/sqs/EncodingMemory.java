package dev.highwater.sink.sqs;

import dev.highwater.config.HeapShares;
import dev.highwater.config.HeapShares.Use;
import dev.highwater.sink.BodyMemoryBudget;
import dev.highwater.sink.DeliveryOutcome;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Bounds the copies that SQS sinks make of large bodies: as text, as a JSON request, and for the
 * SDK's signature and digest. Thread-safe.
 */
final class EncodingMemory {
  private static final int COPIES = 8;
  private static final int PARTS = 4;
  private static final int UNCOUNTED_BYTES = 64 << 10;

  /** What Amazon's own queues take. */
  private static final long ALWAYS_ALLOWED_BYTES = 1 << 20;

  private final long maxBodyBytes;
  private final BodyMemoryBudget budget;

  /**
   * The budget counts no more than a sink's share, so larger bodies take parts of the room for the
   * largest one. One at a time would make a slow queue's timeouts add up.
   */
  private final Semaphore overShare = new Semaphore(PARTS, true);

  EncodingMemory(long heap) {
    this.maxBodyBytes = Math.max(ALWAYS_ALLOWED_BYTES, heap / 4 / COPIES);
    this.budget = new BodyMemoryBudget(new HeapShares(heap).of(Use.SQS_COPIES));
  }

  /** A sink's share, and its place in the queue for larger bodies, which keeps that fair. */
  record Share(BodyMemoryBudget.Share bytes, Semaphore place) {}

  Share join(String tenant) {
    return new Share(budget.join(tenant), new Semaphore(1, true));
  }

  DeliveryOutcome holding(Share share, long bodyBytes, BodyMemoryBudget.Sending sending)
      throws InterruptedException {
    if (bodyBytes <= UNCOUNTED_BYTES) {
      return sending.run();
    }
    if (bodyBytes > maxBodyBytes) {
      return DeliveryOutcome.Permanent.tooLarge(
          "the body of " + bodyBytes + " bytes needs a heap (-Xmx) of 32 times its size for SQS");
    }
    long bytes = COPIES * bodyBytes;
    if (bytes <= budget.bytesPerSink()) {
      return share.bytes().holding(bytes, sending);
    }
    // Together, the parts are half of that room.
    int parts = (int) Math.min(PARTS, Math.ceilDiv(2 * PARTS * bodyBytes, maxBodyBytes));
    awaitTurn(share, parts);
    try {
      return sending.run();
    } finally {
      overShare.release(parts);
    }
  }

  private void awaitTurn(Share share, int parts) throws InterruptedException {
    AtomicInteger crowdedOut = BodyMemoryBudget.CROWDED_OUT.orElse(new AtomicInteger());
    share.place().acquire();
    crowdedOut.incrementAndGet();
    try {
      overShare.acquire(parts);
    } finally {
      crowdedOut.decrementAndGet();
      share.place().release();
    }
  }
}
