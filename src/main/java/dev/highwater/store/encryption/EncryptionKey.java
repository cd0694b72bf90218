package dev.highwater.store.encryption;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.highwater.store.codec.LargeValue;
import dev.highwater.store.codec.UnreadableValueException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * One key for AES-256-GCM. Thread-safe.
 *
 * <p>A ciphertext is key id(8), salt(12), nonce(12), data, tag(16). GCM allows one key 2^32 random
 * nonces, which 10,000 hooks a second use up in five days. The AES key is therefore the HMAC-SHA256
 * of a random salt, which is replaced long before that.
 */
public final class EncryptionKey {
  public static final int BYTES = 32;

  private static final int ID_BYTES = 8;
  private static final int SALT_BYTES = 12;
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BYTES = 16;
  private static final int HEADER_BYTES = ID_BYTES + SALT_BYTES + NONCE_BYTES;
  private static final String HMAC = "HmacSHA256";

  /** Longer than a salt, so that the public id is never part of a value's key. */
  private static final byte[] ID_LABEL = "highwater encryption key id".getBytes(US_ASCII);

  static final int MAX_VALUES_PER_SALT = 4_096;
  private static final int MAX_IDLE_CIPHERS = 4;

  // Deriving and expanding a key costs several times more than encrypting a hook's headers.
  private final Queue<SaltedCipher> idleEncryptors = new ArrayBlockingQueue<>(MAX_IDLE_CIPHERS);
  private final Queue<SaltedCipher> idleDecryptors = new ArrayBlockingQueue<>(MAX_IDLE_CIPHERS);

  private final SecureRandom random = new SecureRandom();
  private final SecretKeySpec secret;
  private final long id;

  public EncryptionKey(byte[] bytes) {
    if (bytes.length != BYTES) {
      throw new IllegalArgumentException("a key has " + BYTES + " bytes, not " + bytes.length);
    }
    secret = new SecretKeySpec(bytes, HMAC);
    id = ByteBuffer.wrap(derive(ID_LABEL)).getLong();
  }

  /** A fingerprint that reveals nothing about the key. */
  public long id() {
    return id;
  }

  /**
   * The id of the key that encrypted a value.
   *
   * @throws UnreadableValueException if it is too short to be a ciphertext
   */
  public static long idOf(byte[] ciphertext) {
    if (ciphertext.length < HEADER_BYTES + TAG_BYTES) {
      throw new UnreadableValueException("an encrypted value ends early");
    }
    return ByteBuffer.wrap(ciphertext).getLong();
  }

  /**
   * Encrypts a value; the result differs each time.
   *
   * @param context authenticated but not stored, so that the value decrypts nowhere else
   */
  public byte[] encrypt(byte[] context, byte[] plaintext) {
    byte[] ciphertext = new byte[HEADER_BYTES + plaintext.length + TAG_BYTES];
    encrypt(
        context,
        ciphertext,
        cipher -> cipher.doFinal(plaintext, 0, plaintext.length, ciphertext, HEADER_BYTES));
    return ciphertext;
  }

  /** The same without a copy on the heap: the value is encrypted in the buffer that it goes to. */
  public LargeValue encrypt(byte[] context, LargeValue plaintext) {
    return new LargeValue() {
      @Override
      public int length() {
        return Math.addExact(plaintext.length(), HEADER_BYTES + TAG_BYTES);
      }

      @Override
      public ByteBuffer putInto(ByteBuffer buffer) {
        int start = buffer.position();
        ByteBuffer data = buffer.slice(start + HEADER_BYTES, length() - HEADER_BYTES);
        ByteBuffer plain = plaintext.putInto(data.duplicate()).flip();
        byte[] header = new byte[HEADER_BYTES];
        encrypt(context, header, cipher -> cipher.doFinal(plain, data));
        return buffer.put(header).position(start + length());
      }
    };
  }

  private interface CipherCall<T> {
    T run(Cipher cipher) throws GeneralSecurityException;
  }

  /** Fills the start of {@code header}, and calls a cipher that is set up with it. */
  private void encrypt(byte[] context, byte[] header, CipherCall<Integer> call) {
    try {
      SaltedCipher salted = idleEncryptors.poll();
      if (salted == null) {
        salted = new SaltedCipher(randomBytes(SALT_BYTES));
      }
      ByteBuffer.wrap(header).putLong(id).put(salted.salt).put(randomBytes(NONCE_BYTES));
      var _ = call.run(salted.init(Cipher.ENCRYPT_MODE, context, header));
      if (++salted.uses < MAX_VALUES_PER_SALT) {
        idleEncryptors.offer(salted);
      }
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES-GCM is not available", e);
    }
  }

  byte[] decrypt(byte[] context, byte[] ciphertext) {
    return decrypt(
        context,
        ciphertext,
        cipher -> cipher.doFinal(ciphertext, HEADER_BYTES, ciphertext.length - HEADER_BYTES));
  }

  /** Overwrites the ciphertext, and returns the part of it that holds the result. */
  MemorySegment decryptInPlace(byte[] context, MemorySegment ciphertext) {
    MemorySegment data = ciphertext.asSlice(HEADER_BYTES);
    ByteBuffer buffer = data.asByteBuffer();
    int length =
        decrypt(context, startOf(ciphertext), cipher -> cipher.doFinal(buffer.duplicate(), buffer));
    return data.asSlice(0, length);
  }

  /** As much of a ciphertext as {@link #idOf} needs. */
  static byte[] startOf(MemorySegment ciphertext) {
    return ciphertext
        .asSlice(0, Math.min(ciphertext.byteSize(), HEADER_BYTES + TAG_BYTES))
        .toArray(JAVA_BYTE);
  }

  private <T> T decrypt(byte[] context, byte[] header, CipherCall<T> call) {
    try {
      byte[] salt = Arrays.copyOfRange(header, ID_BYTES, ID_BYTES + SALT_BYTES);
      SaltedCipher salted = idleDecryptors.poll();
      if (salted == null || !Arrays.equals(salted.salt, salt)) {
        salted = new SaltedCipher(salt);
      }
      T result = call.run(salted.init(Cipher.DECRYPT_MODE, context, header));
      idleDecryptors.offer(salted);
      return result;
    } catch (AEADBadTagException e) {
      throw new UnreadableValueException("an encrypted value is damaged: it fails authentication");
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES-GCM is not available", e);
    }
  }

  byte[] bytes() {
    return secret.getEncoded();
  }

  private byte[] randomBytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  /** Owned by the thread that created it or took it from a queue. */
  private final class SaltedCipher {
    private final byte[] salt;
    private final SecretKeySpec key;
    private final Cipher cipher;
    private int uses;

    SaltedCipher(byte[] salt) throws GeneralSecurityException {
      this.salt = salt;
      key = new SecretKeySpec(derive(salt), "AES");
      cipher = Cipher.getInstance("AES/GCM/NoPadding");
    }

    Cipher init(int mode, byte[] context, byte[] header) throws GeneralSecurityException {
      cipher.init(
          mode,
          key,
          new GCMParameterSpec(TAG_BYTES * Byte.SIZE, header, ID_BYTES + SALT_BYTES, NONCE_BYTES));
      cipher.updateAAD(context);
      return cipher;
    }
  }

  private byte[] derive(byte[] input) {
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(secret);
      return mac.doFinal(input);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(HMAC + " is not available", e);
    }
  }

  /** The id, as messages show it. */
  @Override
  public String toString() {
    return HexFormat.of().toHexDigits(id);
  }
}
