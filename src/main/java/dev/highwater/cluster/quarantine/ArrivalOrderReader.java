package dev.highwater.cluster.quarantine;

import dev.highwater.cluster.quarantine.LocalQuarantineStore.Copy;
import dev.highwater.store.StoreException;
import dev.highwater.store.codec.QuarantineKeyCodec.QuarantineRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One pass over this node's quarantine entries, each source's in the order of their arrival. The
 * store has a peer's entries behind later ones of its own, and a release follows the order of the
 * upload. Not thread-safe.
 */
final class ArrivalOrderReader {
  /** About a megabyte. A copy that came more entries late than this stays out of order. */
  private static final int READ_AHEAD = 4_096;

  private record Placed(int source, long arrival, Copy copy) {}

  private final LocalQuarantineStore local;
  private final NavigableSet<Placed> ahead =
      new TreeSet<>(
          Comparator.comparingInt(Placed::source)
              .thenComparingLong(Placed::arrival)
              .thenComparingLong(placed -> placed.copy().row().seq()));
  private @Nullable QuarantineRow lastRead;
  private int source;
  private long latestArrival;

  ArrivalOrderReader(LocalQuarantineStore local) {
    this.local = local;
  }

  /** The next batch, which stays the next until it is removed; empty at the end. */
  List<Copy> peek() throws StoreException {
    for (boolean more = true; more && ahead.size() < READ_AHEAD; ) {
      List<Copy> read = local.after(lastRead);
      read.forEach(this::add);
      more = !read.isEmpty();
    }
    List<Copy> batch = new ArrayList<>();
    long bytes = 0;
    for (Placed next : ahead) {
      if (batch.size() == QuarantineTable.PAGE_SIZE || bytes >= QuarantineTable.BATCH_BYTES) {
        break;
      }
      batch.add(next.copy());
      bytes += next.copy().row().bytes();
    }
    return batch;
  }

  void remove(List<Copy> batch) {
    batch.forEach(_ -> ahead.removeFirst());
  }

  private void add(Copy copy) {
    if (lastRead == null || !lastRead.source().equals(copy.row().source())) {
      source++;
      latestArrival = 0;
    }
    lastRead = copy.row();
    long arrival = copy.row().id().unixMillis();
    latestArrival = Math.max(latestArrival, arrival);
    // One that the database never had may be dated by this node's clock, so it keeps its place.
    ahead.add(new Placed(source, copy.replicated() ? arrival : latestArrival, copy));
  }
}
