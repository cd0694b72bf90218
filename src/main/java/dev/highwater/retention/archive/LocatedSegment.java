package dev.highwater.retention.archive;

import dev.highwater.hook.Hook;
import dev.highwater.retention.objectstore.ObjectStore;

/**
 * A segment and the location that holds it.
 *
 * @param locationNumber its number in the cluster; 0 with {@code wal: local}
 */
record LocatedSegment(int locationNumber, ObjectStore objects, SegmentName name) {
  /** Includes the location, so that one {@link ArchivePosition} orders all of them. */
  long generation() {
    return ((long) locationNumber << 16) + name.generation();
  }

  /** A cluster node may have stored its copy long after the hook arrived, at a takeover. */
  long timeOf(Hook hook) {
    return locationNumber == 0 ? hook.at() : hook.content().receivedAt();
  }
}
