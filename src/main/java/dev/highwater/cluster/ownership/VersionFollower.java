package dev.highwater.cluster.ownership;

import dev.highwater.cluster.database.Database;
import dev.highwater.cluster.member.ClusterDeliveryGate;
import dev.highwater.cluster.rows.InstalledSinks;
import dev.highwater.cluster.rows.VersionTable;
import dev.highwater.store.StoreException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/**
 * Copies the versions of the sinks whose lease this member does not have. Otherwise only the
 * database would have them once their holder has gone. Delivery never waits for this. Owned by the
 * ownership thread.
 */
final class VersionFollower {
  private static final long INTERVAL_NANOS = Duration.ofSeconds(2).toNanos();

  /** The ownership thread has more urgent work. */
  private static final int MAX_SINKS_PER_STEP = 8;

  private final Database database;
  private final InstalledSinks sinks;
  private final ClusterDeliveryGate gate;
  private final VersionDownloader downloader;

  /** Both have at most one entry for each installed sink. */
  private final Map<String, Long> lastChanges = new HashMap<>();

  private final Queue<String> changed = new ArrayDeque<>();
  private long epoch = -1;
  private long nextLookAt = System.nanoTime();

  VersionFollower(
      Database database,
      InstalledSinks sinks,
      ClusterDeliveryGate gate,
      VersionDownloader downloader) {
    this.database = database;
    this.sinks = sinks;
    this.gate = gate;
    this.downloader = downloader;
  }

  /** Copies about a page, and returns whether it has found more. */
  boolean step() throws StoreException {
    if (gate.currentHold() != null) {
      return false;
    }
    if (epoch != gate.epoch()) {
      epoch = gate.epoch();
      lastChanges.clear();
      changed.clear();
    }
    if (changed.isEmpty() && System.nanoTime() - nextLookAt >= 0) {
      nextLookAt = System.nanoTime() + INTERVAL_NANOS;
      findChanged();
    }
    int rows = 0;
    for (int i = 0;
        i < MAX_SINKS_PER_STEP && rows < VersionTable.PAGE_ROWS && !changed.isEmpty();
        i++) {
      rows += copyPage(changed.remove());
    }
    return !changed.isEmpty();
  }

  private void findChanged() throws StoreException {
    Map<String, Long> followed = new HashMap<>();
    for (String sink : sinks.versioned()) {
      followed.put(sink, lastChanges.getOrDefault(sink, 0L));
    }
    lastChanges.keySet().retainAll(followed.keySet());
    followed.keySet().removeAll(gate.leases());
    if (!followed.isEmpty()) {
      changed.addAll(
          database.transaction(transaction -> VersionTable.changedSinks(transaction, followed)));
    }
  }

  private int copyPage(String sink) throws StoreException {
    long after = lastChanges.getOrDefault(sink, 0L);
    List<VersionTable.Row> page =
        database.transaction(transaction -> VersionTable.changedAfter(transaction, sink, after));
    if (!page.isEmpty()) {
      downloader.merge(sink, page);
      lastChanges.put(sink, page.getLast().change());
    }
    if (page.size() == VersionTable.PAGE_ROWS) {
      changed.add(sink);
    }
    return page.size();
  }
}
