package dev.highwater.store.codec;

import dev.highwater.store.RowKind;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.CRC32C;

/** Builds the bytes of one key or value. Used by one thread. */
final class ByteWriter {
  private byte[] bytes;
  private int size;

  ByteWriter(int expected) {
    bytes = new byte[expected];
  }

  /** Begins a key with the prefix of its kind, which {@code expected} includes. */
  static ByteWriter key(RowKind kind, int expected) {
    var writer = new ByteWriter(expected);
    String prefix = kind.prefix();
    for (int i = 0; i < prefix.length(); i++) {
      writer.u8(prefix.charAt(i));
    }
    return writer;
  }

  private void ensureCapacity(int more) {
    if (bytes.length - size < more) {
      bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, Math.addExact(size, more)));
    }
  }

  ByteWriter u8(int value) {
    ensureCapacity(1);
    bytes[size++] = (byte) value;
    return this;
  }

  /** 0 to 65535. */
  ByteWriter u16(int value) {
    if (value >>> 16 != 0) {
      throw new IllegalArgumentException(value + " is out of range: at most 65535");
    }
    ensureCapacity(2);
    bytes[size++] = (byte) (value >>> 8);
    bytes[size++] = (byte) value;
    return this;
  }

  ByteWriter i32(int value) {
    ensureCapacity(4);
    for (int shift = 24; shift >= 0; shift -= 8) {
      bytes[size++] = (byte) (value >>> shift);
    }
    return this;
  }

  ByteWriter i64(long value) {
    ensureCapacity(8);
    for (int shift = 56; shift >= 0; shift -= 8) {
      bytes[size++] = (byte) (value >>> shift);
    }
    return this;
  }

  ByteWriter raw(byte[] value) {
    ensureCapacity(value.length);
    System.arraycopy(value, 0, bytes, size, value.length);
    size += value.length;
    return this;
  }

  /**
   * Writes the last field before the checksum. The buffer then has its final size, so a large value
   * is copied only once.
   */
  ByteWriter last(byte[] value) {
    int total = Math.addExact(size + Integer.BYTES, value.length);
    if (total != bytes.length) {
      bytes = Arrays.copyOf(bytes, total);
    }
    return raw(value);
  }

  /** Writes a length byte and up to 255 bytes. */
  ByteWriter shortBytes(byte[] value) {
    if (value.length > 0xFF) {
      throw new IllegalArgumentException(
          value.length + " bytes do not fit in a field of at most 255");
    }
    return u8(value.length).raw(value);
  }

  /** Writes a length byte and up to 255 bytes of UTF-8. */
  ByteWriter shortText(String value) {
    return shortBytes(value.getBytes(StandardCharsets.UTF_8));
  }

  /** Writes a 4-byte length and UTF-8 text. */
  ByteWriter text(String value) {
    byte[] utf8 = value.getBytes(StandardCharsets.UTF_8);
    return i32(utf8.length).raw(utf8);
  }

  byte[] toBytes() {
    return size == bytes.length ? bytes : Arrays.copyOf(bytes, size);
  }

  /** Like {@link #toBytesWithChecksum}, with a large piece and a small one after the bytes. */
  SplitValue toSplitWithChecksum(byte[] large, byte[] after) {
    byte[] head = toBytes();
    var crc = new CRC32C();
    crc.update(head);
    crc.update(large);
    crc.update(after);
    var tail = new ByteWriter(after.length + Integer.BYTES).raw(after).i32((int) crc.getValue());
    return new SplitValue(head, large, tail.toBytes());
  }

  /** The bytes followed by their CRC-32C. */
  byte[] toBytesWithChecksum() {
    var crc = new CRC32C();
    crc.update(bytes, 0, size);
    return i32((int) crc.getValue()).toBytes();
  }
}
