package dev.highwater.retention.backup;

import dev.highwater.queue.WatermarkSnapshot;
import dev.highwater.retention.objectstore.LocationOwnership;
import dev.highwater.retention.objectstore.ObjectStore;
import dev.highwater.retention.objectstore.StorageLocationTakenException;
import dev.highwater.retention.objectstore.TransferBandwidthLimiter;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backs up the store periodically.
 *
 * <p>The {@code highwater-backup} thread does all the work and owns all state except the published
 * statistics. It holds a store lease only while creating a checkpoint, and writes heartbeats during
 * long transfers. It stops permanently if another node takes over the location.
 */
public final class BackupScheduler {
  private static final Logger log = LoggerFactory.getLogger(BackupScheduler.class);
  private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(5);

  private final BackupProperties settings;
  private final StoreSettings store;
  private final @Nullable ObjectStore objects;
  private final @Nullable Worker worker;

  private volatile BackupStats stats = BackupStats.NONE;
  private volatile @Nullable Thread thread;

  /**
   * Creates the scheduler.
   *
   * @param objects null if backups are disabled
   * @param hasFreeSpace false while hooks are refused because the disk is full
   * @param checkpointRevoked true when the running backup keeps erased hooks on disk
   */
  BackupScheduler(
      BackupProperties settings,
      StoreSettings store,
      @Nullable ObjectStore objects,
      BackupWriter.Checkpointer checkpointer,
      Supplier<WatermarkSnapshot> marks,
      BooleanSupplier hasFreeSpace,
      BooleanSupplier checkpointRevoked,
      InstantSource clock) {
    this.settings = settings;
    this.store = store;
    this.objects = objects;
    this.worker =
        objects == null
            ? null
            : new Worker(objects, checkpointer, marks, hasFreeSpace, checkpointRevoked, clock);
    if (objects != null) {
      stats = BackupStats.at(objects.toString());
    }
  }

  /** The current status; never blocks. */
  public BackupStats stats() {
    return stats;
  }

  void start() {
    if (worker != null) {
      var runner = Thread.ofPlatform().name("highwater-backup").unstarted(worker::run);
      thread = runner;
      runner.start();
    } else {
      try {
        BackupWriter.deleteCheckpoint(checkpointDirectory(store));
      } catch (IOException e) {
        throw new UncheckedIOException("cannot remove " + checkpointDirectory(store), e);
      }
    }
  }

  /** A checkpoint left here by a crash would keep deleted files on disk. */
  private static Path checkpointDirectory(StoreSettings store) {
    return store.directory().resolve("backing-up");
  }

  /** Aborts the upload; the next start reuses the files already sent. */
  void stop() throws InterruptedException {
    Thread runner = thread;
    if (runner != null) {
      runner.interrupt();
      if (!runner.join(Duration.ofSeconds(30))) {
        log.warn("Timed out waiting for the running backup to stop; continuing shutdown");
      }
      thread = null;
    }
    if (objects != null) {
      objects.close();
    }
  }

  boolean isRunning() {
    return thread != null;
  }

  private final class Worker {
    private final ObjectStore location;
    private final LocationOwnership owner;
    private final BackupWriter backupWriter;
    private final BooleanSupplier hasFreeSpace;
    private final BooleanSupplier checkpointRevoked;

    private @Nullable StoreGeneration generation;
    private long nextHeartbeat = System.nanoTime();

    Worker(
        ObjectStore location,
        BackupWriter.Checkpointer checkpointer,
        Supplier<WatermarkSnapshot> marks,
        BooleanSupplier hasFreeSpace,
        BooleanSupplier checkpointRevoked,
        InstantSource clock) {
      this.location = location;
      this.hasFreeSpace = hasFreeSpace;
      this.checkpointRevoked = checkpointRevoked;
      this.owner = new LocationOwnership(location);
      this.backupWriter =
          new BackupWriter(
              checkpointer,
              marks,
              location,
              checkpointDirectory(store),
              settings.keep(),
              new TransferBandwidthLimiter(settings.maxRate().toBytes(), this::checkMayContinue),
              clock,
              store.keyring());
    }

    void run() {
      try {
        StoreGeneration mine = null;
        while (mine == null && !Thread.currentThread().isInterrupted()) {
          mine = confirmOwnership();
        }
        while (mine != null && !Thread.currentThread().isInterrupted()) {
          long began = System.nanoTime();
          boolean result = backUp(mine);
          Duration pause = result || isShort(settings.every()) ? settings.every() : MAX_RETRY_DELAY;
          await(began + pause.toNanos());
        }
      } catch (StorageLocationTakenException e) {
        stats = stats.with(String.valueOf(e.getMessage()), backupWriter.sentBytes());
        log.error("Backups have stopped: {}", e.getMessage());
      } catch (RuntimeException | Error e) {
        stats = stats.with("the backup thread failed unexpectedly", backupWriter.sentBytes());
        log.error("The backup thread failed; no backups until the next restart", e);
      }
    }

