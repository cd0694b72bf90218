package dev.highwater.store.encryption;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.highwater.store.codec.UnreadableValueException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * One key for AES-256-GCM. Immutable.
 *
 * <p>A ciphertext is key id(8), salt(12), nonce(12), data, tag(16). GCM allows one key 2^32 random
 * nonces, which 10,000 hooks a second use up in five days. Each value therefore has its own key:
 * the HMAC-SHA256 of its random salt.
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
    byte[] saltAndNonce = new byte[SALT_BYTES + NONCE_BYTES];
    random.nextBytes(saltAndNonce);
    byte[] ciphertext = new byte[HEADER_BYTES + plaintext.length + TAG_BYTES];
    ByteBuffer.wrap(ciphertext).putLong(id).put(saltAndNonce);
    try {
      cipher(Cipher.ENCRYPT_MODE, context, ciphertext)
          .doFinal(plaintext, 0, plaintext.length, ciphertext, HEADER_BYTES);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES-GCM is not available", e);
    }
    return ciphertext;
  }

  byte[] decrypt(byte[] context, byte[] ciphertext) {
    try {
      return cipher(Cipher.DECRYPT_MODE, context, ciphertext)
          .doFinal(ciphertext, HEADER_BYTES, ciphertext.length - HEADER_BYTES);
    } catch (AEADBadTagException e) {
      throw new UnreadableValueException("an encrypted value is damaged: it fails authentication");
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES-GCM is not available", e);
    }
  }

  byte[] bytes() {
    return secret.getEncoded();
  }

  private Cipher cipher(int mode, byte[] context, byte[] header) throws GeneralSecurityException {
    byte[] valueKey = derive(Arrays.copyOfRange(header, ID_BYTES, ID_BYTES + SALT_BYTES));
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        mode,
        new SecretKeySpec(valueKey, "AES"),
        new GCMParameterSpec(TAG_BYTES * Byte.SIZE, header, ID_BYTES + SALT_BYTES, NONCE_BYTES));
    cipher.updateAAD(context);
    return cipher;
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
