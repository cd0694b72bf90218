package dev.highwater.retention.archive;

import dev.highwater.hook.SourceRef;
import dev.highwater.net.OutboundProxy;
import dev.highwater.retention.objectstore.LocationOwnership;
import dev.highwater.retention.objectstore.ObjectStore;
import dev.highwater.retention.objectstore.S3Properties;
import dev.highwater.retention.objectstore.SharedObjectStores;
import dev.highwater.retention.objectstore.StorageLocation;
import dev.highwater.store.encryption.Keyring;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads the archive. Thread-safe; any call may block on the network. Opens its own connections
 * lazily, so reading and archiving do not block each other.
 */
public final class ArchiveReader implements AutoCloseable {
  private final @Nullable StorageLocation location;
  private final SharedObjectStores stores;
  private final Keyring keyring;
  private final ArchiveLocations known;
  private final SegmentFile.Space space;

  /**
   * Creates a reader.
   *
   * @param location null if archiving is disabled
   */
  ArchiveReader(
      @Nullable StorageLocation location,
      S3Properties s3,
      OutboundProxy proxy,
      Keyring keyring,
      ArchiveLocations known,
      SegmentFile.Space space) {
    this.space = space;
    this.known = known;
    this.location = location;
    this.stores = new SharedObjectStores(s3, proxy);
    this.keyring = keyring;
  }

  /**
   * An upper bound on a source's hooks in a time range. It counts each overlapping segment in full,
   * and in a range of many segments also the hooks of other sources.
   *
   * @param from inclusive, in epoch milliseconds
   * @param to inclusive
   * @throws IOException if the archive is unreadable or disabled
   */
  public long count(SourceRef source, long from, long to) throws IOException {
    ArchiveListing listing = list(from, to);
    long all = listing.segments().stream().mapToLong(segment -> segment.name().hooks()).sum();
    if (!listing.countsBySource()) {
      return all;
    }
    long own = 0;
    for (LocatedSegment segment : listing.segments()) {
      try (SegmentReader stored = SegmentReader.open(segment.objects(), segment.name())) {
        own += stored.index().hooksOf(source);
      } catch (IOException _) {
        // The replay reports it, after it has restored the hooks before that segment.
        return all;
      }
    }
    return own;
  }

  /** Creates a cursor over a source's hooks in arrival order. Reads nothing yet. */
  public ArchiveCursor hooks(SourceRef source, long from, long to, ArchivePosition position) {
    return new ArchiveCursor(this, new SegmentFile(space), keyring, source, from, to, position);
  }

  /** Whether the disk that cursors keep their segments on is too full for new hooks. */
  public boolean isOutOfSpace() {
    return space.headroom().getAsLong() == 0;
  }

  ArchiveListing list(long from, long to) throws IOException {
    Map<Integer, StorageLocation> locations = new TreeMap<>(known.list());
    if (location == null && locations.isEmpty()) {
      throw new IOException("there is no archive: highwater.archive.to is empty");
    }
    List<LocatedSegment> segments = new ArrayList<>();
    List<String> missing = new ArrayList<>();
    SegmentName oldest = null;

    for (var numbered : locations.entrySet()) {
      ObjectStore objects = stores.open(numbered.getValue());
      List<SegmentName> names = SegmentName.list(objects);
      if (names.isEmpty() && !LocationOwnership.isClaimed(objects)) {
        throw new IOException(objects + " is empty; check that its volume is mounted");
      }
      for (SegmentName name : names) {
        if (name.overlaps(from, to)) {
          segments.add(new LocatedSegment(numbered.getKey(), objects, name));
        }
      }
      for (SegmentGap gap : SegmentGap.among(names)) {
        if (gap.overlaps(from, to)) {
          missing.add(gap + " are missing from " + objects);
        }
      }
      if (!names.isEmpty() && (oldest == null || names.getFirst().from() < oldest.from())) {
        oldest = names.getFirst();
      }
    }
    // A range without a start asks only for what has not expired.
    if (oldest != null && oldest.first() > 1 && from > 0 && from < oldest.from()) {
      missing.addFirst("the archive has no segment before " + Instant.ofEpochMilli(oldest.from()));
    }
    return new ArchiveListing(segments, missing);
  }

  @Override
  public void close() {
    stores.close();
  }
}
