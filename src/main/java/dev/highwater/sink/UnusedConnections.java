package dev.highwater.sink;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds the memory of the open connections that have no user. Those over the bound are chosen at
 * random: if sinks deliver in turn, the longest unused one is always the next to be needed. Guarded
 * by the lock of its {@link SharedConnections}.
 */
final class UnusedConnections<T> {
  private static final Logger log = LoggerFactory.getLogger(UnusedConnections.class);

  /** Measured for SQS, whose clients are among the largest. */
  static final int BYTES_PER_CONNECTION = 150 << 10;

  private final String name;
  private final long maxBytes;
  private final Map<T, Long> sizes = new LinkedHashMap<>();
  private final SplittableRandom random = new SplittableRandom(0);
  private long bytes;
  private boolean hasLogged;

  UnusedConnections(String name, long maxBytes) {
    this.name = name;
    this.maxBytes = maxBytes;
  }

  /** Returns the others that must be closed. One that is over the bound by itself stays. */
  List<T> add(T connection, long bufferBytes) {
    long size = BYTES_PER_CONNECTION + bufferBytes;
    List<T> evicted = new ArrayList<>(0);
    while (bytes + size > maxBytes && !sizes.isEmpty()) {
      T other =
          sizes.keySet().stream().skip(random.nextInt(sizes.size())).findFirst().orElseThrow();
      remove(other);
      evicted.add(other);
    }
    sizes.put(connection, size);
    bytes += size;
    if (!evicted.isEmpty() && !hasLogged) {
      hasLogged = true;
      log.warn(
          "Unused {} connections need more than {} MiB, so some are closed and opened again when"
              + " needed. A larger heap avoids that",
          name,
          maxBytes >> 20);
    }
    return evicted;
  }

  void remove(T connection) {
    Long size = sizes.remove(connection);
    bytes -= size == null ? 0 : size;
  }
}
