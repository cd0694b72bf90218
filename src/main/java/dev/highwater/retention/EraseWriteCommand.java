package dev.highwater.retention;

import dev.highwater.hook.Delivery;
import dev.highwater.hook.HookId;
import dev.highwater.hook.UndeliveredRemoval;
import dev.highwater.hook.UndeliveredRemoval.Reason;
import dev.highwater.queue.ClockHistory;
import dev.highwater.queue.command.Decision;
import dev.highwater.queue.command.ErasedDelivery;
import dev.highwater.queue.command.ErasureCleanupRequest;
import dev.highwater.queue.command.ErasureDispatchLock;
import dev.highwater.queue.command.WriteCommand;
import dev.highwater.queue.rows.EventIndexRows;
import dev.highwater.queue.rows.HookRows;
import dev.highwater.queue.rows.VersionRows;
import dev.highwater.store.HookReader;
import dev.highwater.store.RowKind;
import dev.highwater.store.StorageEngine.Cursor;
import dev.highwater.store.StoreBatch.Purpose;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreHandle;
import dev.highwater.store.codec.ClusterKeyCodec;
import dev.highwater.store.codec.DedupeValue;
import dev.highwater.store.codec.DeliveryCodec;
import dev.highwater.store.codec.HookKeyCodec;
import dev.highwater.store.codec.UnreadableValueException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Deletes hooks and their rows, even with deliveries pending.
 *
 * <p>Due rows stay, because dispatch may be working on them; it is notified and removes them. After
 * a crash, and for deliveries blocked by ordering, dispatch drops the row when it finds the hook
 * missing.
 */
