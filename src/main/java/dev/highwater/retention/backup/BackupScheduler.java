package dev.highwater.retention.backup;

import dev.highwater.queue.WatermarkSnapshot;
import dev.highwater.retention.objectstore.ObjectStore;
import dev.highwater.retention.objectstore.StorageLocationTakenException;
import dev.highwater.retention.objectstore.TransferBandwidthLimiter;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreSettings;
import dev.highwater.task.BackgroundTask;
import dev.highwater.task.Phase;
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
 * Takes a snapshot of the store periodically, and at once when the log needs one to follow.
 *
 * <p>The {@code highwater-backup} thread does that work and owns all state except the published
 * statistics. It holds a store handle only while creating a checkpoint, and writes heartbeats
 * during long transfers. It stops permanently if another node takes over the location, and so does
 * the {@link LogUploader}. The worker's monitor hands its state over to {@link #finish}.
 */
public final class BackupScheduler implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(BackupScheduler.class);
  private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(5);

  private static final Duration MIN_RETRY_DELAY = Duration.ofSeconds(1);
  private static final Duration FINISH_TIMEOUT = Duration.ofSeconds(10);

  /** Beyond the interval. It allows for a start after a crash, with its wait and its snapshot. */
  private static final Duration TOLERATED_LAG = Duration.ofSeconds(90);

  private static final Duration MIN_OVERDUE_AGE = Duration.ofMinutes(30);

  private final BackupProperties settings;
  private final InstantSource clock;
  private final LongSupplier nanoTime;
  private final Instant createdAt;
  private final StoreSettings store;
  private final @Nullable ObjectStore objects;
  private final @Nullable Worker worker;
  private final RecoveryPoint recoveryPoint;
  private final BackgroundTask task =
      BackgroundTask.paced("backup", TaskStatus.MAX_RETRY_DELAY, this::step).withLongSteps();
  private final BackgroundTask logTask =
      BackgroundTask.paced("backup-log", MIN_RETRY_DELAY, this::logStep)
          .withLongSteps()
          .in(Phase.BACKUP_LOG);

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
   * @param writes null if no log follows the snapshots
   * @param hasFreeSpace false while hooks are refused because the disk is full
   * @param checkpointRevoked true when the running backup keeps erased hooks on disk
   * @param nanoTime measures the age of a backup, which a step of the clock must not change
   */
  BackupScheduler(
      BackupProperties settings,
      StoreSettings store,
      @Nullable ObjectStore objects,
      BackupWriter.Checkpointer checkpointer,
      LogUploader.@Nullable Tappable writes,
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
    this.recoveryPoint = new RecoveryPoint(clock, nanoTime);
    this.worker =
        objects == null
            ? null
            : new Worker(objects, checkpointer, writes, marks, hasFreeSpace, checkpointRevoked);
    if (objects != null) {
      stats = BackupStats.at(objects.toString());
    }
    task.onlyIf(() -> objects != null);
    logTask.onlyIf(() -> objects != null && writes != null);
  }

  /** The current status; never blocks. */
  public BackupStats stats() {
    return stats;
  }

  /** The time since the last complete backup began, or since startup if there is none. */
  public Duration age() {
    return Duration.ofNanos(nanoTime.getAsLong() - backedUpNanos);
  }

  /** How far back a restore could lack acknowledged hooks now. Never blocks. */
  public Duration lag() {
    return recoveryPoint.lag();
  }

  /** Bytes of snapshots and of the log that were uploaded since startup. */
  public long sentBytes() {
    LogUploader changes = changes();
    return stats.sentBytes() + (changes == null ? 0 : changes.sentBytes());
  }

  private @Nullable LogUploader changes() {
    return worker == null ? null : worker.changes;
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
    LogUploader changes = changes();
    boolean isBehind =
        changes != null && lag().compareTo(settings.logEvery().plus(TOLERATED_LAG)) > 0;
    if (changes != null && isBehind && cause == null) {
      next = null;
      cause =
          Objects.requireNonNullElse(
              changes.error(),
              changes.needsSnapshot()
                  ? "the snapshot that the log must follow is not complete yet"
                  : "the storage hangs or is too slow");
    }
    return cause == null
        ? null
        : new BackupTrouble(
            cause,
            !hasStopped && next != null && next.nanos() - nanoTime.getAsLong() > 0
                ? next.shown()
                : null,
            hasStopped,
            isBehind ? recoveryPoint.shown() : null);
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

  private Duration logStep() {
    LogUploader changes = Objects.requireNonNull(changes());
    if (hasStopped) {
      changes.close();
      return logTask.finish();
    }
    long began = System.nanoTime();
    boolean isSent = changes.upload(false);
    if (changes.hasEnded()) {
      task.wake();
    }
    return isSent ? settings.logEvery().minusNanos(System.nanoTime() - began) : MIN_RETRY_DELAY;
  }

  BackgroundTask logTask() {
    return logTask;
  }

  /**
   * Uploads the end of the log and gives up the location. Call once the write path and both tasks
   * have stopped.
   */
  void finish() {
    try {
      if (worker != null) {
        var _ = BoundedCall.run(worker.location, FINISH_TIMEOUT, worker::finish);
      }
    } catch (IOException e) {
      log.warn("The backup may lack the last changes before this stop: {}", e.getMessage());
    }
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
    LogUploader changes = changes();
    if (changes != null) {
      changes.close();
    }
    if (objects != null) {
      objects.close();
    }
  }

  private final class Worker {
    private final ObjectStore location;
    private final LocationLease lease;
    private final @Nullable LogUploader changes;
    private final BackupWriter backupWriter;
    private final Supplier<WatermarkSnapshot> marks;
    private final BooleanSupplier hasFreeSpace;
    private final BooleanSupplier checkpointRevoked;
    private @Nullable StoreGeneration generation;
    private long nextBackup = System.nanoTime();
    private long lastAttempt = nextBackup;

    /** From the last attempt to a snapshot that the log needs. Grows while they follow closely. */
    private Duration retryDelay = MIN_RETRY_DELAY;

    private int failedHeartbeats;

    Worker(
        ObjectStore location,
        BackupWriter.Checkpointer checkpointer,
        LogUploader.@Nullable Tappable writes,
        Supplier<WatermarkSnapshot> marks,
        BooleanSupplier hasFreeSpace,
        BooleanSupplier checkpointRevoked) {
      this.location = location;
      this.marks = marks;
      this.hasFreeSpace = hasFreeSpace;
      this.checkpointRevoked = checkpointRevoked;
      this.lease = new LocationLease(location, settings.takeOverAfter());
      this.changes =
          writes == null
              ? null
              : new LogUploader(
                  writes,
                  marks,
                  location,
                  // The cache is sized to the node's memory.
                  store.cacheBytes() / 4,
                  lease::isHeld,
                  recoveryPoint,
                  logTask::wake);
      this.backupWriter =
          new BackupWriter(
              checkpointer,
              marks,
              location,
              checkpointDirectory(store),
              settings.keep(),
              new TransferBandwidthLimiter(settings.maxRate().toBytes(), this::checkMayContinue),
              clock,
              store.keyring(),
              changes,
              this::heartbeatIfDue);
    }

    synchronized Duration step() {
      try {
        StoreGeneration mine = generation == null ? confirmOwnership() : generation;
        if (mine == null) {
          Duration delay =
              Collections.min(List.of(settings.takeOverAfter(), TaskStatus.MAX_RETRY_DELAY));
          publishAttemptIn(delay);
          return delay;
        }
        long began = System.nanoTime();
        if (began - nextDue() >= 0) {
          Duration every = settings.every();
          boolean isRepeat =
              logNeedsSnapshot() && began - lastAttempt < 2 * MAX_RETRY_DELAY.toNanos();
          retryDelay = isRepeat ? capped(retryDelay.multipliedBy(2)) : MIN_RETRY_DELAY;
          lastAttempt = began;
          nextBackup = began + capped(every).toNanos();
          if (backUp(mine)) {
            nextBackup = began + every.toNanos();
          }
        } else {
          heartbeatBetweenBackups();
        }
        publishNextBackup();
        return Duration.ofNanos(Math.min(nextDue(), lease.nextHeartbeat()) - System.nanoTime());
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

    private boolean logNeedsSnapshot() {
      return changes != null && changes.needsSnapshot() && !marks.get().fenced();
    }

    private long nextDue() {
      return logNeedsSnapshot()
          ? Math.min(nextBackup, lastAttempt + retryDelay.toNanos())
          : nextBackup;
    }

    /** Returns whether the location was given up. */
    synchronized boolean finish() throws IOException {
      StoreGeneration mine = generation;
      if (mine == null || hasStopped) {
        return false;
      }
      lease.renewIfDue(mine);
      if (changes != null && !changes.upload(true)) {
        throw new IOException(changes.error());
      }
      lease.release(mine);
      return true;
    }

    private void publishNextBackup() {
      publishAttemptIn(Duration.ofNanos(nextDue() - System.nanoTime()));
    }

    private void publishAttemptIn(Duration delay) {
      nextAttempt =
          new Attempt(clock.instant().plus(delay), nanoTime.getAsLong() + delay.toNanos());
    }

    private static Duration capped(Duration delay) {
      return Collections.min(List.of(delay, MAX_RETRY_DELAY));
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
        lease.checkOwner(mine);
        if (lease.isUsedByCopy(mine)) {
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
        lease.checkOwner(mine);
        RecoveryPoint.Time began = recoveryPoint.now();
        BackupManifest result = backupWriter.create(mine, () -> lease.checkOwner(mine));
        if (result == null) {
          failed(new IOException("the queue was fenced during the checkpoint"));
          return false;
        }
        boolean first = stats.lastCheckpointAt() == null || stats.lastError() != null;
        backedUpNanos = began.nanos();
        recoveryPoint.advanceTo(began);
        stats = stats.with(result, backupWriter.sentBytes());
        if (first) {
          log.info(
              "Backed up to {}: {} files, {} bytes, everything up to seq {}",
              location,
              result.files().size(),
              result.bytes(),
              result.durableSeq());
        }
        backupWriter.tidy(result);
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
      if (mine != null && lease.renewIfDue(mine)) {
        if (failedHeartbeats > 0 && changes != null) {
          // The location is back. Parts may have gone to the mount point of an absent volume.
          nextBackup = System.nanoTime();
        }
        failedHeartbeats = 0;
      }
    }

    private void heartbeatBetweenBackups() throws StorageLocationTakenException {
      try {
        heartbeatIfDue();
      } catch (StorageLocationTakenException e) {
        throw e;
      } catch (IOException e) {
        log.debug("Cannot write the backup heartbeat: {}", e.getMessage());
        if (++failedHeartbeats >= LocationLease.HEARTBEATS_PER_TAKEOVER
            && stats.lastError() == null) {
          // Otherwise nobody would be told before the next backup, which may be a day away.
          nextBackup = System.nanoTime();
        }
      }
    }
  }
}
