package dev.highwater.cluster.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.highwater.store.StoreUnavailableException;
import dev.highwater.store.encryption.Keyring;

/** Encrypts values for the database. Thread-safe. */
public final class DatabaseCipher {
  private final Keyring keyring;

  public DatabaseCipher(Keyring keyring) {
    this.keyring = keyring;
  }

  /** Encrypts a value for a column, named as {@code table.column}. */
  public byte[] encrypt(String column, byte[] plaintext) throws StoreUnavailableException {
    return keyring.newest().encrypt(column.getBytes(UTF_8), plaintext);
  }

  /** See {@link Keyring#decrypt}. */
  public byte[] decrypt(String column, byte[] ciphertext) {
    return keyring.decrypt(column.getBytes(UTF_8), ciphertext);
  }
}
