package dev.highwater.retention.backup;

import dev.highwater.queue.WatermarkSnapshot;
import dev.highwater.retention.objectstore.LocationOwnership;
import dev.highwater.retention.objectstore.ObjectStore;
import dev.highwater.retention.objectstore.StorageLocationTakenException;
import dev.highwater.retention.objectstore.TransferBandwidthLimiter;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreSettings;
import dev.highwater.task.BackgroundTask;
import dev.highwater.task.TaskStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backs up the store periodically.
 *
 * <p>The {@code highwater-backup} thread does all the work and owns all state except the published
 * statistics. It holds a store handle only while creating a checkpoint, and writes heartbeats
 * during long transfers. It stops permanently if another node takes over the location.
 */
public final class BackupScheduler implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(BackupScheduler.class);
  private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(5);

  private static final int HEARTBEATS_PER_TAKEOVER = 4;
  private static final Duration MIN_OVERDUE_AGE = Duration.ofMinutes(30);

  private final BackupProperties settings;
  private final InstantSource clock;
  private final LongSupplier nanoTime;
  private final Instant createdAt;
  private final StoreSettings store;
  private final @Nullable ObjectStore objects;
  private final @Nullable Worker worker;
  private final BackgroundTask task =
      BackgroundTask.paced("backup", TaskStatus.MAX_RETRY_DELAY, this::step).withLongSteps();

  private volatile BackupStats stats = BackupStats.NONE;
  private volatile @Nullable Attempt nextAttempt;
  private volatile boolean hasStopped;

  /** When the last complete backup began, or else this scheduler. Written before the statistics. */
  private volatile long backedUpNanos;

  private record Attempt(Instant shown, long nanos) {}

  /**
   * Creates the scheduler.
   *
   * @param objects null if backups are disabled
   * @param hasFreeSpace false while hooks are refused because the disk is full
   * @param checkpointRevoked true when the running backup keeps erased hooks on disk
   * @param nanoTime measures the age of a backup, which a step of the clock must not change
   */
  BackupScheduler(
      BackupProperties settings,
      StoreSettings store,
      @Nullable ObjectStore objects,
      BackupWriter.Checkpointer checkpointer,
      Supplier<WatermarkSnapshot> marks,
      BooleanSupplier hasFreeSpace,
      BooleanSupplier checkpointRevoked,
      InstantSource clock,
      LongSupplier nanoTime) {
    this.settings = settings;
    this.nanoTime = nanoTime;
    this.backedUpNanos = nanoTime.getAsLong();
    this.clock = clock;
    this.createdAt = clock.instant();
    this.store = store;
    this.objects = objects;
    this.worker =
        objects == null
            ? null
            : new Worker(objects, checkpointer, marks, hasFreeSpace, checkpointRevoked, clock);
    if (objects != null) {
      stats = BackupStats.at(objects.toString());
    }
    task.onlyIf(() -> objects != null);
  }

  /** The current status; never blocks. */
  public BackupStats stats() {
    return stats;
  }

  /** The time since the last complete backup began, or since startup if there is none. */
  public Duration age() {
    return Duration.ofNanos(nanoTime.getAsLong() - backedUpNanos);
  }

  /**
   * Says why there is no current backup, or returns null. Storage that hangs gives no error, so
   * three intervals without a backup count too. Never blocks.
   */
  private @Nullable String cause() {
    BackupStats current = stats;
    if (current.location() == null || current.lastError() != null) {
      return current.lastError();
    }
    Instant last = Objects.requireNonNullElse(current.lastCheckpointAt(), createdAt);
    Duration age = age();
    return age.compareTo(MIN_OVERDUE_AGE) > 0 && age.compareTo(settings.every().multipliedBy(3)) > 0
        ? "no backup has completed since " + last + "; the storage hangs or is too slow"
        : null;
  }

  /** What is wrong and what happens next, or null. Never blocks. */
  public @Nullable BackupTrouble trouble() {
    String cause = cause();
    Attempt next = nextAttempt;
    return cause == null
        ? null
        : new BackupTrouble(
            cause,
            !hasStopped && next != null && next.nanos() - nanoTime.getAsLong() > 0
                ? next.shown()
                : null,
            hasStopped);
  }

  /** Why old backups are not deleted although new ones are made, or null. Never blocks. */
  public @Nullable String cleanupError() {
    return worker == null ? null : worker.backupWriter.cleanupError();
  }

  /** A stop aborts the upload; the next start reuses the files already sent. */
  BackgroundTask task() {
    return task;
  }

  private Duration step() {
    return Objects.requireNonNull(worker).step();
  }

  void removeCheckpointIfDisabled() {
    if (worker == null) {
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

  @Override
  public void close() {
    if (objects != null) {
      objects.close();
    }
  }

  private final class Worker {
    private final ObjectStore location;
    private final LocationOwnership owner;
    private final BackupWriter backupWriter;
    private final BooleanSupplier hasFreeSpace;
    private final BooleanSupplier checkpointRevoked;

    private @Nullable StoreGeneration generation;
    private long nextHeartbeat = System.nanoTime();
    private long nextBackup = System.nanoTime();
    private int failedHeartbeats;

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

    Duration step() {
      try {
        StoreGeneration mine = generation == null ? confirmOwnership() : generation;
        if (mine == null) {
          Duration delay =
              Collections.min(List.of(settings.takeOverAfter(), TaskStatus.MAX_RETRY_DELAY));
          publishAttemptIn(delay);
          return delay;
        }
        long began = System.nanoTime();
        if (began - nextBackup >= 0) {
          Duration every = settings.every();
          nextBackup = began + (isShort(every) ? every : MAX_RETRY_DELAY).toNanos();
          if (backUp(mine)) {
            nextBackup = began + every.toNanos();
          }
          publishNextBackup();
        } else {
          heartbeatBetweenBackups();
        }
        return Duration.ofNanos(Math.min(nextBackup, nextHeartbeat) - System.nanoTime());
      } catch (StorageLocationTakenException e) {
        hasStopped = true;
        stats = stats.with(String.valueOf(e.getMessage()), backupWriter.sentBytes());
        log.error("Backups have stopped: {}", e.getMessage());
        return task.finish();
      } catch (RuntimeException | Error e) {
        publishNextBackup();
        stats = stats.with("the backup thread failed unexpectedly", backupWriter.sentBytes());
        throw e;
      }
    }

    private void publishNextBackup() {
      publishAttemptIn(Duration.ofNanos(nextBackup - System.nanoTime()));
    }

    private void publishAttemptIn(Duration delay) {
      nextAttempt =
          new Attempt(clock.instant().plus(delay), nanoTime.getAsLong() + delay.toNanos());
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
        new RollbackCheck(location, store).checkDeferred(mine);
        generation = mine;
        return mine;
      } catch (StorageLocationTakenException e) {
        throw e;
      } catch (IOException | StoreException e) {
        failed(e);
        return null;
      }
    }

    private boolean backUp(StoreGeneration mine) throws StorageLocationTakenException {
      try {
        checkMayContinue();
        // Check before uploading: writing under an unmounted volume would fill another disk.
        checkOwner(mine);
        long began = nanoTime.getAsLong();
        BackupManifest result = backupWriter.create(mine, () -> checkOwner(mine));
        if (result == null) {
          failed(new IOException("the queue was fenced during the checkpoint"));
          return false;
        }
        boolean first = stats.lastCheckpointAt() == null || stats.lastError() != null;
        backedUpNanos = began;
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
        throw new IOException(BackupTrouble.DISK_FULL);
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
      nextHeartbeat =
          System.nanoTime() + settings.takeOverAfter().toNanos() / HEARTBEATS_PER_TAKEOVER;
      if (!owner.heartbeat(mine.asOwner())) {
        throw new StorageLocationTakenException(
            location + " is also used by another node; restart for details");
      }
      failedHeartbeats = 0;
    }

    private void heartbeatBetweenBackups() throws StorageLocationTakenException {
      try {
        heartbeatIfDue();
      } catch (StorageLocationTakenException e) {
        throw e;
      } catch (IOException e) {
        log.debug("Cannot write the backup heartbeat: {}", e.getMessage());
        if (++failedHeartbeats >= HEARTBEATS_PER_TAKEOVER && stats.lastError() == null) {
          // Otherwise nobody would be told before the next backup, which may be a day away.
          failedHeartbeats = 0;
          nextBackup = System.nanoTime();
        }
      }
    }
  }
}
