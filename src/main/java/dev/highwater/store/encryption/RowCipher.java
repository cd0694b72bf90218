package dev.highwater.store.encryption;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import dev.highwater.store.codec.HookCodec;
import dev.highwater.store.codec.LargeValue;
import dev.highwater.store.codec.QuarantineCodec;
import dev.highwater.store.codec.SplitValue;
import dev.highwater.store.codec.UnreadableValueException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.ToIntFunction;

/**
 * Encrypts encoded rows: marker(1), length(4), ciphertext, body.
 *
 * <p>A request's body stays in plain text, where it can be compressed. All else is encrypted, since
 * any header or the target may carry a credential. That includes the checksum, which could confirm
 * a guessed password.
 */
public final class RowCipher {
  /** No codec has this version. */
  private static final byte MARKER = (byte) 0xE1;

  private static final int HEADER_BYTES = 1 + Integer.BYTES;
  private static final int CHECKSUM_BYTES = 4;

  private RowCipher() {}

  /** Encrypts a value of {@link HookCodec}, except for the body. */
  public static byte[] encryptHook(EncryptionKey key, byte[] context, byte[] row) {
    return encryptHook(key, context, SplitValue.whole(row)).joined();
  }

  /** The same for a result of {@link HookCodec#encodeSplit}, without copying the body. */
  public static LargeValue encryptHook(EncryptionKey key, byte[] context, SplitValue row) {
    return encryptRequest(key, context, row, HookCodec::bodyOffset);
  }

  /** Encrypts a value of {@link QuarantineCodec}, except for the body. */
  static byte[] encryptQuarantineEntry(EncryptionKey key, byte[] context, byte[] row) {
    return encryptQuarantineEntry(key, context, SplitValue.whole(row)).joined();
  }

  static LargeValue encryptQuarantineEntry(EncryptionKey key, byte[] context, SplitValue row) {
    return encryptRequest(key, context, row, QuarantineCodec::bodyOffset);
  }

  static LargeValue encryptWhole(EncryptionKey key, byte[] context, LargeValue row) {
    return new Frame(key.encrypt(context, row), ByteBuffer.allocate(0));
  }

  static byte[] encryptWhole(EncryptionKey key, byte[] context, byte[] row) {
    return new Frame(SplitValue.whole(key.encrypt(context, row)), ByteBuffer.allocate(0)).joined();
  }

  private static LargeValue encryptRequest(
      EncryptionKey key, byte[] context, SplitValue split, ToIntFunction<byte[]> bodyOffset) {
    byte[] row = split.head();
    if (!split.isWhole()) {
      byte[] secret = new SplitValue(row, split.tail()).joined();
      return new Frame(
          SplitValue.whole(key.encrypt(context, secret)), ByteBuffer.wrap(split.body()));
    }
    int bodyStart;
    try {
      bodyStart = bodyOffset.applyAsInt(row);
    } catch (UnreadableValueException e) {
      // A clean-up also copies damaged rows.
      return SplitValue.whole(encryptWhole(key, context, row));
    }
    int bodyBytes = row.length - CHECKSUM_BYTES - bodyStart;
    if (bodyBytes <= 0) {
      return SplitValue.whole(encryptWhole(key, context, row));
    }
    byte[] secret = Arrays.copyOf(row, bodyStart + CHECKSUM_BYTES);
    System.arraycopy(row, bodyStart + bodyBytes, secret, bodyStart, CHECKSUM_BYTES);
    return new Frame(
        SplitValue.whole(key.encrypt(context, secret)), ByteBuffer.wrap(row, bodyStart, bodyBytes));
  }

  private record Frame(LargeValue ciphertext, ByteBuffer body) implements LargeValue {
    @Override
    public int length() {
      return Math.addExact(HEADER_BYTES + ciphertext.length(), body.remaining());
    }

    @Override
    public ByteBuffer putInto(ByteBuffer buffer) {
      return ciphertext
          .putInto(buffer.put(MARKER).putInt(ciphertext.length()))
          .put(body.duplicate());
    }
  }

  /** The id of the key that encrypted a row. */
  public static long keyIdOf(byte[] encrypted) {
    return ByteBuffer.wrap(encrypted).getLong(HEADER_BYTES);
  }

  /**
   * Returns the row as its codec wrote it; one that is not encrypted is returned as it is.
   *
   * @throws MissingKeyException if its key is unknown
   * @throws UnreadableValueException if the encrypted part is damaged
   */
  public static byte[] decrypt(Keyring keyring, byte[] context, byte[] stored) {
    if (stored.length < HEADER_BYTES || stored[0] != MARKER) {
      return stored;
    }
    int bodyStart = HEADER_BYTES + ciphertextLength(ByteBuffer.wrap(stored));
    byte[] secret = keyring.decrypt(context, Arrays.copyOfRange(stored, HEADER_BYTES, bodyStart));
    int bodyBytes = stored.length - bodyStart;
    if (bodyBytes == 0) {
      return secret;
    }
    int headBytes = Math.max(0, secret.length - CHECKSUM_BYTES);
    return ByteBuffer.allocate(secret.length + bodyBytes)
        .put(secret, 0, headBytes)
        .put(stored, bodyStart, bodyBytes)
        .put(secret, headBytes, secret.length - headBytes)
        .array();
  }

  /**
   * The same, overwriting the stored row unless this throws. Returns the part of it that holds the
   * result.
   */
  public static MemorySegment decryptInPlace(
      Keyring keyring, byte[] context, MemorySegment stored) {
    ByteBuffer buffer = stored.asByteBuffer();
    if (buffer.limit() < HEADER_BYTES || buffer.get(0) != MARKER) {
      return stored;
    }
    int length = ciphertextLength(buffer);
    byte[] secret =
        keyring.decrypt(context, stored.asSlice(HEADER_BYTES, length).toArray(JAVA_BYTE));
    int bodyBytes = buffer.limit() - HEADER_BYTES - length;
    int headBytes = Math.max(0, secret.length - CHECKSUM_BYTES);
    MemorySegment.copy(stored, HEADER_BYTES + length, stored, headBytes, bodyBytes);
    buffer.put(0, secret, 0, headBytes);
    buffer.put(headBytes + bodyBytes, secret, headBytes, secret.length - headBytes);
    return stored.asSlice(0, secret.length + bodyBytes);
  }

  private static int ciphertextLength(ByteBuffer stored) {
    int length = stored.getInt(1);
    if (length < 0 || length > stored.limit() - HEADER_BYTES) {
      throw new UnreadableValueException("an encrypted row ends early");
    }
    return length;
  }
}
