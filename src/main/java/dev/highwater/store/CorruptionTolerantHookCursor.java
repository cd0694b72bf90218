package dev.highwater.store;

import dev.highwater.hook.HookHead;
import dev.highwater.store.StorageEngine.Direction;
import dev.highwater.store.codec.HookKeyCodec;
import dev.highwater.store.codec.UnreadableValueException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Scans hooks, also past those whose record in a blob file is corrupt, where RocksDB's iterator
 * stops. Such a hook has a value that fails its checksum, so callers treat it like any other
 * damaged hook. A corrupt table still fails the scan, as nobody knows which hooks it held. For one
 * thread; closed before its handle.
 */
public final class CorruptionTolerantHookCursor implements StorageEngine.Cursor {
  /** The shortest value that has a checksum; it does not match. */
  private static final byte[] CORRUPT = new byte[5];

  private final StoreHandle handle;
  private final Direction direction;

  // The seqs that are left to scan.
  private long from;
  private long below;

  private long seq;

  /** Null before the first hook and on a corrupt one. */
  private StorageEngine.@Nullable Cursor rows;

  /** A cursor over the seqs {@code [from, below)}. */
  public CorruptionTolerantHookCursor(
      StoreHandle handle, long from, long below, Direction direction) {
    this.handle = handle;
    this.from = from;
    this.below = below;
    this.direction = direction;
  }

  @Override
  public boolean next() throws StoreException {
    if (from >= below) {
      return false;
    }
    try {
      if (rows == null) {
        rows = scan(from, below);
      }
      if (!rows.next()) {
        return false;
      }
      seq = HookKeyCodec.seqOfHook(rows.key());
    } catch (StoreException e) {
      rethrowUnlessCorruptBlob(e);
      close();
      seq = locateCorrupt();
      if (!isCorrupt(HookReader.prefix(handle, seq))) {
        // It was erased meanwhile, or the error did not repeat.
        throw e;
      }
    }
    if (direction == Direction.FORWARD) {
      from = seq + 1;
    } else {
      below = seq;
    }
    return true;
  }

  private static boolean isCorrupt(@Nullable ValuePrefix value) {
    return value != null && Arrays.equals(value.bytes(), CORRUPT);
  }

  /** The error does not name the key, and seqs have gaps of any size, so this bisects. */
  private long locateCorrupt() throws StoreException {
    long low = from;
    long high = below;
    while (high - low > 1) {
      long middle = low + (high - low) / 2;
      boolean inLowerHalf =
          direction == Direction.FORWARD ? hasHook(low, middle) : !hasHook(middle, high);
      if (inLowerHalf) {
        high = middle;
      } else {
        low = middle;
      }
    }
    return low;
  }

  private boolean hasHook(long low, long high) throws StoreException {
    try (var probe = scan(low, high)) {
      return probe.next();
    } catch (StoreException e) {
      rethrowUnlessCorruptBlob(e);
      return true;
    }
  }

  private StorageEngine.Cursor scan(long low, long high) throws StoreException {
    return handle.scan(
        ColumnFamily.HOOKS, HookKeyCodec.hook(low), HookKeyCodec.hook(high), direction);
  }

  static void rethrowUnlessCorruptBlob(StoreException e) throws StoreException {
    if (!StoreFailureKind.isCorruptBlob(e)) {
      throw e;
    }
  }

  static byte[] corruptValue() {
    return CORRUPT.clone();
  }

  /**
   * The current hook without a large body. Call it once, instead of {@link #value}.
   *
   * @return null if the hook is corrupt or was just deleted
   */
  public @Nullable HookHead head() throws StoreException {
    try {
      return HookReader.head(handle, seq, skipValue());
    } catch (UnreadableValueException e) {
      return null;
    }
  }

  /** Frees a large value, which the iterator would hold in native memory, and returns its start. */
  public ValuePrefix skipValue() {
    ValuePrefix prefix = rows == null ? ValuePrefix.of(corruptValue()) : rows.valuePrefix();
    if (!prefix.isWhole()) {
      close();
    }
    return prefix;
  }

  @Override
  public byte[] key() {
    return HookKeyCodec.hook(seq);
  }

  @Override
  public byte[] value() {
    return rows == null ? CORRUPT.clone() : rows.value();
  }

  @Override
  public void close() {
    if (rows != null) {
      rows.close();
      rows = null;
    }
  }
}
