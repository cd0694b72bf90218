package dev.highwater.store;

import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the native memory of readers that have a {@link ReadAccount}. RocksDB decompresses a whole
 * row outside the heap even to return its first bytes, so only a few may do that at once. A permit
 * is held for one call into the engine. Thread-safe.
 */
final class BodyRowAccess {

  private static final int MAX_CONCURRENT = 2;

  private final Semaphore permits = new Semaphore(MAX_CONCURRENT, true);

  static boolean hasBodies(ColumnFamily family) {
    return family == ColumnFamily.HOOKS || family == ColumnFamily.QUARANTINE;
  }

  /** Whether this thread's reads of that family count against the {@link ReadBudget}. */
  static boolean isCharged(ColumnFamily family) {
    return hasBodies(family) && ReadAccount.current() != null;
  }

  <T extends @Nullable Object> T read(ColumnFamily family, ReadBudget.Work<T, StoreException> call)
      throws StoreException {
    // A reader that holds memory is bounded by the budget, and others wait for it to finish.
    ReadAccount account = ReadAccount.current();
    if (!isCharged(family) || (account != null && account.holdsMemory())) {
      return call.run();
    }
    permits.acquireUninterruptibly();
    try {
      return call.run();
    } finally {
      permits.release();
    }
  }
}
