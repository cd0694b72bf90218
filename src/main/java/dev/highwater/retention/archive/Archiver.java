package dev.highwater.retention.archive;

import dev.highwater.queue.WriteQueueStatusReader;
import dev.highwater.queue.WriterService;
import dev.highwater.retention.UnarchivedHookGuard;
import dev.highwater.retention.objectstore.LocationOwnership;
import dev.highwater.retention.objectstore.ObjectStore;
import dev.highwater.retention.objectstore.OwnerGeneration;
import dev.highwater.retention.objectstore.StorageLocationTakenException;
import dev.highwater.retention.objectstore.TransferBandwidthLimiter;
import dev.highwater.store.Store;
import dev.highwater.store.StoreException;
import dev.highwater.store.codec.ArchivePositionValue;
import dev.highwater.task.BackgroundTask;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies durable hooks to the archive in the background.
 *
 * <p>The {@code highwater-archive} thread does all the work, writes heartbeats during long uploads,
 * and owns all unpublished state. {@code highwater-retention} asks what it may delete.
 *
 * <p>The thread stops permanently if another node takes over the location. Then, as during an
 * outage, hooks stay in the store past their retention period until the disk is nearly full.
 */
public final class Archiver implements UnarchivedHookGuard, AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Archiver.class);

  /** How long a starting node watches for another node's heartbeats. */
  static final Duration TAKEOVER_TIMEOUT = Duration.ofMinutes(1);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

  /** A shorter outage causes no gaps unless the disk is full. */
  private static final Duration FAILURE_GRACE_PERIOD = Duration.ofMinutes(1);

  /** A file system has no timeout, so a mount whose server is gone shows only as silence. */
  static final Duration MAX_SILENCE = Duration.ofMinutes(5);

  /** Leaves most of the bandwidth to hooks. */
  private static final long BYTES_PER_SECOND = 32L * 1024 * 1024;

  private final ArchiveProperties settings;
  private final @Nullable ObjectStore objects;
  private final @Nullable Store store;
  private final @Nullable Worker worker;
  private final AtomicReference<ArchiveStats> stats;
  private final BackgroundTask task =
      BackgroundTask.paced("archive", RETRY_DELAY, this::step).withLongSteps();

  /** Monotonic time at which the current failures began; null if there are none. */
  private volatile @Nullable Long failingSince;

  /** Monotonic time at which the running step last got further; null between steps. */
  private volatile @Nullable Long activeAt;

  private volatile boolean loggedGaps;

  static Archiver disabled(ArchiveProperties settings) {
    return new Archiver(settings);
  }

  private Archiver(ArchiveProperties settings) {
    this.settings = settings;
    this.objects = null;
    this.store = null;
    this.worker = null;
    this.stats = new AtomicReference<>(ArchiveStats.NONE);
    task.onlyIf(() -> false);
  }

  /**
   * Creates an active archiver.
   *
   * @param position the stored position, or a new one
   * @param takeoverTimeout how long another node must be silent to count as stopped
   */
  Archiver(
      ArchiveProperties settings,
      ObjectStore objects,
      Store store,
      WriteQueueStatusReader queue,
      WriterService writer,
      ArchivePositionValue position,
      Duration takeoverTimeout) {
    this.settings = settings;
    this.objects = objects;
    this.store = store;
    this.stats = new AtomicReference<>(ArchiveStats.at(objects.toString(), position.upTo()));
    this.worker = new Worker(objects, store, queue, writer, position, takeoverTimeout);
  }

  /** The current status; never blocks. */
  public ArchiveStats stats() {
    return statsAt(System.nanoTime());
  }

  /** Whether the location works and has this store's claim, perhaps from before a restart. */
  public boolean ownsLocation() {
    return worker != null && worker.claimer.hasClaim() && stats().lastError() == null;
  }

  ArchiveStats statsAt(long nanoTime) {
    return isSilent(nanoTime)
        ? stats
            .get()
            .with(objects + " has not responded for " + MAX_SILENCE.toMinutes() + " minutes")
        : stats.get();
  }

  private boolean isSilent(long nanoTime) {
    Long last = activeAt;
    return last != null && nanoTime - last > MAX_SILENCE.toNanos();
  }

  @Override
  public long archivedUpTo() {
    return objects == null ? Long.MAX_VALUE : stats.get().upTo();
  }

  @Override
  public boolean mayDeleteUnarchived() {
    if (!settings.allowGaps() || store == null || !store.isLowOnSpace()) {
      return false;
    }
    Long since = failingSince;
    return !store.hasFreeSpace()
        || isSilent(System.nanoTime())
        || (since != null && System.nanoTime() - since > FAILURE_GRACE_PERIOD.toNanos());
  }

  @Override
  public void recordDeletedUnarchived(long hooks) {
    stats.updateAndGet(now -> now.missing(hooks));
    if (!loggedGaps) {
      loggedGaps = true;
      log.warn(
          "The disk is nearly full and the archive is behind or unreachable; deleting "
              + "delivered hooks without archiving them, {} so far",
          stats.get().missed());
    }
  }

  /** A stop aborts the upload; the next start repeats it. */
  BackgroundTask task() {
    return task;
  }

  private Duration step() throws InterruptedException {
    activeAt = System.nanoTime();
    try {
      return Objects.requireNonNull(worker).step();
    } finally {
      activeAt = null;
    }
  }

  @Override
  public void close() {
    if (objects != null) {
      objects.close();
    }
  }

  private final class Worker {
    private final ObjectStore location;
    private final Duration takeoverTimeout;
    private final LocationOwnership owner;
    private final SegmentWriter segmentWriter;

    private final ArchiveLocationClaimer claimer;

    private volatile @Nullable OwnerGeneration ownGeneration;
    private long nextHeartbeat = System.nanoTime();

    Worker(
        ObjectStore location,
        Store store,
        WriteQueueStatusReader queue,
        WriterService writer,
        ArchivePositionValue position,
        Duration takeoverTimeout) {
      this.location = location;
      this.takeoverTimeout = takeoverTimeout;
      this.owner = new LocationOwnership(location);

      this.segmentWriter =
          new SegmentWriter(
              settings,
              store,
              queue,
              writer,
              location,
              new TransferBandwidthLimiter(BYTES_PER_SECOND, this::heartbeatIfDue),
              position);
      this.claimer =
          new ArchiveLocationClaimer(
              location, owner, segmentWriter, stats, queue.marks().durableSeq(), takeoverTimeout);
    }

    Duration step() throws InterruptedException {
      try {
        return archivePending() ? POLL_INTERVAL : RETRY_DELAY;
      } catch (StorageLocationTakenException e) {
        failed(e);
        log.error("Archiving has stopped: {}", e.getMessage());
        return task.finish();
      } catch (RuntimeException | Error e) {
        segmentWriter.discardUnsealed();
        failed(
            new IOException(
                e instanceof OutOfMemoryError
                    ? "the node ran out of memory"
                    : "the archive thread failed unexpectedly; see the log",
                e));
        throw e;
      }
    }

    /** Uploads the segments that are due. Returns false after a failure. */
    private boolean archivePending() throws StorageLocationTakenException, InterruptedException {
      try {
        // Collect first, so that the lag is reported even while uploads fail.
        segmentWriter.collect();
        publishBacklog();
        OwnerGeneration mine = ownGeneration == null ? acquireOwnership() : ownGeneration;
        if (mine == null) {
          return true;
        }
        heartbeatIfDue();
        SegmentHeader uploaded;
        do {
          uploaded = segmentWriter.uploadIfDue(() -> checkOwner(mine));
          if (uploaded != null) {
            archived(uploaded);
            // Otherwise the lag would read 0 for as long as every read fills a segment.
            segmentWriter.collect();
            // A catch-up can keep this loop going for hours.
            clearFailure();
          }
          publishBacklog();
        } while (uploaded != null && !Thread.currentThread().isInterrupted());
        clearFailure();
        return true;
      } catch (IOException | StoreException e) {
        StorageLocationTakenException.rethrowFrom(e);
        failed(e);
        return false;
      }
    }

    private void archived(SegmentHeader uploaded) {
      ArchiveStats before = stats.getAndUpdate(now -> now.with(uploaded));
      if (before.segments() == 0 || before.lastError() != null) {
        log.info("Archived to {}: everything up to seq {}", location, uploaded.last());
      }
    }

    private void publishBacklog() {
      activeAt = System.nanoTime();
      Long since = segmentWriter.waitingSince();
      long seen = segmentWriter.seenUpTo();
      stats.updateAndGet(now -> now.waiting(since, seen));
    }

    private void clearFailure() {
      if (failingSince != null) {
        failingSince = null;
        loggedGaps = false;
        stats.updateAndGet(now -> now.with((String) null));
      }
    }

    /** Returns null if interrupted. */
    private @Nullable OwnerGeneration acquireOwnership()
        throws IOException, StoreException, InterruptedException {
      ownGeneration = claimer.acquire(this::publishBacklog);
      return ownGeneration;
    }

    private void checkOwner(OwnerGeneration mine) throws IOException {
      if (!owner.isOwner(mine)) {
        throw new StorageLocationTakenException(
            location
                + " is no longer owned by this node; give each node a highwater.archive.to of its own");
      }
    }

    private void heartbeatIfDue() throws IOException {
      activeAt = System.nanoTime();
      OwnerGeneration mine = ownGeneration;
      if (mine == null || System.nanoTime() - nextHeartbeat < 0) {
        return;
      }
      if (!owner.heartbeat(mine)) {
        throw new StorageLocationTakenException(
            location
                + " is no longer owned by this node alone; give each node a highwater.archive.to "
                + "of its own");
      }
      nextHeartbeat = System.nanoTime() + takeoverTimeout.toNanos() / 4;
    }

    private void failed(Exception e) {
      if (Thread.currentThread().isInterrupted()) {
        return;
      }
      if (failingSince == null) {
        failingSince = System.nanoTime();
        log.warn("Archiving failed; hooks stay in the store until it succeeds: {}", e.getMessage());
      }
      stats.updateAndGet(now -> now.with(String.valueOf(e.getMessage())));
    }
  }
}
