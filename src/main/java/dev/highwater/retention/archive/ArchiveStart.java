package dev.highwater.retention.archive;

import dev.highwater.queue.command.WriteCommand.Change;
import dev.highwater.store.RowKind;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreHandle;
import dev.highwater.store.codec.HookKeyCodec;
import dev.highwater.store.codec.MetadataKeyCodec;

/**
 * The seq of the first hook that the store archived. Commands take seqs too, so the seq of the
 * oldest stored hook does not show by itself whether an earlier one was deleted.
 */
final class ArchiveStart {
  /** Also for a store whose first segment an older release wrote. */
  static final long UNKNOWN = 0;

  private ArchiveStart() {}

  static long read(StoreHandle handle) throws StoreException {
    byte[] value = handle.get(RowKind.MARKER, MetadataKeyCodec.archiveStart());
    return value == null || value.length != Long.BYTES ? UNKNOWN : HookKeyCodec.numberOf(value);
  }

  static Change storing(long seq) {
    return Change.put(RowKind.MARKER, MetadataKeyCodec.archiveStart(), HookKeyCodec.number(seq));
  }
}
