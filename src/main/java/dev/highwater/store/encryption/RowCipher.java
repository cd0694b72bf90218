package dev.highwater.store.encryption;

import dev.highwater.store.codec.HookCodec;
import dev.highwater.store.codec.QuarantineCodec;
import dev.highwater.store.codec.SplitValue;
import dev.highwater.store.codec.UnreadableValueException;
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
    return encryptRequest(key, context, row, HookCodec::bodyOffset);
  }

  /** The same for a result of {@link HookCodec#encodeSplit}, without copying a separate body. */
  public static SplitValue encryptHook(EncryptionKey key, byte[] context, SplitValue row) {
    if (row.isWhole()) {
      return SplitValue.whole(encryptHook(key, context, row.head()));
    }
    byte[] secret = new SplitValue(row.head(), row.tail()).joined();
    return new SplitValue(frame(key.encrypt(context, secret), 0).array(), row.body());
  }

  /** Encrypts a value of {@link QuarantineCodec}, except for the body. */
  static byte[] encryptQuarantineEntry(EncryptionKey key, byte[] context, byte[] row) {
    return encryptRequest(key, context, row, QuarantineCodec::bodyOffset);
  }

  static byte[] encryptWhole(EncryptionKey key, byte[] context, byte[] row) {
    return frame(key.encrypt(context, row), 0).array();
  }

  private static byte[] encryptRequest(
      EncryptionKey key, byte[] context, byte[] row, ToIntFunction<byte[]> bodyOffset) {
    int bodyStart;
    try {
      bodyStart = bodyOffset.applyAsInt(row);
    } catch (UnreadableValueException e) {
      // A clean-up also copies damaged rows.
      return encryptWhole(key, context, row);
    }
    int bodyBytes = row.length - CHECKSUM_BYTES - bodyStart;
    if (bodyBytes <= 0) {
      return encryptWhole(key, context, row);
    }
    byte[] secret = Arrays.copyOf(row, bodyStart + CHECKSUM_BYTES);
    System.arraycopy(row, bodyStart + bodyBytes, secret, bodyStart, CHECKSUM_BYTES);
    return frame(key.encrypt(context, secret), bodyBytes).put(row, bodyStart, bodyBytes).array();
  }

  /** The id of the key that encrypted a row. */
  public static long keyIdOf(byte[] encrypted) {
    return ByteBuffer.wrap(encrypted).getLong(HEADER_BYTES);
  }

  private static ByteBuffer frame(byte[] ciphertext, int bodyBytes) {
    return ByteBuffer.allocate(HEADER_BYTES + ciphertext.length + bodyBytes)
        .put(MARKER)
        .putInt(ciphertext.length)
        .put(ciphertext);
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
    int length = ByteBuffer.wrap(stored).getInt(1);
    if (length < 0 || length > stored.length - HEADER_BYTES) {
      throw new UnreadableValueException("an encrypted row ends early");
    }
    int bodyStart = HEADER_BYTES + length;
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
}
