package dev.highwater.store;

import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Short-lived access to the open database. A handle blocks closing and reopening, so hold it for
 * one operation, never across a wait, and never take two on one thread.
 *
 * <p>Other modules name a {@link RowKind}; the methods that take a family are for this one.
 *
 * <p>A failed write or sync is reported to the failure listener before it throws, so the fence is
 * latched whichever thread wrote.
 */
public interface StoreHandle extends AutoCloseable {
  /** A row with a body is charged to the {@link ReadBudget}, as is a cursor's value. */
  byte @Nullable [] get(ColumnFamily family, byte[] key) throws StoreException;

  default byte @Nullable [] get(RowKind kind, byte[] key) throws StoreException {
    return get(kind.familyOf(key), key);
  }

  /**
   * Like {@link #get}, but a large row reaches the decoder outside the heap, so that its body is on
   * the heap only once. The decoder must not keep or change the memory.
   */
  default <T> @Nullable T read(RowKind kind, byte[] key, Function<MemorySegment, T> decoder)
      throws StoreException {
    byte[] value = get(kind, key);
    return value == null ? null : decoder.apply(MemorySegment.ofArray(value));
  }

  /** See {@link StorageEngine#getPrefix}. */
  default @Nullable ValuePrefix getPrefix(ColumnFamily family, byte[] key) throws StoreException {
    byte[] value = get(family, key);
    return value == null ? null : ValuePrefix.of(value);
  }

  /**
   * Like {@link #getPrefix}, but from memory if the row is large and was used recently. It may
   * therefore miss damage on the disk. The caller must not change the bytes.
   */
  default @Nullable ValuePrefix getCachedPrefix(ColumnFamily family, byte[] key)
      throws StoreException {
    return getPrefix(family, key);
  }

  /** The highest key in {@code [lower, upper)} whose prefix is in memory, or null. */
  default byte @Nullable [] lastCachedKey(RowKind kind, byte[] lower, byte[] upper) {
    return null;
  }

  List<byte @Nullable []> multiGet(ColumnFamily family, List<byte[]> keys) throws StoreException;

  default List<byte @Nullable []> multiGet(RowKind kind, List<byte[]> keys) throws StoreException {
    return multiGet(kind.family(), keys);
  }

  /** Applies a batch, making it visible to readers but not yet durable. */
  void write(StoreBatch batch) throws StoreException;

  /**
   * Applies and fsyncs a batch. Blocks all other writers, so use it only at startup and in fence
   * rollback.
   */
  void writeSynced(StoreBatch batch) throws StoreException;

  /** Makes durable everything whose write had returned. */
  void syncWal() throws StoreException;

  /** A cursor over {@code [lower, upper)}; close it before the handle. */
  StorageEngine.Cursor scan(
      ColumnFamily family, byte[] lower, byte[] upper, StorageEngine.Direction direction)
      throws StoreException;

  /** Like {@link #rows}, for a hot loop that has its bounds. */
  default StorageEngine.Cursor scan(
      RowKind kind, byte[] lower, byte[] upper, StorageEngine.Direction direction)
      throws StoreException {
    return scan(kind.family(), lower, upper, direction);
  }

  default RowScan rows(RowKind kind) {
    return new RowScan(this, kind);
  }

  @Override
  void close();
}
