package dev.highwater.replay.deadletter;

import dev.highwater.hook.Delivery;
import dev.highwater.hook.HookHead;
import dev.highwater.hook.SourceRef;
import dev.highwater.queue.WriteQueueStatusReader;
import dev.highwater.queue.command.StaleReadDetector;
import dev.highwater.store.HookReader;
import dev.highwater.store.RowKind;
import dev.highwater.store.RowScan;
import dev.highwater.store.Store;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreHandle;
import dev.highwater.store.codec.HookKeyCodec;
import dev.highwater.store.codec.UnreadableValueException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads failed deliveries from this node's store. A position's limit is the scan's start time. */
public final class LocalFailedDeliveryReader implements FailedDeliveryReader {

  private final Store store;
  private final WriteQueueStatusReader queue;
  private final DeadLetterReader names;

  public LocalFailedDeliveryReader(Store store, WriteQueueStatusReader queue) {
    this.store = store;
    this.queue = queue;
    this.names = new DeadLetterReader(store);
  }

  @Override
  public Page page(SourceRef source, String sink, Scan scan, @Nullable Position from)
      throws StoreException {
    Integer sinkId = names.sinkId(source, sink);
    if (sinkId == null) {
      return Page.END;
    }
    var detector = new StaleReadDetector(queue);
    long began = from == null ? queue.stamp() : from.limit();
    Predicate<Delivery> wasDead =
        delivery -> delivery.state() == Delivery.State.DEAD && diedBefore(delivery.due(), began);
    Page page;
    try (StoreHandle handle = store.acquire()) {
      var read = new PageRead(handle, sinkId, began, detector.durableSeq());
      page =
          switch (scan) {
            case FAILING -> read.failing(from);
            case NEWEST_DEAD, OLDEST_DEAD -> read.dead(scan, from, wasDead);
          };
    }
    detector.requireValid();
    return page;
  }

  private static List<HookKeyCodec.Position> positions(RowScan rows, int limit)
      throws StoreException {
    try {
      return rows.list(limit, row -> HookKeyCodec.positionOf(row.key()));
    } catch (UnreadableValueException e) {
      throw new StoreException("the index of a sink's deliveries is corrupt", e);
    }
  }

  @Override
  public Map<Long, HookHead> heads(List<Long> seqs) throws StoreException {
    var detector = new StaleReadDetector(queue);
    Map<Long, HookHead> heads = new HashMap<>();
    try (StoreHandle handle = store.acquire()) {
      for (long seq : seqs) {
        HookHead head = seq > detector.durableSeq() ? null : HookReader.headIfSound(handle, seq);
        if (head != null) {
          heads.put(seq, head);
        }
      }
    }
    detector.requireValid();
    return heads;
  }

  /** A timestamp in the future is from before a start with a wrong clock, so it is old too. */
  private boolean diedBefore(long diedAt, long began) {
    return diedAt <= began || diedAt > queue.stamp();
  }

  private record PageRead(StoreHandle handle, int sinkId, long began, long durableSeq) {

    /**
     * Delays grow, so the latest due rows have failed most often: the scan goes back from them to
     * the present. It then reads the overdue rows from the first, which is where the head of a
     * serial sink stays.
     */
    Page failing(@Nullable Position from) throws StoreException {
      Predicate<Delivery> wanted =
          delivery -> delivery.isFailing() && delivery.redeliveredAt() < began;
      byte[] present = HookKeyCodec.due(sinkId, began, 0);
      byte[] last =
          from == null
              ? HookKeyCodec.afterDue(sinkId)
              : HookKeyCodec.due(sinkId, from.at(), from.seq());
      if (from != null && from.at() < began) {
        return read(handle.rows(RowKind.DUE).after(last).below(present), wanted, null);
      }
      return read(
          handle.rows(RowKind.DUE).from(present).below(last).backward(),
          wanted,
          new Position(0, 0, began));
    }

    Page dead(Scan scan, @Nullable Position from, Predicate<Delivery> wanted)
        throws StoreException {
      byte[] first = HookKeyCodec.dead(sinkId, 0, 0);
      byte[] end = HookKeyCodec.ofSink(RowKind.DEAD, sinkId + 1);
      byte[] last = from == null ? null : HookKeyCodec.dead(sinkId, from.at(), from.seq());
      RowScan rows = handle.rows(RowKind.DEAD);
      return read(
          scan == Scan.OLDEST_DEAD
              ? rows.after(last == null ? first : last).below(end)
              : rows.from(first).below(last == null ? end : last).backward(),
          wanted,
          null);
    }

    /**
     * @param afterwards where to continue when these rows end
     */
    private Page read(RowScan rows, Predicate<Delivery> wanted, @Nullable Position afterwards)
        throws StoreException {
      List<HookKeyCodec.Position> found = positions(rows, PAGE_ROWS);
      if (found.isEmpty()) {
        return new Page(List.of(), afterwards);
      }
      var values =
          handle.multiGet(
              RowKind.DELIVERY,
              found.stream().map(row -> HookKeyCodec.delivery(row.seq(), sinkId)).toList());
      List<Delivery> deliveries = new ArrayList<>();
      for (int i = 0; i < found.size(); i++) {
        Delivery delivery = DeadLetterReader.decode(found.get(i).seq(), sinkId, values.get(i));
        if (delivery != null && delivery.seq() <= durableSeq && wanted.test(delivery)) {
          deliveries.add(delivery);
        }
      }
      HookKeyCodec.Position last = found.getLast();
      return new Page(
          deliveries,
          found.size() < PAGE_ROWS ? afterwards : new Position(last.at(), last.seq(), began));
    }
  }
}
