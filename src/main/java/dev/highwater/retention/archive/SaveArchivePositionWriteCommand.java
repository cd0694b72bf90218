package dev.highwater.retention.archive;

import dev.highwater.hook.HookId;
import dev.highwater.queue.command.Decision;
import dev.highwater.queue.command.WriteCommand;
import dev.highwater.store.RowKind;
import dev.highwater.store.StoreHandle;
import dev.highwater.store.codec.ArchivePositionValue;
import dev.highwater.store.codec.HookKeyCodec;
import dev.highwater.store.codec.MetadataKeyCodec;
import java.util.ArrayList;
import java.util.List;

/**
 * Stores the archive position. If a crash loses it, some hooks are archived twice.
 *
 * @param skipped hooks restored from the archive that the segment skipped
 * @param start the {@link ArchiveStart} to store with the first segment; otherwise unknown
 */
record SaveArchivePositionWriteCommand(
    ArchivePositionValue position, List<HookId> skipped, long start)
    implements WriteCommand<Boolean> {
  private static final int LOG_BYTES_PER_ROW = 48;

  @Override
  public long bytes() {
    return (long) LOG_BYTES_PER_ROW * (skipped.size() + 2);
  }

  /** It lets retention remove hooks, so it must get through on a full disk. */
  @Override
  public boolean isRepeatable() {
    return true;
  }

  @Override
  public Decision<Boolean> decide(StoreHandle view, long at) {
    List<Change> changes = new ArrayList<>();
    changes.add(Change.put(RowKind.MARKER, MetadataKeyCodec.archived(), position.encode()));
    if (start != ArchiveStart.UNKNOWN) {
      changes.add(ArchiveStart.storing(start));
    }
    skipped.forEach(id -> changes.add(Change.delete(RowKind.RESTORED, HookKeyCodec.restored(id))));
    return Decision.write(changes);
  }
}
