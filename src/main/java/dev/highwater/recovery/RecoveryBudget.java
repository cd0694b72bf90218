package dev.highwater.recovery;

import dev.highwater.config.HeapShares;
import dev.highwater.config.HeapShares.Use;
import java.net.URI;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

/** The heap and the connections that the recovery of all sources shares. Thread-safe. */
final class RecoveryBudget {
  static final int MAX_PENDING = 5_000;
  private static final int MIN_PENDING = 50;

  /** For a pending delivery and its part of the settled ones. */
  private static final int BYTES_PER_PENDING = 400;

  private static final int CALLS_PER_HOST = 16;

  /** Hosts are spread over these, so that one that hangs rarely holds up another. */
  private final List<Semaphore> calls =
      Stream.generate(() -> new Semaphore(CALLS_PER_HOST, true)).limit(8).toList();

  private final long bytes;
  private volatile int sources = 1;

  RecoveryBudget(long heapBytes) {
    this.bytes = new HeapShares(heapBytes).of(Use.RECOVERY);
  }

  void shareAmong(int count) {
    sources = Math.max(1, count);
  }

  /** How many missed deliveries one source may work on at a time. */
  int maxPending() {
    return Math.clamp(bytes / BYTES_PER_PENDING / sources, MIN_PENDING, MAX_PENDING);
  }

  Semaphore callsTo(URI url) {
    return calls.get(Math.floorMod(url.getRawAuthority().hashCode(), calls.size()));
  }
}
