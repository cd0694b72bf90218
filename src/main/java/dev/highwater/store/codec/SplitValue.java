package dev.highwater.store.codec;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * A row's value in three pieces, so that a large body reaches the store without a copy on the heap.
 * The pieces must not be changed.
 */
public record SplitValue(byte[] head, byte[] body, byte[] tail) implements LargeValue {
  private static final byte[] EMPTY = new byte[0];
  private static final int LARGE_BYTES = 1 << 20;

  public SplitValue(byte[] head, byte[] body) {
    this(head, body, EMPTY);
  }

  public static SplitValue whole(byte[] value) {
    return new SplitValue(value, EMPTY, EMPTY);
  }

  /** Whether a value of that size is passed by reference instead of being copied. */
  public static boolean isLarge(long bytes) {
    return bytes >= LARGE_BYTES;
  }

  /** Whether the head is all of it. */
  public boolean isWhole() {
    return body.length == 0 && tail.length == 0;
  }

  @Override
  public int length() {
    return Math.addExact(head.length + tail.length, body.length);
  }

  /** The value in one array, which is a copy unless it {@link #isWhole}. */
  @Override
  public byte[] joined() {
    return isWhole() ? head : LargeValue.super.joined();
  }

  /** A copy of the first bytes, with zeros beyond the value's end. */
  public byte[] start(int bytes) {
    var start = ByteBuffer.allocate(bytes);
    for (byte[] piece : List.of(head, body, tail)) {
      start.put(piece, 0, Math.min(piece.length, start.remaining()));
    }
    return start.array();
  }

  @Override
  public ByteBuffer putInto(ByteBuffer buffer) {
    return buffer.put(head).put(body).put(tail);
  }
}
