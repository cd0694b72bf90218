package dev.highwater.retention.backup;

import dev.highwater.queue.WatermarkSnapshot;
import dev.highwater.retention.objectstore.ObjectStore;
import dev.highwater.retention.objectstore.UploadContent;
import dev.highwater.store.StoreException;
import dev.highwater.store.WriteTap;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uploads the store's writes between snapshots, as the numbered parts of a chain.
 *
 * <p>A part is retried with the same bytes until it is stored, and the next one waits, so a chain
 * has no gap. Parts go while the chain's first snapshot is still being uploaded, but can be
 * restored only once that is complete.
 *
 * <p><b>Threads.</b> {@code highwater-backup-log} uploads, and so does a stop, under the same
 * monitor. The snapshot's thread starts chains, and never takes that monitor or waits for an
 * upload.
 */
final class LogUploader {
  private static final Logger log = LoggerFactory.getLogger(LogUploader.class);

  /** Each request to S3 costs money, and these writes are safe to lose. */
  private static final Duration HOUSEKEEPING_INTERVAL = Duration.ofMinutes(1);

  private final Tappable store;
  private final Supplier<WatermarkSnapshot> marks;
  private final ObjectStore objects;
  private final long capacity;
  private final BooleanSupplier isOwner;
  private final RecoveryPoint recoveryPoint;
  private final Runnable wake;

  private volatile @Nullable Chain chain;
  private volatile @Nullable String error;
  private final AtomicLong sentBytes = new AtomicLong();

  /** The store, as far as the log needs it. */
  @FunctionalInterface
  interface Tappable {
    void tap(WriteTap tap) throws StoreException;
  }

  /** The fields that are not volatile belong to whoever uploads. */
  private static final class Chain {
    final LogBuffer buffer;

    /** The first part that is not known to be stored. */
    volatile LogPosition next;

    volatile boolean hasSnapshot;

    /** Up to when the stored parts are complete. */
    RecoveryPoint.Time completeAt;

    @Nullable Upload unsent;
    long sentSeq;
    long sentNanos;

    Chain(LogBuffer buffer, LogPosition next, RecoveryPoint.Time now) {
      this.buffer = buffer;
      this.next = next;
      this.completeAt = now;
      this.sentNanos = now.nanos();
    }
  }

  private record Upload(UploadContent content, LogBuffer.Cut to, RecoveryPoint.Time completeAt) {}

  /**
   * Creates an uploader that has no chain yet.
   *
   * @param capacity of the buffer in bytes
   * @param isOwner whether no other node can have taken over the location
   * @param wake asks for an {@link #upload} before its time; must not block
   */
  LogUploader(
      Tappable store,
      Supplier<WatermarkSnapshot> marks,
      ObjectStore objects,
      long capacity,
      BooleanSupplier isOwner,
      RecoveryPoint recoveryPoint,
      Runnable wake) {
    this.store = store;
    this.marks = marks;
    this.objects = objects;
    this.capacity = capacity;
    this.isOwner = isOwner;
    this.recoveryPoint = recoveryPoint;
    this.wake = wake;
  }

  /** Why the last upload failed, or null. */
  @Nullable String error() {
    return error;
  }

  long sentBytes() {
    return sentBytes.get();
  }

  boolean hasEnded() {
    Chain current = chain;
    return current != null && current.buffer.hasEnded();
  }

  /** Whether the next upload should not wait for its time. */
  boolean isFilling() {
    Chain current = chain;
    return current != null && !current.buffer.hasEnded() && current.buffer.isFilling();
  }

  /** Whether new writes cannot be restored until there is another snapshot. */
  boolean needsSnapshot() {
    Chain current = chain;
    return current == null || !current.hasSnapshot || current.buffer.hasEnded();
  }

  /**
   * Returns the first part that a checkpoint taken from now on may lack. Starts a chain if the last
   * one has ended.
   *
   * @param unfenced the checkpoint must be discarded if there is a fence after this
   */
  LogPosition beforeCheckpoint(long generation, WatermarkSnapshot unfenced) throws StoreException {
    Chain last = chain;
    if (last != null && !last.buffer.hasEnded()) {
      return last.next;
    }
    var buffer = new LogBuffer(capacity, unfenced.fenceCount(), marks, wake, Arena::ofShared);
    LogPosition first = LogPosition.ofNewChain(generation);
    store.tap(buffer);
    chain = new Chain(buffer, first, recoveryPoint.now());
    if (last != null) {
      if (last.buffer.hasOverflowed()) {
        log.warn("The unsent log exceeded {} MiB; taking a snapshot instead", capacity >> 20);
      }
      last.buffer.drop();
    }
    return first;
  }

  /** The snapshot that followed the last {@link #beforeCheckpoint} can be restored. */
  void snapshotStored() {
    Chain current = chain;
    if (current != null) {
      current.hasSnapshot = true;
      wake.run();
    }
  }

  /**
   * Uploads what is due. Returns false after a failure.
   *
   * @param withHousekeeping whether that is due whatever the time
   */
  synchronized boolean upload(boolean withHousekeeping) {
    Chain current = chain;
    if (current == null) {
      return true;
    }
    try {
      send(current);
      prepare(current, withHousekeeping);
      send(current);
      error = null;
      return true;
    } catch (IOException e) {
      if (current.equals(chain) && !Thread.currentThread().isInterrupted()) {
        if (error == null) {
          log.warn("Uploading the backup's log failed; will retry: {}", e.getMessage());
        }
        error = String.valueOf(e.getMessage());
      }
      return false;
    }
  }

  private void prepare(Chain current, boolean withHousekeeping) throws IOException {
    // Read first, so that whatever was acknowledged before it is settled.
    RecoveryPoint.Time now = recoveryPoint.now();
    LogBuffer.Settled settled = current.buffer.settled();
    RecoveryPoint.Time completeAt = settled.isCurrent() ? now : current.completeAt;
    long from = settled.from();
    long to = settled.to().position();
    boolean isDue =
        withHousekeeping
            || settled.isFilling()
            || settled.to().awaitedSeq() > current.sentSeq
            || now.nanos() - current.sentNanos >= HOUSEKEEPING_INTERVAL.toNanos();
    if (!isDue || from >= to) {
      completed(current, completeAt);
      return;
    }
    var batches = new UploadContent(to - from, () -> current.buffer.open(from, to));
    var part = new LogPart(settled.to().awaitedSeq(), completeAt.shown());
    current.unsent =
        new Upload(part.encode(current.next.object(), batches), settled.to(), completeAt);
    current.sentNanos = now.nanos();
  }

  private void send(Chain current) throws IOException {
    Upload upload = current.unsent;
    if (upload == null) {
      return;
    }
    if (!isOwner.getAsBoolean()) {
      throw new IOException("no recent heartbeat shows that this node still owns " + objects);
    }
    LogPosition position = current.next;
    if (!objects.putUnique(position.object(), upload.content())) {
      current.buffer.drop();
      throw new IOException(position.object() + " in " + objects + " was stored with damage");
    }
    sentBytes.addAndGet(upload.content().length());
    current.unsent = null;
    current.next = position.withPart(position.part() + 1);
    current.sentSeq = upload.to().awaitedSeq();
    current.buffer.release(upload.to().position());
    completed(current, upload.completeAt());
  }

  private void completed(Chain current, RecoveryPoint.Time time) {
    current.completeAt = time;
    if (current.hasSnapshot) {
      recoveryPoint.advanceTo(time);
    }
  }

  /** Frees the buffer. */
  void close() {
    Chain current = chain;
    if (current != null) {
      current.buffer.drop();
    }
  }
}
