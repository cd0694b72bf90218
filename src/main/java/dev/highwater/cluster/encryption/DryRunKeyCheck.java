package dev.highwater.cluster.encryption;

import dev.highwater.cluster.database.Database;
import dev.highwater.store.StoreException;
import dev.highwater.store.encryption.Keyring;

/** Compares the configured keys with the database's, for {@code --check}. */
public final class DryRunKeyCheck {
  private DryRunKeyCheck() {}

  /** Throws if a node with these keys could not join. */
  public static void run(Database database, Keyring keyring) throws StoreException {
    new DatabaseKeyCheck(keyring, new DatabaseCipher(keyring)).checkBeforeStoreOpens(database);
  }
}
