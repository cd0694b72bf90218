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
  public void write(StoreBatch batch) throws StoreException {
    if (marks.read().fenced()) {
      throw new StoreUnavailableException("the queue is fenced");
    }
    try (StoreLease lease = store.lease()) {
      lease.write(batch);
    }
  }
}
