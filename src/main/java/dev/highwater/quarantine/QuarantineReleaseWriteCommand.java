package dev.highwater.quarantine;

import dev.highwater.queue.command.Decision;
import dev.highwater.queue.command.IncomingHooks;
import dev.highwater.queue.command.WriteCommand;
import dev.highwater.queue.rows.DedupeLookup;
import dev.highwater.queue.rows.QuarantineRows;
import dev.highwater.store.ReadBudget;
import dev.highwater.store.RowKind;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreHandle;
import dev.highwater.store.codec.DedupeValue;
import dev.highwater.store.codec.QuarantineKeyCodec;
import dev.highwater.store.codec.QuarantineKeyCodec.QuarantineRow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Atomically turns a quarantine entry into a hook, or into its parts. Created by {@link
 * QuarantineService#checkEligibility}.
 *
 * @param incoming null for a handshake, which is only removed
 */
public record QuarantineReleaseWriteCommand(QuarantineRow row, @Nullable IncomingHooks incoming)
    implements WriteCommand<QuarantineReleaseOutcome> {

  /** Counts the hook and the entry's undo copy. */
  @Override
  public long bytes() {
    return row.bytes() + (incoming == null ? 0 : incoming.bytes());
  }

  @Override
  public Decision<QuarantineReleaseOutcome> decide(StoreHandle view, long at)
      throws StoreException {
    if (view.get(RowKind.QUARANTINE_BY_SOURCE, QuarantineKeyCodec.indexRow(row)) == null) {
      return Decision.reject(new QuarantineReleaseOutcome.NotFound());
    }
    if (incoming == null) {
      return Decision.write(QuarantineRows.removal(row), new QuarantineReleaseOutcome.Handshake());
    }
    List<IncomingHook> fresh = DedupeLookup.newAmong(view, incoming, at);
    DedupeValue original =
        fresh.isEmpty() ? DedupeLookup.originalOf(view, incoming.first(), at) : null;
    QuarantineReleaseOutcome outcome =
        original == null
            ? new QuarantineReleaseOutcome.Released(fresh.getFirst().content().id())
            : new QuarantineReleaseOutcome.Duplicate(original.id());
    return Decision.write(QuarantineRows.removal(row), outcome).withHooks(incoming);
  }

  /** What writing it takes of the {@link ReadBudget}. */
  public long memoryToWrite() {
    if (incoming == null) {
      return ReadBudget.bytesToWrite(row.bytes());
    }
    long objects = incoming.heapBytes() - incoming.bytes();
    return ReadBudget.bytesToWrite(Math.max(row.bytes(), incoming.bytes())) + objects;
  }

  /** The deliveries that a release adds, unless some of its hooks are duplicates. */
  public int deliveries() {
    return incoming == null
        ? 0
        : incoming.all().stream().mapToInt(hook -> hook.sinkIds().length).sum();
  }

  @Override
  public boolean needsFreeSpace() {
    return incoming != null;
  }
}
