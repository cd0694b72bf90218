package dev.highwater.retention.archive;

import dev.highwater.hook.SourceRef;
import dev.highwater.retention.objectstore.ObjectStore;
import dev.highwater.retention.objectstore.S3Properties;
import dev.highwater.retention.objectstore.StorageLocation;
import dev.highwater.store.encryption.Keyring;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the archive. Thread-safe; any call may block on the network. Opens its own connections
 * lazily, so reading and archiving do not block each other.
 */
public final class ArchiveReader implements AutoCloseable {
  private final @Nullable StorageLocation location;
  private final S3Properties s3;
  private final Keyring keyring;
  private @Nullable ObjectStore objects;

  /**
   * Creates a reader.
   *
   * @param location null if archiving is disabled
   */
  public ArchiveReader(@Nullable StorageLocation location, S3Properties s3, Keyring keyring) {
    this.location = location;
    this.s3 = s3;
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
    return SegmentName.list(open()).stream()
        .filter(name -> name.overlaps(from, to))
        .mapToLong(SegmentName::hooks)
        .sum();
  }

  /**
   * Opens a cursor over a source's hooks in arrival order, starting at the position.
   *
   * @throws IOException if the archive is unreadable or disabled
   */
  public ArchiveCursor hooks(SourceRef source, long from, long to, ArchivePosition position)
      throws IOException {
    return new ArchiveCursor(open(), keyring, source, from, to, position);
  }

  private synchronized ObjectStore open() throws IOException {
    if (location == null) {
      throw new IOException("there is no archive: highwater.archive.to is empty");
    }
    if (objects == null) {
      objects = location.open(s3);
    }
    return objects;
  }

  @Override
  public synchronized void close() {
    if (objects != null) {
      objects.close();
    }
  }
}
