package dev.highwater.store;

import dev.highwater.store.codec.LargeValue;
import dev.highwater.store.codec.SplitValue;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Changes that are applied atomically. Encoded in RocksDB's write batch format, so a whole group
 * takes one native call. Not thread-safe.
 *
 * <p>Layout: sequence(8, zero), count(4, little-endian), then per change a tag, the family unless
 * it is the default, and the length-prefixed key and value.
 *
 * <p>A large value is not copied into that buffer, so the caller must not change it afterwards.
 */
public final class StoreBatch {
  public static final int HEADER = 12;
  static final byte DELETE = 0x0;
  static final byte PUT = 0x1;
  static final byte FAMILY_DELETE = 0x4;
  static final byte FAMILY_PUT = 0x5;
  static final byte FAMILY_DELETE_RANGE = 0xE;
  static final byte DELETE_RANGE = 0xF;

  /** Set on the tag of a put whose value is in {@link #largeValues}. Never stored. */
  static final byte LARGE = 0x40;

  /** A change's tag, family and two lengths. */
  private static final int MAX_FRAMING_BYTES = 16;

  private final List<LargeValue> largeValues = new ArrayList<>();

  /** For each large value, where its tag is in {@link #bytes} and where it belongs. */
  private final List<int[]> largeOffsets = new ArrayList<>();

  private Purpose purpose = Purpose.HOUSEKEEPING;
  private int largeBytes;
  private byte[] bytes;
  private int size = HEADER;
  private int count;
  private @Nullable BodyRowKey firstBodyRow;
  private @Nullable BodyRowKey lastBodyRow;

  /** Why a batch is written, which decides how soon a backup must have it. */
  public enum Purpose {
    /** A sender or an operator is told that it is stored. */
    AWAITED,
    /** It is safe to lose. */
    HOUSEKEEPING,
    /** Housekeeping whose rows with bodies are written again unchanged. */
    COPIES
  }

  public StoreBatch() {
    this(4096);
  }

  public StoreBatch(int expectedBytes) {
    bytes = new byte[Math.max(HEADER, expectedBytes)];
  }

  public void put(RowKind kind, byte[] key, byte[] value) {
    put(kind.familyOf(key), key, value);
  }

  public void put(ColumnFamily family, byte[] key, byte[] value) {
    if (SplitValue.isLarge(value.length)) {
      put(family, key, SplitValue.whole(value));
    } else {
      putCopy(family, key, value);
    }
  }

  public void put(RowKind kind, byte[] key, LargeValue value) {
    put(kind.familyOf(key), key, value);
  }

  public void put(ColumnFamily family, byte[] key, LargeValue value) {
    if (!SplitValue.isLarge(value.length())) {
      putCopy(family, key, value.joined());
      return;
    }
    int tagOffset = size;
    tag(family, (byte) (PUT | LARGE), (byte) (FAMILY_PUT | LARGE), key.length);
    key(family, key);
    varint(value.length());
    largeOffsets.add(new int[] {tagOffset, size});
    largeValues.add(value);
    largeBytes = Math.addExact(largeBytes, value.length());
  }

  private void putCopy(ColumnFamily family, byte[] key, byte[] value) {
    tag(family, PUT, FAMILY_PUT, key.length + value.length);
    key(family, key);
    slice(value);
  }

  /** Whether {@link #encoded} would copy large values. */
  public boolean hasLargeValues() {
    return !largeValues.isEmpty();
  }

  public void delete(RowKind kind, byte[] key) {
    delete(kind.familyOf(key), key);
  }

  public void delete(ColumnFamily family, byte[] key) {
    tag(family, DELETE, FAMILY_DELETE, key.length);
    key(family, key);
  }

  /** Deletes the keys in {@code [from, to)}. */
  public void deleteRange(RowKind kind, byte[] from, byte[] to) {
    deleteRange(kind.familyOf(from), from, to);
  }

  public void deleteRange(ColumnFamily family, byte[] from, byte[] to) {
    tag(family, DELETE_RANGE, FAMILY_DELETE_RANGE, from.length + to.length);
    key(family, from);
    key(family, to);
  }

  /** Reserves capacity up front; growing in steps would hold large values in memory three times. */
  public void reserve(long moreBytes) {
    ensureCapacity((int) Math.min(moreBytes, Integer.MAX_VALUE - 8 - size));
  }

  /** The lowest of the rows with bodies that the batch changes, or null if there is none. */
  @Nullable BodyRowKey firstBodyRow() {
    return firstBodyRow;
  }

  @Nullable BodyRowKey lastBodyRow() {
    return lastBodyRow;
  }

  public Purpose purpose() {
    return purpose;
  }

  public void setPurpose(Purpose purpose) {
    this.purpose = purpose;
  }

  /** The number of changes. */
  public int count() {
    return count;
  }

  /** The encoded size in bytes. */
  public int size() {
    return size + largeBytes;
  }

  /** The encoded size without the large values. */
  public int bufferedSize() {
    return size;
  }

  public boolean isEmpty() {
    return count == 0;
  }

