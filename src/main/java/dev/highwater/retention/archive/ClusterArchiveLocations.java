package dev.highwater.retention.archive;

import dev.highwater.retention.objectstore.StorageLocation;
import java.io.IOException;
import java.util.Map;

/** Lists where the nodes of a cluster have archived, past nodes included. Thread-safe. */
@FunctionalInterface
public interface ClusterArchiveLocations {
  /** By a number from 1 to 32,767 that is the same at every node. */
  Map<Integer, StorageLocation> list() throws IOException;
}
