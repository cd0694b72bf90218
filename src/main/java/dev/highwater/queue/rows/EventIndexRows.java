package dev.highwater.queue.rows;

import dev.highwater.hook.EventKey;
import dev.highwater.hook.SourceRef;
import dev.highwater.queue.command.WriteCommand.Change;
import dev.highwater.store.RowKind;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreHandle;
import dev.highwater.store.codec.EventIndexCodec;
import dev.highwater.store.codec.HookKeyCodec;
import java.util.ArrayList;
import java.util.List;

/** Reads the event index on behalf of those who change or search it. */
public final class EventIndexRows {

  private EventIndexRows() {}

  /** Returns the deletion of a hook's rows, given its key in the source index. */
  public static List<Change> removal(StoreHandle handle, byte[] sourceKey, long seq)
      throws StoreException {
    EventKey key = EventIndexCodec.decode(handle.get(RowKind.BY_SOURCE, sourceKey));
    return removal(HookKeyCodec.sourceRowOf(sourceKey).source(), seq, key);
  }

  static List<Change> removal(SourceRef source, long seq, EventKey key) {
    return rowsOf(source, seq, key).stream()
        .map(row -> new Change(row.family(), row.key(), null))
        .toList();
  }

  /** Returns the rows that lead from an id and a type to the hook. */
  public static List<Change> rowsOf(SourceRef source, long seq, EventKey key) {
    List<Change> rows = new ArrayList<>(2);
    if (key.hash() != 0) {
      rows.add(
          Change.put(
              RowKind.BY_EVENT,
              EventIndexCodec.byEvent(key.hash(), seq),
              EventIndexCodec.encodeBatch(key)));
    }
    if (key.typeHash() != 0) {
      rows.add(
          Change.put(
              RowKind.BY_TYPE, EventIndexCodec.byType(source, key.typeHash(), seq), new byte[0]));
    }
    return rows;
  }

  /** Like {@link #indexedUpTo}, for types. */
  public static long typesIndexedUpTo(StoreHandle handle, SourceRef source, int rule)
      throws StoreException {
    return EventIndexCodec.decodeProgress(
        handle.get(RowKind.TYPE_INDEX_PROGRESS, EventIndexCodec.typeProgress(source)), rule);
  }

  /** Returns the seq up to which all hooks of the source are known to be indexed by that rule. */
  public static long indexedUpTo(StoreHandle handle, SourceRef source, int rule)
      throws StoreException {
    return EventIndexCodec.decodeProgress(
        handle.get(RowKind.EVENT_INDEX_PROGRESS, EventIndexCodec.progress(source)), rule);
  }
}
