package dev.highwater.store;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.ObjLongConsumer;

/**
 * Finds the header and the numeric markers of a {@link StoreBatch} that arrives in the fragments of
 * a log. It skips all other values, so a batch of any size takes constant memory. Not thread-safe.
 *
 * <pre>
 * batch   sequence number(8, little-endian)  number of changes(4, little-endian)  changes
 * </pre>
 */
public final class StoreBatchScanner {
  /** Holds a fragment of 32 KiB, and the start of a change with a key of any size in use. */
  private static final int BUFFER_BYTES = 256 * 1024;

  private final ByteBuffer unread = ByteBuffer.allocate(BUFFER_BYTES);
  private final ObjLongConsumer<byte[]> markers;
  private long sequence;
  private int changes = -1;
  private long toSkip;
  private boolean isDecodable = true;

  /** Passes on the key and value of each put of eight bytes in the default column family. */
  public StoreBatchScanner(ObjLongConsumer<byte[]> markers) {
    this.markers = markers;
  }

  /** Begins the next batch. */
  public void reset() {
    unread.clear();
    changes = -1;
    toSkip = 0;
    isDecodable = true;
  }

  public long sequence() {
    return sequence;
  }

  /** Negative if the batch has no whole header. */
  public int changes() {
    return changes;
  }

  public void add(byte[] block, int from, int length) {
    int skipped = (int) Math.min(toSkip, length);
    toSkip -= skipped;
    isDecodable &= length - skipped <= unread.remaining();
    if (!isDecodable) {
      return;
    }
    unread.put(block, from + skipped, length - skipped).flip();
    if (changes < 0 && unread.remaining() >= StoreBatch.HEADER) {
      sequence = unread.order(ByteOrder.LITTLE_ENDIAN).getLong();
      changes = unread.getInt();
      unread.order(ByteOrder.BIG_ENDIAN);
    }
    try {
      while (changes >= 0 && isDecodable && unread.hasRemaining()) {
        unread.mark();
        readChange();
      }
    } catch (BufferUnderflowException continuesInNextFragment) {
      unread.reset();
    }
    unread.compact();
  }

  private void readChange() {
    byte tag = unread.get();
    switch (tag) {
      case StoreBatch.PUT -> readDefaultPut();
      case StoreBatch.DELETE -> skip(length());
      case StoreBatch.FAMILY_DELETE -> {
        var _ = length();
        skip(length());
      }
      case StoreBatch.DELETE_RANGE, StoreBatch.FAMILY_PUT, StoreBatch.FAMILY_DELETE_RANGE -> {
        var _ = tag == StoreBatch.DELETE_RANGE ? 0 : length();
        var _ = key();
        skip(length());
      }
      // An internal batch of RocksDB, which carries no marker.
      default -> isDecodable = false;
    }
  }

  private void readDefaultPut() {
    byte[] key = key();
    long length = length();
    if (length == Long.BYTES) {
      markers.accept(key, unread.getLong());
    } else {
      skip(length);
    }
  }

  private byte[] key() {
    long length = length();
    if (length > unread.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] key = new byte[(int) length];
    unread.get(key);
    return key;
  }

  private void skip(long bytes) {
    int here = (int) Math.min(bytes, unread.remaining());
    unread.position(unread.position() + here);
    toSkip = bytes - here;
  }

  private long length() {
    long value = 0;
    for (int shift = 0; shift < 35; shift += 7) {
      byte next = unread.get();
      value |= (next & 0x7FL) << shift;
      if (next >= 0) {
        return value;
      }
    }
    isDecodable = false;
    return 0;
  }
}