  /** Removes all changes, and frees the buffer if it is larger than the given size. */
  public void clear(int maxRetainedBytes) {
    if (bytes.length > maxRetainedBytes) {
      bytes = new byte[HEADER];
    }
    clear();
  }

  /** Removes all changes and keeps the buffer. */
  public void clear() {
    size = HEADER;
    count = 0;
    largeValues.clear();
    largeOffsets.clear();
    purpose = Purpose.HOUSEKEEPING;
    largeBytes = 0;
    firstBodyRow = null;
    lastBodyRow = null;
  }

  /** Calls the visitor with each change, in order. */
  public void forEach(Visitor visitor) {
    var reader = new StoreBatchDecoder(bytes, HEADER, size, largeValues);
    reader.forEach(visitor);
  }

  /** Calls the visitor with each row of those kinds that the batch puts, in order. */
  public void forEachPut(PutVisitor visitor, RowKind... kinds) {
    forEach(
        new Visitor() {
          @Override
          public void put(ColumnFamily family, byte[] key, byte[] value) {
            for (RowKind kind : kinds) {
              if (kind.matches(family, key)) {
                visitor.put(kind, key, value);
              }
            }
          }

          @Override
          public void putLarge(ColumnFamily family, byte[] key, LargeValue value) {
            if (Arrays.stream(kinds).anyMatch(kind -> kind.matches(family, key))) {
              put(family, key, value.joined());
            }
          }
        });
  }

  /** Receives the rows that a batch puts. */
  public interface PutVisitor {
    void put(RowKind kind, byte[] key, byte[] value);
  }

  /** Receives the changes of a batch. */
  public interface Visitor {
    void put(ColumnFamily family, byte[] key, byte[] value);

    /** Override this to avoid a copy of the value. */
    default void putLarge(ColumnFamily family, byte[] key, LargeValue value) {
      put(family, key, value.joined());
    }

    default void delete(ColumnFamily family, byte[] key) {}

    default void deleteRange(ColumnFamily family, byte[] from, byte[] to) {}
  }

  public byte[] encoded() {
    var buffer = ByteBuffer.allocate(size());
    encodeInto(buffer, 0);
    return buffer.array();
  }

  /** Writes {@link #size} bytes at the buffer's position, with that sequence number. */
  public void encodeInto(ByteBuffer buffer, long sequence) {
    buffer.putLong(Long.reverseBytes(sequence)).putInt(Integer.reverseBytes(count));
    int from = HEADER;
    for (int i = 0; i < largeValues.size(); i++) {
      int tag = largeOffsets.get(i)[0];
      int value = largeOffsets.get(i)[1];
      buffer.put(bytes, from, tag - from).put((byte) (bytes[tag] & ~LARGE));
      largeValues.get(i).putInto(buffer.put(bytes, tag + 1, value - tag - 1));
      from = value;
    }
    buffer.put(bytes, from, size - from);
  }

  /** The changes that alter what the store holds; see {@link Purpose#COPIES}. */
  public StoreBatch withoutCopies() {
    if (purpose != Purpose.COPIES) {
      return this;
    }
    var copy = new StoreBatch();
    forEach(
        new Visitor() {
          @Override
          public void put(ColumnFamily family, byte[] key, byte[] value) {
            putLarge(family, key, SplitValue.whole(value));
          }

          @Override
          public void putLarge(ColumnFamily family, byte[] key, LargeValue value) {
            if (!BodyRowAccess.hasBodies(family)) {
              copy.put(family, key, value);
            }
          }

          @Override
          public void delete(ColumnFamily family, byte[] key) {
            copy.delete(family, key);
          }

          @Override
          public void deleteRange(ColumnFamily family, byte[] from, byte[] to) {
            copy.deleteRange(family, from, to);
          }
        });
    return copy;
  }

  private void tag(ColumnFamily family, byte plain, byte withFamily, int payload) {
    ensureCapacity(Math.addExact(payload, MAX_FRAMING_BYTES));
    if (family == ColumnFamily.DEFAULT) {
      bytes[size++] = plain;
    } else {
      bytes[size++] = withFamily;
      varint(family.id());
    }
    count++;
  }

  private void key(ColumnFamily family, byte[] key) {
    slice(key);
    if (BodyRowAccess.hasBodies(family)) {
      var row = new BodyRowKey(family, key);
      if (firstBodyRow == null || row.compareTo(firstBodyRow) < 0) {
        firstBodyRow = row;
      }
      if (lastBodyRow == null || row.compareTo(lastBodyRow) > 0) {
        lastBodyRow = row;
      }
    }
  }

  private void slice(byte[] data) {
    varint(data.length);
    System.arraycopy(data, 0, bytes, size, data.length);
    size += data.length;
  }

  private void varint(int value) {
    int rest = value;
    while ((rest & ~0x7F) != 0) {
      bytes[size++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    bytes[size++] = (byte) rest;
  }

  private void ensureCapacity(int more) {
    int needed = Math.addExact(size, more);
    if (needed > bytes.length) {
      bytes =
          Arrays.copyOf(
              bytes, Math.max(needed, (int) Math.min(Integer.MAX_VALUE - 8, 2L * bytes.length)));
    }
  }
}
