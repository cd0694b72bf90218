package dev.highwater.store;

/** Sees every batch that one open engine applies, as it is stored: after encryption. */
@FunctionalInterface
public interface WriteTap {
  /**
   * Called on the writing thread, in the order of the writes. No other write runs meanwhile, so it
   * must not block. It must not throw or keep the batch.
   *
   * @param sequence RocksDB's sequence number of the batch's first change
   */
  void applied(StoreBatch batch, long sequence);
}
