package dev.highwater.store;

import dev.highwater.store.codec.HookKeyCodec;
import dev.highwater.store.codec.MetadataKeyCodec;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The version of the stored format, and migrations from older versions.
 *
 * <p>Each migration writes its changes and the new version in one synced batch, so startup resumes
 * cleanly after a crash. A new codec version needs a migration too, even an empty one: otherwise an
 * older release would open the store and treat the new values as corrupt.
 */
public final class StoreFormat {
  private static final Logger log = LoggerFactory.getLogger(StoreFormat.class);

  /** Migrates one format to the next. */
  @FunctionalInterface
  interface Migration {
    /**
     * Adds the changes, which must fit in memory. For larger ones, let the codec read both formats.
     */
    void add(StorageEngine engine, StoreBatch batch) throws StoreException;
  }

  /**
   * The format of a store that uses encryption or has joined a cluster. It only adds to format 1,
   * so a store takes it on first use, and older releases can open the store until then.
   */
  public static final long EXTENDED = 2;

  /**
   * The format of this release. The first migration leads from 1 to {@link #EXTENDED} and must be
   * empty. Only append; never change a released one.
   */
  public static final StoreFormat CURRENT = new StoreFormat(List.of(), EXTENDED);

  private final List<Migration> migrations;
  private final long newestReadable;

  StoreFormat(List<Migration> migrations) {
    this(migrations, migrations.size() + 1L);
  }

  private StoreFormat(List<Migration> migrations, long newestReadable) {
    this.newestReadable = newestReadable;
    this.migrations = List.copyOf(migrations);
  }

  long number() {
    return migrations.size() + 1L;
  }

  /**
   * Marks a new store with this format, or migrates an older one.
   *
   * @param database for messages
   * @throws StoreException if the store's format is newer or not recorded
   */
  public void checkAndMigrate(StorageEngine engine, Path database) throws StoreException {
    byte[] stored = engine.get(ColumnFamily.DEFAULT, MetadataKeyCodec.format());
    if (stored == null) {
      if (!isEmpty(engine)) {
        throw new StoreException(database + " has no format marker");
      }
      write(engine, new StoreBatch(64), number());
      return;
    }
    long format = HookKeyCodec.numberOf(stored);
    if (format < 1 || format > newestReadable) {
      throw new StoreException(
          database
              + " has format "
              + format
              + "; this version reads format "
              + newestReadable
              + (format > newestReadable ? ": it was written by a newer version" : ""));
    }
    for (; format < number(); format++) {
      var batch = new StoreBatch();
      migrations.get((int) format - 1).add(engine, batch);
      write(engine, batch, format + 1);
      log.info(
          "Migrated the store {} to format {}; older versions cannot open it any more",
          database,
          format + 1);
    }
  }

  private static void write(StorageEngine engine, StoreBatch batch, long format)
      throws StoreException {
    batch.put(ColumnFamily.DEFAULT, MetadataKeyCodec.format(), HookKeyCodec.number(format));
    engine.write(batch, true);
  }

  private static boolean isEmpty(StorageEngine engine) throws StoreException {
    byte[] first = {};
    byte[] last = {(byte) 0xFF, (byte) 0xFF};
    for (var family : ColumnFamily.values()) {
      try (var rows = engine.scan(family, first, last, StorageEngine.Direction.FORWARD)) {
        if (rows.next()) {
          return false;
        }
      }
    }
    return true;
  }
}
