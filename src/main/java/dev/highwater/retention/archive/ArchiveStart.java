package dev.highwater.retention.archive;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.highwater.queue.command.WriteCommand.Change;
import dev.highwater.store.RowKind;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreHandle;
import dev.highwater.store.codec.HookKeyCodec;

/**
 * The seq of the first hook that the store archived. Commands take seqs too, so the seq of the
 * oldest stored hook does not show by itself whether an earlier one was deleted.
 */
final class ArchiveStart {
  /** Also for a store whose first segment an older release wrote. */
  static final long UNKNOWN = 0;

  private ArchiveStart() {}

  static long read(StoreHandle handle) throws StoreException {
    byte[] value = handle.get(RowKind.MARKER, key());
    return value == null || value.length != Long.BYTES ? UNKNOWN : HookKeyCodec.numberOf(value);
  }

  static Change storing(long seq) {
    return Change.put(RowKind.MARKER, key(), HookKeyCodec.number(seq));
  }

  private static byte[] key() {
    return (RowKind.MARKER.prefix() + "archive_start").getBytes(US_ASCII);
  }
}