record EraseWriteCommand(
    List<IndexKeysToErase> hooks, ErasureDispatchLock erasures, ClockHistory history)
    implements WriteCommand<EraseWriteCommand.Erased> {
  /** An estimate. */
  private static final int LOG_BYTES_PER_HOOK = 400;

  /** How many hooks were erased, and those of their deliveries that were pending or dead. */
  record Erased(int hooks, List<ErasedDelivery> deliveries) {}

  @Override
  public long bytes() {
    return (long) LOG_BYTES_PER_HOOK * hooks.size();
  }

  /** Erasure is idempotent and need not be undone. */
  @Override
  public boolean isRepeatable() {
    return true;
  }

  /** Nobody repeats it after a restore. */
  @Override
  public Purpose purpose() {
    return Purpose.AWAITED;
  }

  @Override
  public Decision<EraseWriteCommand.Erased> decide(StoreHandle view, long at)
      throws StoreException {
    erasures.begin();
    List<Change> changes = new ArrayList<>();
    List<ErasedDelivery> deliveries = new ArrayList<>();
    List<UndeliveredRemoval> removals = new ArrayList<>();
    int erasedCount = 0;
    for (IndexKeysToErase hook : hooks) {
      int before = changes.size();
      eraseIndexRows(view, changes, hook);
      for (byte[] key : eraseDeliveries(view, changes, hook)) {
        ErasedDelivery delivery = erasePosition(view, changes, hook, key);
        if (delivery != null) {
          deliveries.add(delivery);
          removals.add(new UndeliveredRemoval(Reason.ERASED, hook.source(), null, idOf(hook)));
        }
      }
      // If nothing is left, another erasure or retention was first.
      if (changes.size() > before || HookReader.prefix(view, hook.seq()) != null) {
        erasedCount++;
        changes.add(Change.delete(RowKind.HOOK, HookKeyCodec.hook(hook.seq())));
        eraseDedupeKey(view, changes, hook);
      }
    }
    if (erasedCount > 0) {
      // Marks are dated by the wall clock, but its step forward must not expire them.
      changes.addAll(ErasedEventMarks.of(view, hooks, Math.min(at, history.timeOf(at))));
      changes.add(ErasureCleanupRequest.afterErasure(view, at));
    }
    return Decision.write(changes, new Erased(erasedCount, deliveries)).withRemovals(removals);
  }

  @Override
  public void finished() {
    erasures.end();
  }

  private static void eraseIndexRows(StoreHandle view, List<Change> changes, IndexKeysToErase hook)
      throws StoreException {
    for (byte[] key : hook.keys(RowKind.BY_SOURCE)) {
      changes.addAll(EventIndexRows.removal(view, key, hook.seq()));
      eraseIfPresent(view, changes, RowKind.BY_SOURCE, key);
    }
    for (byte[] key : hook.keys(RowKind.COPY)) {
      eraseIfPresent(view, changes, RowKind.COPY, key);
    }
    eraseIfPresent(view, changes, RowKind.STANDBY, ClusterKeyCodec.standby(hook.seq()));
    eraseIfPresent(view, changes, RowKind.UNREPLICATED, ClusterKeyCodec.unreplicated(hook.seq()));
    for (byte[] key : hook.keys(RowKind.BY_ID)) {
      changes.addAll(VersionRows.removal(view, HookKeyCodec.idOf(key)));
      if (isOwn(RowKind.BY_ID, key, view.get(RowKind.BY_ID, key), hook)) {
        changes.add(Change.delete(RowKind.BY_ID, key));
        changes.add(Change.delete(RowKind.RESTORED, HookKeyCodec.restored(HookKeyCodec.idOf(key))));
      }
    }
  }

  private static void eraseIfPresent(
      StoreHandle view, List<Change> changes, RowKind kind, byte[] key) throws StoreException {
    if (view.get(kind, key) != null) {
      changes.add(Change.delete(kind, key));
    }
  }

  /**
   * An id may lead to a hook that came back from the archive, and a dedupe key may have been taken
   * again. A damaged row serves no other hook.
   */
  private static boolean isOwn(
      RowKind kind, byte[] key, byte @Nullable [] value, IndexKeysToErase hook) {
    if (value == null) {
      return false;
    }
    long seq = HookRows.seqOf(kind, key, value);
    return seq == hook.seq() || seq == 0;
  }

  /** Returns the keys of their due and dead rows. */
  private static List<byte[]> eraseDeliveries(
      StoreHandle view, List<Change> changes, IndexKeysToErase hook) throws StoreException {
    long seq = hook.seq();
    List<byte[]> positions = new ArrayList<>();
    Set<Integer> located = new HashSet<>();
    for (RowKind kind : IndexKeysToErase.POSITION_KINDS) {
      for (byte[] key : hook.keys(kind)) {
        if (view.get(kind, key) != null) {
          located.add(HookKeyCodec.positionOf(key).sinkId());
          positions.add(key);
        }
      }
    }
    try (Cursor cursor = HookReader.deliveries(view, seq).open()) {
      while (cursor.next()) {
        int sink = HookKeyCodec.sinkOfDelivery(cursor.key());
        changes.add(Change.delete(RowKind.DELIVERY, cursor.key()));
        Delivery delivery = deliveryIn(seq, sink, cursor.value());
        if (delivery != null
            && (delivery.state() == Delivery.State.PENDING
                || delivery.state() == Delivery.State.DEAD)
            && !located.contains(sink)) {
          long at = delivery.due();
          boolean dead = delivery.state() == Delivery.State.DEAD;
          positions.add(dead ? HookKeyCodec.dead(sink, at, seq) : HookKeyCodec.due(sink, at, seq));
        }
      }
    }
    return positions;
  }

  /** The due or dead row says how many bytes the delivery was counted with. */
  private static @Nullable ErasedDelivery erasePosition(
      StoreHandle view, List<Change> changes, IndexKeysToErase hook, byte[] key)
      throws StoreException {
    boolean dead = RowKind.DEAD.isPrefixOf(key);
    byte[] value = view.get(dead ? RowKind.DEAD : RowKind.DUE, key);
    if (dead && value == null) {
      return null;
    }
    if (dead) {
      changes.add(Change.delete(RowKind.DEAD, key));
    }
    long bytes =
        value != null && value.length == Long.BYTES
            ? HookKeyCodec.numberOf(value)
            : hook.bodyBytes();
    HookKeyCodec.Position position = HookKeyCodec.positionOf(key);
    return new ErasedDelivery(position.sinkId(), position.at(), hook.seq(), bytes, dead);
  }

  private static @Nullable HookId idOf(IndexKeysToErase hook) {
    List<byte[]> keys = hook.keys(RowKind.BY_ID);
    return keys.isEmpty() ? null : HookKeyCodec.idOf(keys.getFirst());
  }

  /** Null where it does not decode. */
  static @Nullable Delivery deliveryIn(long seq, int sink, byte[] value) {
    try {
      return DeliveryCodec.decode(seq, sink, value);
    } catch (UnreadableValueException e) {
      return null;
    }
  }

  private static void eraseDedupeKey(StoreHandle view, List<Change> changes, IndexKeysToErase hook)
      throws StoreException {
    for (byte[] key : hook.keys(RowKind.DEDUPE)) {
      byte[] stored = view.get(RowKind.DEDUPE, key);
      if (isOwn(RowKind.DEDUPE, key, stored, hook)) {
        changes.add(Change.delete(RowKind.DEDUPE, key));
        DedupeValue value = DedupeValue.decodeOrNull(stored);
        if (value != null) {
          changes.add(
              Change.delete(
                  RowKind.DEDUPE_EXPIRY, HookKeyCodec.dedupeExpiry(value.expiresAt(), key)));
        }
      }
    }
  }
}
