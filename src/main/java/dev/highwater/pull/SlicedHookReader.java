package dev.highwater.pull;

import dev.highwater.hook.Hook;
import dev.highwater.hook.HookId;
import dev.highwater.sink.pull.PullMessage;
import dev.highwater.store.StoreException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the hooks of leases in order, a slice at a time. A lease knows only the size of its body,
 * so the slices grow only while the headers are ordinary. Confined to one thread.
 */
final class SlicedHookReader {
  private static final int MIN_SLICE = 16;
  private static final int MAX_SLICE = 128;
  private static final int ORDINARY_HEADERS = 100;

  /** Estimated: two strings and an entry in a map. */
  private static final int BYTES_PER_HEADER = 150;

  private final LeaseBoard board;
  private final List<Lease> leases;
  private Map<HookId, Hook.Content> slice = Map.of();
  private int position;
  private int sliceEnd;
  private int nextSize = MIN_SLICE;

  SlicedHookReader(LeaseBoard board, List<Lease> leases) {
    this.board = board;
    this.leases = leases;
  }

  /** What very many headers take on the heap, beyond their bytes. */
  static long surplusHeapOf(PullMessage message) {
    return (long) BYTES_PER_HEADER * Math.max(0, message.headers().size() - ORDINARY_HEADERS);
  }

  /** The next lease's hook; null if it cannot be read. */
  Hook.@Nullable Content next() throws StoreException {
    if (position == sliceEnd) {
      sliceEnd = Math.min(leases.size(), position + nextSize);
      slice = board.load(leases.subList(position, sliceEnd));
      boolean isOrdinary =
          slice.values().stream().allMatch(hook -> hook.headers().size() <= ORDINARY_HEADERS);
      nextSize = isOrdinary ? Math.min(MAX_SLICE, 8 * nextSize) : MIN_SLICE;
    }
    return slice.get(leases.get(position++).id().hookId());
  }
}
