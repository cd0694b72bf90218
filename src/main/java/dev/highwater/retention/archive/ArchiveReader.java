package dev.highwater.retention.archive;

import dev.highwater.hook.SourceRef;
import dev.highwater.net.OutboundProxy;
import dev.highwater.retention.objectstore.ObjectStore;
import dev.highwater.retention.objectstore.S3Properties;
import dev.highwater.retention.objectstore.StorageLocation;
import dev.highwater.store.encryption.Keyring;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads the archive. Thread-safe; any call may block on the network. Opens its own connections
 * lazily, so reading and archiving do not block each other.
 */
public final class ArchiveReader implements AutoCloseable {
  /** Bounds the description, which a replay stores as its note. */
  private static final int MAX_NAMED_GAPS = 3;

  private final @Nullable StorageLocation location;
  private final S3Properties s3;
  private final OutboundProxy proxy;
  private final Keyring keyring;
  private final ArchiveLocations known;
  private final Map<StorageLocation, ObjectStore> opened = new HashMap<>();

  /**
   * Creates a reader for a single node without a proxy.
   *
   * @param location null if archiving is disabled
   */
  public ArchiveReader(@Nullable StorageLocation location, S3Properties s3, Keyring keyring) {
    this(location, s3, OutboundProxy.NONE, keyring, ArchiveLocations.only(location));
  }

  ArchiveReader(
      @Nullable StorageLocation location,
      S3Properties s3,
      OutboundProxy proxy,
      Keyring keyring,
      ArchiveLocations known) {
    this.known = known;
    this.location = location;
    this.s3 = s3;
    this.proxy = proxy;
    this.keyring = keyring;
  }

  /**
   * Estimates the hooks of all sources in a time range, counting each overlapping segment in full.
   *
   * @param from inclusive, in epoch milliseconds
   * @param to inclusive
   * @throws IOException if the archive is unreadable or disabled
   */
  public long count(long from, long to) throws IOException {
    return list(from, to).segments().stream().mapToLong(segment -> segment.name().hooks()).sum();
  }

  /**
   * Opens a cursor over a source's hooks in arrival order, starting at the position.
   *
   * @throws IOException if the archive is unreadable or disabled
   */
  public ArchiveCursor hooks(SourceRef source, long from, long to, ArchivePosition position)
      throws IOException {
    Listing listing = list(from, to);
    return new ArchiveCursor(
        listing.segments(), listing.describeMissing(), keyring, source, from, to, position);
  }

  /** The segments of a time range, and a description of each part that the archive lacks. */
  private record Listing(List<LocatedSegment> segments, List<String> missing) {
    String describeMissing() {
      if (missing.isEmpty()) {
        return "";
      }
      int named = Math.min(missing.size(), MAX_NAMED_GAPS);
      return "hooks of this period may be lacking: "
          + String.join("; ", missing.subList(0, named))
          + (named < missing.size() ? "; --verify-archive lists further gaps" : "");
    }
  }

  private Listing list(long from, long to) throws IOException {
    Map<Integer, StorageLocation> locations = new TreeMap<>(known.list());
    if (location == null && locations.isEmpty()) {
      throw new IOException("there is no archive: highwater.archive.to is empty");
    }
    List<LocatedSegment> segments = new ArrayList<>();
    List<String> missing = new ArrayList<>();
    SegmentName oldest = null;
    for (var numbered : locations.entrySet()) {
      ObjectStore objects = open(numbered.getValue());
      List<SegmentName> names = SegmentName.list(objects);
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
    return new Listing(segments, missing);
  }

  private synchronized ObjectStore open(StorageLocation target) {
    return opened.computeIfAbsent(target, _ -> target.open(s3, proxy));
  }

  @Override
  public synchronized void close() {
    opened.values().forEach(ObjectStore::close);
  }
}
