package dev.highwater.store.rocks;

import dev.highwater.store.ColumnFamily;
import dev.highwater.store.StoreBatch;
import dev.highwater.store.codec.LargeValue;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Hands changes to RocksDB one by one. That takes a native call for each, but no copy of a large
 * value on the heap. Used by one thread.
 */
final class RocksBatchFiller implements StoreBatch.Visitor {
  private final WriteBatch rows;
  private final Function<ColumnFamily, ColumnFamilyHandle> handles;
  private @Nullable RocksDBException failure;

  private interface Change {
    void add() throws RocksDBException;
  }

  RocksBatchFiller(WriteBatch rows, Function<ColumnFamily, ColumnFamilyHandle> handles) {
    this.rows = rows;
    this.handles = handles;
  }

  void addAll(StoreBatch batch) throws RocksDBException {
    batch.forEach(this);
    if (failure != null) {
      throw failure;
    }
  }

  @Override
  public void put(ColumnFamily family, byte[] key, byte[] value) {
    add(() -> rows.put(handles.apply(family), key, value));
  }

  @Override
  public void putLarge(ColumnFamily family, byte[] key, LargeValue value) {
    // RocksDB takes a value in one piece. It copies it, so the memory is freed right away.
    try (var arena = Arena.ofConfined()) {
      ByteBuffer nativeKey = arena.allocate(key.length).asByteBuffer().put(key).flip();
      ByteBuffer nativeValue = value.putInto(arena.allocate(value.length()).asByteBuffer()).flip();
      add(() -> rows.put(handles.apply(family), nativeKey, nativeValue));
    }
  }

  @Override
  public void delete(ColumnFamily family, byte[] key) {
    add(() -> rows.delete(handles.apply(family), key));
  }

  @Override
  public void deleteRange(ColumnFamily family, byte[] from, byte[] to) {
    add(() -> rows.deleteRange(handles.apply(family), from, to));
  }

  private void add(Change change) {
    try {
      change.add();
    } catch (RocksDBException e) {
      failure = e;
    }
  }
}
