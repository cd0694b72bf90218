package dev.highwater.store;

import dev.highwater.config.HeapShares;
import dev.highwater.config.HeapShares.Use;
import dev.highwater.store.codec.LargeValue;
import dev.highwater.store.codec.SplitValue;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The first bytes of recently used large rows of one open engine. RocksDB decompresses a whole row
 * to return any of it, so without them every look at a hook's metadata would load its body. They
 * are not stored in rows of their own, because an older release would not erase those.
 *
 * <p>Thread-safe. No lock is held during a call into the engine.
 */
final class PrefixCache {
  /** At most 16 MiB. */
  static final int CAPACITY =
      Math.clamp(HeapShares.PROCESS.of(Use.PREFIX_CACHE) / ValuePrefix.MAX_BYTES, 1, 256);

  /** Guarded by this. */
  private final NavigableMap<BodyRowKey, Entry> entries = new TreeMap<>();

  /**
   * The rows that are being read, each with its first reader. A write removes the claim, so that
   * what was read before a deletion is not kept after it. Guarded by this.
   */
  private final NavigableMap<BodyRowKey, Thread> claims = new TreeMap<>();

  private long uses;
  private volatile long writes;

  private record Entry(ValuePrefix prefix, long lastUse) {}

  synchronized @Nullable ValuePrefix get(BodyRowKey row) {
    Entry entry = entries.get(row);
    if (entry == null) {
      return null;
    }
    keep(row, entry.prefix());
    return entry.prefix();
  }

  /** The highest key in {@code [lower, upper)} that is kept, or null. */
  synchronized byte @Nullable [] last(ColumnFamily family, byte[] lower, byte[] upper) {
    BodyRowKey row = entries.lowerKey(new BodyRowKey(family, upper));
    return row == null || row.compareTo(new BodyRowKey(family, lower)) < 0 ? null : row.key();
  }

  /** Call when a row cannot be read, so that the damage shows in its metadata too. */
  synchronized void drop(BodyRowKey row) {
    entries.remove(row);
  }

  /** Reads from the engine, whether the row is kept or not. */
  @Nullable ValuePrefix load(StorageEngine engine, BodyRowKey row) throws StoreException {
    synchronized (this) {
      claims.putIfAbsent(row, Thread.currentThread());
    }
    ValuePrefix prefix = null;
    try {
      prefix = engine.getPrefix(row.family(), row.key());
      return prefix;
    } finally {
      loaded(row, prefix);
    }
  }

  private synchronized void loaded(BodyRowKey row, @Nullable ValuePrefix prefix) {
    boolean current = claims.remove(row, Thread.currentThread());
    if (prefix == null) {
      drop(row);
    } else if (current && SplitValue.isLarge(prefix.length())) {
      keep(row, prefix);
    }
  }

  /** Applies a batch to the engine, and then to the entries. */
  void write(StorageEngine engine, StoreBatch batch, boolean sync) throws StoreException {
    long writesBefore = writes;
    boolean succeeded = false;
    try {
      engine.write(batch, sync);
      succeeded = true;
    } finally {
      BodyRowKey first = batch.firstBodyRow();
      BodyRowKey last = batch.lastBodyRow();
      if (first != null && last != null) {
        synchronized (this) {
          // Most batches only add small hooks, and are not decoded again.
          if (batch.hasLargeValues()
              || !entries.subMap(first, true, last, true).isEmpty()
              || !claims.subMap(first, true, last, true).isEmpty()) {
            // Of two writes that overlap, nobody knows which the engine applied last.
            batch.forEach(new Updater(succeeded && writes == writesBefore));
          }
          writes = writes + 1;
        }
      }
    }
  }

  private void keep(BodyRowKey row, ValuePrefix prefix) {
    entries.put(row, new Entry(prefix, ++uses));
    if (entries.size() > CAPACITY) {
      Comparator<Entry> byUse = Comparator.comparingLong(Entry::lastUse);
      entries.remove(
          Collections.min(entries.entrySet(), Map.Entry.comparingByValue(byUse)).getKey());
    }
  }

  private final class Updater implements StoreBatch.Visitor {
    private final boolean keepsLargeRows;

    Updater(boolean keepsLargeRows) {
      this.keepsLargeRows = keepsLargeRows;
    }

    @Override
    public void putLarge(ColumnFamily family, byte[] key, LargeValue value) {
      delete(family, key);
      if (keepsLargeRows && BodyRowAccess.hasBodies(family) && value instanceof SplitValue row) {
        keep(
            new BodyRowKey(family, key),
            new ValuePrefix(row.start(ValuePrefix.MAX_BYTES), row.length()));
      }
    }

    @Override
    public void put(ColumnFamily family, byte[] key, byte[] value) {
      delete(family, key);
    }

    @Override
    public void delete(ColumnFamily family, byte[] key) {
      var row = new BodyRowKey(family, key);
      entries.remove(row);
      claims.remove(row);
    }

    @Override
    public void deleteRange(ColumnFamily family, byte[] from, byte[] to) {
      var first = new BodyRowKey(family, from);
      var end = new BodyRowKey(family, to);
      if (first.compareTo(end) < 0) {
        entries.subMap(first, end).clear();
        claims.subMap(first, end).clear();
      }
    }
  }
}