    private static boolean isShort(Duration every) {
      return every.compareTo(MAX_RETRY_DELAY) < 0;
    }

    /**
     * Returns this store's generation once no other process is seen using it; null after a failure.
     */
    private @Nullable StoreGeneration confirmOwnership() throws StorageLocationTakenException {
      try {
        // A checkpoint left by a crash must go even while the location is unreachable.
        BackupWriter.deleteCheckpoint(checkpointDirectory(store));
        StoreGeneration mine = new StoreGeneration.MarkerFile(store.directory()).read();
        if (mine == null) {
          throw new StorageLocationTakenException(
              "the file backup.life is missing; restart to recreate it");
        }
        checkOwner(mine);
        if (owner.detectsActivity(mine.asOwner(), settings.takeOverAfter().dividedBy(2))) {
          if (Thread.currentThread().isInterrupted()) {
            return null;
          }
          throw new StorageLocationTakenException(
              "another node with a copy of this data directory backs up to " + location);
        }
        generation = mine;
        return mine;
      } catch (StorageLocationTakenException e) {
        throw e;
      } catch (IOException | StoreException e) {
        failed(e);
        LockSupport.parkNanos(this, settings.takeOverAfter().toNanos());
        return null;
      }
    }

    private boolean backUp(StoreGeneration mine) throws StorageLocationTakenException {
      try {
        checkMayContinue();
        // Check before uploading: writing under an unmounted volume would fill another disk.
        checkOwner(mine);
        BackupManifest result = backupWriter.create(mine, () -> checkOwner(mine));
        if (result == null) {
          failed(new IOException("the queue was fenced during the checkpoint"));
          return false;
        }
        boolean first = stats.lastCheckpointAt() == null || stats.lastError() != null;
        stats = stats.with(result, backupWriter.sentBytes());
        if (first) {
          log.info(
              "Backed up to {}: {} files, {} bytes, everything up to seq {}",
              location,
              result.files().size(),
              result.bytes(),
              result.durableSeq());
        }
        return true;
      } catch (StorageLocationTakenException e) {
        throw e;
      } catch (IOException | StoreException e) {
        StorageLocationTakenException.rethrowFrom(e);
        failed(e);
        return false;
      }
    }

    private void failed(Exception e) {
      if (Thread.currentThread().isInterrupted()) {
        return;
      }
      if (stats.lastError() == null) {
        log.warn("Backup failed; will retry: {}", e.getMessage());
      }
      stats = stats.with(String.valueOf(e.getMessage()), backupWriter.sentBytes());
    }

    private void checkOwner(StoreGeneration mine) throws IOException {
      if (!owner.isOwner(mine.asOwner())) {
        throw new StorageLocationTakenException(
            location + " is no longer owned by this node; restart for details");
      }
    }

    /** A checkpoint pins deleted files, so it is abandoned when the disk is full. */
    private void checkMayContinue() throws IOException {
      if (!hasFreeSpace.getAsBoolean()) {
        throw new IOException(
            "the disk is nearly full, and a checkpoint would keep old files on it");
      }
      if (checkpointRevoked.getAsBoolean()) {
        throw new IOException(
            "its checkpoint holds erased hooks; the next backup reuses the files already sent");
      }
      heartbeatIfDue();
    }

    private void heartbeatIfDue() throws IOException {
      StoreGeneration mine = generation;
      if (mine == null || System.nanoTime() - nextHeartbeat < 0) {
        return;
      }
      nextHeartbeat = System.nanoTime() + settings.takeOverAfter().toNanos() / 4;
      if (!owner.heartbeat(mine.asOwner())) {
        throw new StorageLocationTakenException(
            location + " is also used by another node; restart for details");
      }
    }

    private void await(long end) throws StorageLocationTakenException {
      while (System.nanoTime() - end < 0 && !Thread.currentThread().isInterrupted()) {
        try {
          heartbeatIfDue();
        } catch (StorageLocationTakenException e) {
          throw e;
        } catch (IOException e) {
          log.debug("Cannot write the backup heartbeat: {}", e.getMessage());
        }
        LockSupport.parkNanos(this, Math.min(end, nextHeartbeat) - System.nanoTime());
      }
    }
  }
}
