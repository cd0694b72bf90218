package dev.highwater.store.codec;

import java.nio.ByteBuffer;

/** A value that writes itself into a buffer, so that it need not be in one array on the heap. */
public interface LargeValue {
  int length();

  /** Writes {@link #length} bytes at the buffer's position, and returns the buffer. */
  ByteBuffer putInto(ByteBuffer buffer);

  /** The value in one array. */
  default byte[] joined() {
    return putInto(ByteBuffer.allocate(length())).array();
  }
}
