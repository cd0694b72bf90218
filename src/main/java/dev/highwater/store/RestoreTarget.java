package dev.highwater.store;

import dev.highwater.store.codec.HookKeyCodec;
import dev.highwater.store.codec.MetadataKeyCodec;
import dev.highwater.store.codec.UnreadableValueException;
import dev.highwater.store.disk.DataDirectory;
import dev.highwater.store.rocks.RocksEngine;
import dev.highwater.store.rocks.RocksEngineFactory;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import org.rocksdb.WALRecoveryMode;
import org.springframework.util.FileSystemUtils;

/**
 * A locked data directory with no open store, into which a database can be restored. Startup thread
 * only.
 */
public final class RestoreTarget implements AutoCloseable {
  private final StoreSettings settings;
  private final StorageEngine.DirectoryLock lock;

  private RestoreTarget(StoreSettings settings, StorageEngine.DirectoryLock lock) {
    this.settings = settings;
    this.lock = lock;
  }

  /**
   * Locks the directory, creating it if necessary.
   *
   * @throws StoreException if another process holds the lock
   */
  public static RestoreTarget lock(StoreSettings settings) throws StoreException {
    return new RestoreTarget(settings, DataDirectory.lock(settings.directory()));
  }

  /**
   * Whether there is no database.
   *
   * @throws StoreException if there is a partial one
   */
  public boolean isEmpty() throws StoreException {
    return RocksEngineFactory.isNew(settings.database());
  }

  /** Where to put the files for {@link #adopt}. Its content survives a restart. */
  public Path stagingDirectory() {
    return settings.directory().resolve("restoring");
  }

  /** Opens the staged files, and so changes them. Close it before {@link #adopt}. */
  public StagedDatabase openStaged() throws StoreException {
    return new StagedDatabase(openEngine());
  }

  private RocksEngine openEngine() throws StoreException {
    return RocksEngineFactory.openDatabase(
        stagingDirectory(), settings, WALRecoveryMode.TolerateCorruptedTailRecords, () -> {});
  }

  /**
   * Validates the staged database and moves it into place. Seqs and revisions that may have been
   * assigned since the backup are skipped, so that none is reused. A drain was meant for the old
   * node, and ends.
   *
   * <p>The last step is an atomic rename: a crash leaves the whole database or none.
   *
   * @param durableSeq the seq up to which it must be complete
   * @param firstNumber the lowest seq and revision to assign next
   * @throws StoreException if it does not open or is incomplete; nothing is installed then
   */
  public void adopt(long durableSeq, long firstNumber) throws StoreException {
    if (!isEmpty()) {
      throw new IllegalStateException("a database already exists in " + settings.directory());
    }
    try {
      Files.createDirectories(stagingDirectory());
      RocksEngine engine = openEngine();
      try {
        StoreFormat.CURRENT.checkAndMigrate(engine, stagingDirectory());
        startAsNewNode(engine, durableSeq, firstNumber);
      } finally {
        engine.close();
      }
      syncAll(stagingDirectory());
      FileSystemUtils.deleteRecursively(settings.database());
      Files.move(stagingDirectory(), settings.database(), StandardCopyOption.ATOMIC_MOVE);
      sync(settings.directory());
    } catch (UnreadableValueException e) {
      throw new StoreException(
          "a marker of the restored database is corrupt: " + e.getMessage(), e);
    } catch (IOException e) {
      throw new StoreException("cannot move the restored database into place: " + e, e);
    }
  }

  private static void startAsNewNode(StorageEngine engine, long durableSeq, long firstNumber)
      throws StoreException {
    long last = RocksEngineFactory.lastSeq(engine);
    if (last < durableSeq) {
      throw new StoreException(
          "the restored database ends at seq " + last + " but should reach seq " + durableSeq);
    }
    var batch = new StoreBatch(128);
    for (byte[] counter :
        new byte[][] {MetadataKeyCodec.nextSeq(), MetadataKeyCodec.nextRevision()}) {
      byte[] stored = engine.get(ColumnFamily.DEFAULT, counter);
      long next = stored == null ? 1 : HookKeyCodec.numberOf(stored);
      batch.put(ColumnFamily.DEFAULT, counter, HookKeyCodec.number(Math.max(next, firstNumber)));
    }
    batch.delete(ColumnFamily.DEFAULT, MetadataKeyCodec.drain());
    engine.write(batch, true);
  }

  private static void syncAll(Path directory) throws IOException {
    try (var files = Files.list(directory)) {
      for (Path file : files.toList()) {
        sync(file);
      }
    }
    sync(directory);
  }

  private static void sync(Path path) throws IOException {
    try (var channel = FileChannel.open(path, StandardOpenOption.READ)) {
      channel.force(true);
    } catch (IOException e) {
      throw new IOException("cannot fsync " + path + ": " + e, e);
    }
  }

  @Override
  public void close() {
    lock.release();
  }
}
