package dev.highwater.retention.archive;

import dev.highwater.retention.objectstore.LocationOwnership;
import dev.highwater.retention.objectstore.ObjectStore;
import dev.highwater.retention.objectstore.OwnerGeneration;
import dev.highwater.retention.objectstore.StorageLocationTakenException;
import dev.highwater.store.StoreException;
import dev.highwater.store.codec.ArchivePositionValue;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAccumulator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Claims the archive's location at startup, and finds the seq from which to go on there. Confined
 * to the archive thread, except for {@link #hasClaim}.
 */
final class ArchiveLocationClaimer {

  private static final Logger log = LoggerFactory.getLogger(ArchiveLocationClaimer.class);

  private final ObjectStore location;
  private final LocationOwnership owner;
  private final SegmentWriter segmentWriter;
  private final AtomicReference<ArchiveStats> stats;

  /** The durable seq at startup. A segment beyond it means the store was rolled back. */
  private final long lastSeq;

  private final Duration takeoverTimeout;
  private volatile boolean hasClaim;

  ArchiveLocationClaimer(
      ObjectStore location,
      LocationOwnership owner,
      SegmentWriter segmentWriter,
      AtomicReference<ArchiveStats> stats,
      long lastSeq,
      Duration takeoverTimeout) {
    this.location = location;
    this.owner = owner;
    this.segmentWriter = segmentWriter;
    this.stats = stats;
    this.lastSeq = lastSeq;
    this.takeoverTimeout = takeoverTimeout;
  }

  /** Whether the location has this store's claim, perhaps from before a restart. */
  boolean hasClaim() {
    return hasClaim;
  }

  /**
   * Claims the location once no other node is seen there.
   *
   * @return null if interrupted
   */
  @Nullable OwnerGeneration acquire(Runnable publishBacklog)
      throws IOException, StoreException, InterruptedException {
    ArchivePositionValue position = segmentWriter.position();
    // Store the archive id first, so that the claim is recognised after a crash.
    segmentWriter.savePosition(position);
    OwnerGeneration last = owner.latest();
    hasClaim = last != null && last.id().equals(position.archive());
    if (last != null && hasClaim) {
      // Before the wait, during which retention would delete what the location lacks.
      resumeAfterLastSegment(last.generation());
      position = segmentWriter.position();
      segmentWriter.collect();
      publishBacklog.run();
    }
    if (last != null && owner.detectsActivity(last, takeoverTimeout)) {
      if (Thread.currentThread().isInterrupted()) {
        return null;
      }
      throw new StorageLocationTakenException(
          "another node or a backup is writing to "
              + location
              + "; give the archive of each node a highwater.archive.to of its own");
    }
    long newest = last == null ? lastGeneration() : last.generation();
    boolean hasRemnant = last == null && hasOnlyLastSegment(position.upTo());
    if ((newest == 0 && position.upTo() > 0) || hasRemnant) {
      startOver();
    }
    // Within one generation, readers keep the order and skip the second copy of a hook.
    long next = hasRemnant ? newest : newest + 1;
    OwnerGeneration mine =
        last != null && last.id().equals(position.archive()) && !isAhead(last, position.upTo())
            ? last
            : claim(position, next);
    GenerationEnds.record(location, mine.generation());
    segmentWriter.setGeneration(mine.generation());
    hasClaim = true;
    return mine;
  }

  /** The location is new or was emptied, so the store may have the only copy of its hooks. */
  private void startOver() throws IOException, StoreException, InterruptedException {
    long upTo = segmentWriter.rewindToOldest();
    if (upTo < stats.getAndUpdate(now -> now.rewound(upTo)).upTo()) {
      log.warn("{} is empty, so all hooks in the store are archived again", location);
    }
  }

  /** The location may be an older copy, or the node may have used another meanwhile. */
  private void resumeAfterLastSegment(long generation)
      throws IOException, StoreException, InterruptedException {
    long upTo = segmentWriter.position().upTo();
    var furthest = new AtomicReference<SegmentName>();
    SegmentName.forEach(
        location,
        name -> {
          SegmentName known = furthest.get();
          if (name.generation() == generation && (known == null || name.last() > known.last())) {
            furthest.set(name);
          }
        });
    SegmentName end = furthest.get();
    if (end == null && upTo > 0 && lastGeneration() == 0) {
      startOver();
    } else if (end != null && end.last() < upTo) {
      long from = segmentWriter.rewindToEndOf(end);
      stats.updateAndGet(now -> now.rewound(from));
      log.warn(
          "{} lacks seqs {}-{}, so those that are still in the store are archived again",
          location,
          end.last() + 1,
          upTo);
    }
  }

  /** Whether the location was emptied while this store's last segment was on its way. */
  private boolean hasOnlyLastSegment(long upTo) throws IOException {
    var segments = new AtomicLong();
    var isLast = new AtomicBoolean();
    SegmentName.forEach(
        location,
        name -> {
          segments.incrementAndGet();
          isLast.set(name.first() > 1 && name.last() == upTo);
        });
    return segments.get() == 1 && isLast.get();
  }

  /** The last generation that has segments; its number must not be reused. */
  private long lastGeneration() throws IOException {
    var last = new LongAccumulator(Math::max, 0);
    SegmentName.forEach(location, name -> last.accumulate(name.generation()));
    return last.get();
  }

  private OwnerGeneration claim(ArchivePositionValue position, long generation) throws IOException {
    var mine = new OwnerGeneration(position.archive(), generation, 1);
    if (!owner.claim(mine)) {
      throw new StorageLocationTakenException(
          "another node has just claimed the archive location " + location);
    }
    return mine;
  }

  /**
   * Whether the archive is further ahead than a crash explains, which means the store was rolled
   * back and may reuse seqs. A crash only leaves segments that start at the stored position.
   */
  private boolean isAhead(OwnerGeneration previous, long upTo) throws IOException {
    var isAhead = new AtomicBoolean();
    SegmentName.forEach(
        location,
        name -> {
          if (name.generation() == previous.generation()
              && (name.last() > lastSeq || name.first() > upTo + 1)) {
            isAhead.set(true);
          }
        });
    return isAhead.get();
  }
}
