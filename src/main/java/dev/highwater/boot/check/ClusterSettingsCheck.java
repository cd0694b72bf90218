package dev.highwater.boot.check;

import dev.highwater.boot.BindingConfiguration;
import dev.highwater.boot.EncryptionConfiguration;
import dev.highwater.boot.EncryptionProperties;
import dev.highwater.boot.HighwaterProperties;
import dev.highwater.cluster.ClusterProperties;
import dev.highwater.cluster.database.Database;
import dev.highwater.cluster.database.SchemaMigrator;
import dev.highwater.store.StoreException;
import java.util.Optional;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/** Checks the settings of {@code wal: dual} for commands that must neither join nor migrate. */
final class ClusterSettingsCheck {
  private ClusterSettingsCheck() {}

  /** Does not connect, so that stored data can be verified during a database outage. */
  static void validate(ConfigurableApplicationContext context) {
    bind(context.getEnvironment()).ifPresent(Database::validate);
  }

  /** Also logs in, and checks the server, the privileges and the schema version. */
  static void validateWithDatabase(Environment environment) {
    bind(environment)
        .ifPresent(
            cluster -> {
              try (var database = new Database(cluster)) {
                new SchemaMigrator(database).check();
              } catch (StoreException e) {
                throw new IllegalArgumentException(e.getMessage(), e);
              }
            });
  }

  /** Empty with {@code wal: local}. */
  private static Optional<ClusterProperties> bind(Environment environment) {
    var binder =
        Binder.get(environment, BindingConfiguration.bindHandler(environment, BindHandler.DEFAULT));
    HighwaterProperties highwater = binder.bindOrCreate("highwater", HighwaterProperties.class);
    if (highwater.wal() == HighwaterProperties.WalMode.LOCAL) {
      return Optional.empty();
    }
    var _ =
        EncryptionConfiguration.keyring(
            binder.bindOrCreate("highwater.encryption", EncryptionProperties.class), highwater);
    return Optional.of(binder.bindOrCreate("highwater.cluster", ClusterProperties.class));
  }
}
