package dev.highwater.cluster.database;

import dev.highwater.store.StoreException;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;

/** Creates or upgrades the schema. Thread-safe. */
public final class SchemaMigrator {
  private final Database database;

  public SchemaMigrator(Database database) {
    this.database = database;
  }

  /** Runs before every join, because the database may have been replaced in the meantime. */
  public void migrate() throws StoreException {
    if (database.reservedTransaction(
            transaction ->
                transaction.exists("SELECT WHERE to_regclass('hw_schema_history') IS NOT NULL"))
        && migrated) {
      return;
    }
    try {
      Flyway.configure(SchemaMigrator.class.getClassLoader())
          .dataSource(database.dataSource())
          .locations("classpath:db/cluster")
          .table("hw_schema_history")
          .baselineOnMigrate(true)
          .baselineVersion("0")
          .group(true)
          .load()
          .migrate();
      migrated = true;
    } catch (FlywayException e) {
      throw new StoreException("cannot migrate the database: " + e.getMessage(), e);
    }
  }

  private volatile boolean migrated;
}
