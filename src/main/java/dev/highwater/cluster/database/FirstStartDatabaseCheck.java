package dev.highwater.cluster.database;

import dev.highwater.store.BeforeStoreOpenTask;
import dev.highwater.store.StoreException;
import dev.highwater.store.disk.CrashSafeFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationListener;

/**
 * Refuses a wrong database before the store is opened, which would encrypt it for good. A member
 * must start without the database, so a file records that this directory has been one.
 */
final class FirstStartDatabaseCheck
    implements BeforeStoreOpenTask, ApplicationListener<ApplicationStartedEvent> {
  private static final Logger log = LoggerFactory.getLogger(FirstStartDatabaseCheck.class);

  private final SchemaMigrator schema;
  private final Path marker;

  FirstStartDatabaseCheck(SchemaMigrator schema, Path dataDirectory) {
    this.schema = schema;
    this.marker = dataDirectory.resolve("cluster.joined");
  }

  @Override
  public void prepare() throws StoreException {
    if (!Files.exists(marker)) {
      schema.check();
    }
  }

  @Override
  public void onApplicationEvent(ApplicationStartedEvent event) {
    try {
      if (!Files.exists(marker)) {
        new CrashSafeFile(marker).write(new byte[0]);
      }
    } catch (StoreException e) {
      log.warn("The next start will need the database: {}", e.getMessage());
    }
  }
}
