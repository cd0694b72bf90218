package dev.highwater.cluster.leave;

import dev.highwater.cluster.rows.DeliveryRow;
import dev.highwater.cluster.rows.LocalHookReader;
import dev.highwater.hook.Delivery;
import dev.highwater.hook.Hook;
import dev.highwater.queue.rows.HookCopyIndex;
import dev.highwater.store.CorruptionTolerantHookCursor;
import dev.highwater.store.RowKind;
import dev.highwater.store.StorageEngine.Direction;
import dev.highwater.store.Store;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreHandle;
import dev.highwater.store.codec.ArchivePositionValue;
import dev.highwater.store.codec.HookKeyCodec;
import dev.highwater.store.codec.LeaveProgressValue;
import dev.highwater.store.codec.MetadataKeyCodec;
import dev.highwater.store.codec.TransferRow;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** For a forced leave: merges the local copies of each hook. Confined to one thread. */
final class LocalCopyMerger {

  private final Store store;
  private final LocalStoreRewriter rewriter;

  LocalCopyMerger(Store store, LocalStoreRewriter rewriter) {
    this.store = store;
    this.rewriter = rewriter;
  }

  void run() throws StoreException {
    for (long reached = mergeBatch(); reached != 0; reached = mergeBatch()) {
      rewriter.commit(reached);
    }
  }

  /** Returns the last seq read, or 0 at the end. */
  private long mergeBatch() throws StoreException {
    LeaveProgressValue progress = rewriter.progress();
    long seq = 0;
    try (StoreHandle handle = store.acquire();
        var rows =
            new CorruptionTolerantHookCursor(
                handle, progress.cursor() + 1, progress.firstSeq(), Direction.FORWARD)) {
      byte[] archive = handle.get(RowKind.MARKER, MetadataKeyCodec.archived());
      long archivedUpTo = archive == null ? 0 : ArchivePositionValue.decode(archive).upTo();
      for (int read = 0;
          read < LocalStoreRewriter.MAX_ROWS
              && rewriter.batch().size() < LocalStoreRewriter.MAX_BYTES
              && rows.next();
          read++) {
        seq = HookKeyCodec.seqOfHook(rows.key());
        Hook hook = LocalHookReader.decode(seq, rows.value());
        if (hook != null) {
          merge(handle, hook, seq <= archivedUpTo);
        }
      }
    }
    return seq;
  }

  /**
   * The newest readable copy decides the position, since ordered deliveries were imported in order.
   */
  private void merge(StoreHandle handle, Hook hook, boolean archived) throws StoreException {
    Set<Long> copies = new TreeSet<>(HookCopyIndex.seqsOf(handle, hook.content().id()));
    copies.add(hook.seq());
    Map<Integer, Delivery> bySink = new TreeMap<>();
    Set<Integer> discarded = new TreeSet<>();
    for (long seq : copies) {
      if (seq > hook.seq() && LocalHookReader.hook(handle, seq) != null) {
        return;
      }
      for (Delivery delivery : LocalHookReader.deliveries(handle, seq)) {
        bySink.merge(
            delivery.sinkId(),
            delivery,
            (older, newer) -> newer.state() == Delivery.State.TRANSFERRED ? older : newer);
        if (DeliveryRow.isDiscarded(delivery)) {
          discarded.add(delivery.sinkId());
        }
      }
    }
    queueTransferred(handle, hook, bySink, discarded);
    rewriter.add(handle, hook.content(), hook.sinkIds(), bySink.values(), archived);
  }

  /** The member that had them is gone, and this store has not seen them end. */
  private static void queueTransferred(
      StoreHandle handle, Hook hook, Map<Integer, Delivery> bySink, Set<Integer> discarded)
      throws StoreException {
    Set<Integer> sinks = new TreeSet<>(bySink.keySet());
    Arrays.stream(hook.sinkIds()).forEach(sinks::add);
    sinks.removeAll(discarded);
    for (int sink : sinks) {
      Delivery own = bySink.get(sink);
      if ((own == null || own.state() == Delivery.State.TRANSFERRED)
          && handle.get(RowKind.TRANSFER, TransferRow.keyOf(hook.content().id(), sink)) != null) {
        bySink.put(sink, Delivery.pending(hook.seq(), sink, hook.at()));
      }
    }
  }
}
