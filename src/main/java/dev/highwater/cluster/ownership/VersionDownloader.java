package dev.highwater.cluster.ownership;

import dev.highwater.cluster.database.Database;
import dev.highwater.cluster.member.ClusterDeliveryGate;
import dev.highwater.cluster.rows.InstalledSinks;
import dev.highwater.cluster.rows.LocalCopyUpdate;
import dev.highwater.cluster.rows.SinkPath;
import dev.highwater.cluster.rows.VersionTable;
import dev.highwater.queue.UnsyncedWriter;
import dev.highwater.queue.rows.SinkIds;
import dev.highwater.queue.rows.VersionRows;
import dev.highwater.store.Store;
import dev.highwater.store.StoreBatch;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreHandle;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Copies a sink's remembered versions into the store when this member gets its lease, since
 * dispatch cannot wait for the database. The gate holds the sink until that is done. Owned by the
 * ownership thread.
 */
final class VersionDownloader {

  /** For so long afterwards, the former holder may still report attempts that were running. */
  private static final long FOLLOW_NANOS = Duration.ofMinutes(1).toNanos();

  private static final class Download {
    private final long epoch;
    private long change;
    private boolean isComplete;
    private long completedAt;

    Download(long epoch) {
      this.epoch = epoch;
    }
  }

  private final Database database;
  private final Store store;
  private final UnsyncedWriter writes;
  private final SinkIds sinkIds;
  private final InstalledSinks sinks;
  private final ClusterDeliveryGate gate;
  private final LocalCopyUpdate.Factory local;
  private final Map<String, Download> downloads = new HashMap<>();

  VersionDownloader(
      Database database,
      Store store,
      UnsyncedWriter writes,
      SinkIds sinkIds,
      InstalledSinks sinks,
      ClusterDeliveryGate gate,
      LocalCopyUpdate.Factory local) {
    this.database = database;
    this.store = store;
    this.writes = writes;
    this.sinkIds = sinkIds;
    this.sinks = sinks;
    this.gate = gate;
    this.local = local;
  }

  /** Reads a page for each sink that needs one, and returns whether more are ready. */
  boolean step() throws StoreException {
    long epoch = gate.epoch();
    downloads.keySet().retainAll(gate.leases());
    boolean more = false;
    for (String sink : gate.leases()) {
      if (gate.currentHold() == null && sinks.isVersioned(sink)) {
        more |= step(sink, epoch);
      }
    }
    return more;
  }

  private boolean step(String sink, long epoch) throws StoreException {
    Download known = downloads.get(sink);
    Download download =
        known == null || known.epoch != epoch || (known.isComplete && !gate.hasVersions(sink))
            ? new Download(epoch)
            : known;
    downloads.put(sink, download);
    if (download.isComplete && System.nanoTime() - download.completedAt > FOLLOW_NANOS) {
      return false;
    }
    List<VersionTable.Row> page =
        database.transaction(
            transaction -> VersionTable.changedAfter(transaction, sink, download.change));
    if (!page.isEmpty()) {
      merge(sink, page);
      download.change = page.getLast().change();
    }
    if (page.size() < VersionTable.PAGE_ROWS && !download.isComplete) {
      download.isComplete = true;
      download.completedAt = System.nanoTime();
      gate.versionsLoaded(sink, epoch);
    }
    return page.size() == VersionTable.PAGE_ROWS;
  }

  void merge(String sink, List<VersionTable.Row> page) throws StoreException {
    int sinkId = sinkIds.idOf(SinkPath.sourceOf(sink), SinkPath.nameOf(sink));
    long now = local.times().stamp().getAsLong();
    long lead = local.times().lead();
    var batch = new StoreBatch();
    local.outcomeLock().lock().lock();
    try {
      try (StoreHandle handle = store.acquire()) {
        for (VersionTable.Row row : page) {
          // An erasure may have been applied since the page was read.
          if (!local.tombstones().isErased(handle, row)) {
            VersionRows.merge(handle, batch, row.toLocal(sinkId, lead), now);
          }
        }
      }
      if (!batch.isEmpty()) {
        writes.write(batch);
      }
    } finally {
      local.outcomeLock().lock().unlock();
    }
  }
}
