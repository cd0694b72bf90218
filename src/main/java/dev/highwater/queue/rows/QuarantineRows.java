package dev.highwater.queue.rows;

import dev.highwater.hook.QuarantineEntry;
import dev.highwater.queue.command.WriteCommand.Change;
import dev.highwater.store.RowKind;
import dev.highwater.store.StoreBatch;
import dev.highwater.store.codec.QuarantineKeyCodec;
import dev.highwater.store.codec.QuarantineKeyCodec.QuarantineRow;
import dev.highwater.store.codec.SplitValue;
import java.util.List;

/**
 * Defines all rows of a quarantine entry in one place, so that writing, rollback and purge stay
 * consistent. Unverified requests never get a dedupe key.
 */
public final class QuarantineRows {
  private QuarantineRows() {}

  /** Adds all rows of an entry to the batch. */
  public static void put(StoreBatch batch, QuarantineEntry entry, SplitValue encoded) {
    batch.put(RowKind.QUARANTINE_ENTRY, QuarantineKeyCodec.entry(entry.id()), encoded);
    batch.put(
        RowKind.QUARANTINE_BY_SOURCE,
        QuarantineKeyCodec.indexRow(QuarantineRow.of(entry)),
        new byte[0]);
  }

  /** The changes that delete an entry. */
  public static List<Change> removal(QuarantineRow row) {
    return List.of(
        Change.delete(RowKind.QUARANTINE_ENTRY, QuarantineKeyCodec.entry(row.id())),
        Change.delete(RowKind.QUARANTINE_BY_SOURCE, QuarantineKeyCodec.indexRow(row)));
  }
}
