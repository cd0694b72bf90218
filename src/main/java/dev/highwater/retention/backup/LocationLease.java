package dev.highwater.retention.backup;

import dev.highwater.retention.objectstore.LocationOwnership;
import dev.highwater.retention.objectstore.ObjectStore;
import dev.highwater.retention.objectstore.StorageLocationTakenException;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this node the owner of its backup location. Another node takes over only after it has seen
 * no heartbeat for {@code take-over-after}, so each heartbeat is a lease for that long, and a part
 * of the log needs no request of its own to check the owner.
 *
 * <p>Any thread may call {@link #isHeld} and {@link #cleanupError}. One thread at a time may call
 * the rest.
 */
final class LocationLease {
  static final int HEARTBEATS_PER_TAKEOVER = 4;

  private final ObjectStore location;
  private final LocationOwnership owner;
  private final Duration takeOverAfter;
  private long nextHeartbeat = System.nanoTime();
  private volatile long heldUntil = nextHeartbeat;
  private volatile @Nullable String cleanupError;

  /** The directory is as for {@link LocationOwnership}. */
  LocationLease(ObjectStore location, Duration takeOverAfter, @Nullable String directory) {
    this.location = location;
    this.owner = new LocationOwnership(location, directory);
    this.takeOverAfter = takeOverAfter;
  }

  boolean isHeld() {
    return heldUntil - System.nanoTime() > 0;
  }

  /** Why old heartbeats pile up, or null. */
  @Nullable String cleanupError() {
    return cleanupError;
  }

  /** In monotonic nanoseconds. */
  long nextHeartbeat() {
    return nextHeartbeat;
  }

  void checkOwner(StoreGeneration mine) throws IOException {
    if (!owner.isOwner(mine.asOwner())) {
      throw lost(" is no longer owned by this node; restart for details");
    }
  }

  /**
   * Watches for a process on a copy of this data directory. A new generation has no heartbeats, and
   * neither has one that was {@linkplain #release released}, so there is nothing to wait for. Nor
   * is there after a crash of a process on this very directory, since this one has its lock.
   */
  boolean isUsedByCopy(StoreGeneration mine) throws IOException {
    return owner.hasHeartbeatFromElsewhere(mine.asOwner())
        && owner.detectsActivity(mine.asOwner(), takeOverAfter.dividedBy(2));
  }

  /** Returns whether a heartbeat was due. */
  boolean renewIfDue(StoreGeneration mine) throws IOException {
    long began = System.nanoTime();
    if (began - nextHeartbeat < 0) {
      return false;
    }
    nextHeartbeat = began + takeOverAfter.toNanos() / HEARTBEATS_PER_TAKEOVER;
    try {
      if (!owner.heartbeat(mine.asOwner())) {
        throw lost(" is also used by another node; restart for details");
      }
      cleanupError = null;
    } catch (LocationOwnership.OldHeartbeatException e) {
      cleanupError = e.getMessage();
    }
    heldUntil = began + takeOverAfter.toNanos();
    return true;
  }

  /** Call when this process will write nothing more. */
  void release(StoreGeneration mine) throws IOException {
    heldUntil = System.nanoTime();
    owner.removeLastHeartbeat(mine.asOwner());
  }

  private StorageLocationTakenException lost(String how) {
    heldUntil = System.nanoTime();
    return new StorageLocationTakenException(location + how);
  }
}
