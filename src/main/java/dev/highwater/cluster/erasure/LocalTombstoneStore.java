package dev.highwater.cluster.erasure;

import dev.highwater.queue.WriterService;
import dev.highwater.queue.command.WriteCommand.Change;
import dev.highwater.store.RowKind;
import dev.highwater.store.Store;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreHandle;
import dev.highwater.store.codec.HookKeyCodec;
import dev.highwater.store.codec.TombstoneCodec;
import dev.highwater.store.codec.TombstoneCodec.LogPosition;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads and writes the tombstones in this node's store. One thread at a time writes. */
final class LocalTombstoneStore {
  private final Store store;
  private final WriterService writer;

  LocalTombstoneStore(Store store, WriterService writer) {
    this.store = store;
    this.writer = writer;
  }

  LogPosition position() throws StoreException {
    try (StoreHandle handle = store.acquire()) {
      byte[] value = handle.get(RowKind.TOMBSTONE, TombstoneCodec.positionKey());
      return value == null ? LogPosition.START : LogPosition.decode(value);
    }
  }

  /** The time of the subject's latest tombstone here, or -1. */
  long latest(TombstoneCodec.Subject subject) throws StoreException {
    try (StoreHandle handle = store.acquire()) {
      return latest(handle, subject);
    }
  }

  static long latest(StoreHandle view, TombstoneCodec.Subject subject) throws StoreException {
    byte[] value = view.get(RowKind.TOMBSTONE, TombstoneCodec.key(subject));
    return value == null ? -1 : HookKeyCodec.numberOf(value);
  }

  /** Durably stores the position together with tombstones, keeping the latest of each subject. */
  void save(LogPosition position, List<Tombstone> tombstones) throws StoreException {
    Map<ByteBuffer, Change> changes = new HashMap<>();
    try (StoreHandle handle = store.acquire()) {
      for (Tombstone tombstone :
          tombstones.stream().sorted(Comparator.comparingLong(Tombstone::createdAt)).toList()) {
        byte[] key = tombstone.key();
        byte[] stored = handle.get(RowKind.TOMBSTONE, key);
        if (stored == null || HookKeyCodec.numberOf(stored) < tombstone.createdAt()) {
          changes.put(
              ByteBuffer.wrap(key),
              Change.put(RowKind.TOMBSTONE, key, HookKeyCodec.number(tombstone.createdAt())));
        }
      }
    }
    List<Change> all = new ArrayList<>(changes.values());
    all.add(Change.put(RowKind.TOMBSTONE, TombstoneCodec.positionKey(), position.encode()));
    new TombstoneWriteCommand(all, false).commit(writer);
  }

  /** The page after the given one; pass an empty page to start. */
  List<Tombstone> next(List<Tombstone> previous) throws StoreException {
    byte[] after = previous.isEmpty() ? TombstoneCodec.positionKey() : previous.getLast().key();
    try (StoreHandle handle = store.acquire()) {
      return handle
          .rows(RowKind.TOMBSTONE)
          .after(after)
          .list(
              TombstoneTable.PAGE_SIZE,
              row ->
                  new Tombstone(
                      TombstoneCodec.subjectOf(row.key()), HookKeyCodec.numberOf(row.value())));
    }
  }

  void expire(List<Tombstone> page, long before) throws StoreException {
    List<Change> expired =
        page.stream()
            .filter(tombstone -> tombstone.createdAt() < before)
            .map(tombstone -> Change.delete(RowKind.TOMBSTONE, tombstone.key()))
            .toList();
    new TombstoneWriteCommand(expired, false).commit(writer);
  }
}
