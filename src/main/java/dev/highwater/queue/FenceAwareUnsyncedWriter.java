package dev.highwater.queue;

import dev.highwater.store.Store;
import dev.highwater.store.StoreBatch;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreLease;
import dev.highwater.store.StoreUnavailableException;

/** Applies repeatable writes unless the queue is fenced. A failed write latches the fence. */
final class FenceAwareUnsyncedWriter implements UnsyncedWriter {
  private final Store store;
  private final DurableMarks marks;

  FenceAwareUnsyncedWriter(Store store, DurableMarks marks) {
    this.store = store;
    this.marks = marks;
  }

  @Override
  public void write(StoreBatch batch, long epoch) throws StoreException {
    // Checked under the lease, so that the store cannot be reopened before the write.
    try (StoreLease lease = store.lease()) {
      WatermarkSnapshot now = marks.read();
      if (now.fenced() || (epoch != ANY_EPOCH && epoch != now.epoch())) {
        throw new StoreUnavailableException("the queue is fenced");
      }
      lease.write(batch);
    }
  }
}
