package dev.highwater.queue.command;

import dev.highwater.hook.Hook;
import dev.highwater.hook.HookId;
import dev.highwater.queue.UnsyncedWriter;
import dev.highwater.store.ColumnFamily;
import dev.highwater.store.RowKind;
import dev.highwater.store.StoreBatch.Purpose;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreHandle;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A durable change other than hook intake, such as to a source, catch URL, quarantine entry or
 * replay job. Previous values are stored in the same group, so an unacknowledged command can be
 * undone after a fence, even across a restart.
 *
 * @param <R> its result
 */
public interface WriteCommand<R> {
  /** Estimated bytes written, counted against the group size. */
  long bytes();

  /**
   * Computes the changes and the result on the writer thread. No other command runs until they are
   * applied.
   *
   * @param view the current store; must not be written to or retained
   * @param at the group's timestamp
   */
  Decision<R> decide(StoreHandle view, long at) throws StoreException;

  /**
   * Whether the command only deletes obsolete rows or derives index rows, and is safe to lose and
   * repeat. Such a command is never undone. Unlike {@link UnsyncedWriter} it may delete hooks,
   * because it runs on the thread that creates all obligations.
   */
  default boolean isRepeatable() {
    return false;
  }

  /** Decides how soon a backup has it. */
  default Purpose purpose() {
    return isRepeatable() ? Purpose.HOUSEKEEPING : Purpose.AWAITED;
  }

  /**
   * Whether it stores a body, and so is refused below min-free as hooks are. All other commands are
   * small, and an operator needs them to free the disk.
   */
  default boolean needsFreeSpace() {
    return false;
  }

  /** Called whether or not the command was applied, to release what {@link #decide} acquired. */
  default void finished() {}

  /** A command that writes these changes whatever the store holds. */
  static WriteCommand<Boolean> of(List<Change> changes) {
    return of(changes, Purpose.AWAITED);
  }

  static WriteCommand<Boolean> of(List<Change> changes, Purpose purpose) {
    return new WriteCommand<>() {
      @Override
      public Purpose purpose() {
        return purpose;
      }

      @Override
      public long bytes() {
        return changes.stream().mapToLong(Change::bytes).sum();
      }

      @Override
      public Decision<Boolean> decide(StoreHandle view, long at) {
        return Decision.write(changes);
      }
    };
  }

  /**
   * A hook stored by a command.
   *
   * @param sinkIds its distinct target sinks
   * @param replay the originating replay job, or null
   * @param restored whether it was stored before, which makes its deliveries redeliveries
   */
  record IncomingHook(
      Hook.Content content, int[] sinkIds, @Nullable HookId replay, boolean restored) {
    public IncomingHook(Hook.Content content, int[] sinkIds, @Nullable HookId replay) {
      this(content, sinkIds, replay, false);
    }
  }

  /**
   * One row's new value.
   *
   * @param value null to remove the row
   */
  record Change(ColumnFamily family, byte[] key, byte @Nullable [] value) {
    /** Puts the value, or deletes the row if it is null. */
    public static Change put(RowKind kind, byte[] key, byte @Nullable [] value) {
      return new Change(kind.familyOf(key), key, value);
    }

    public static Change delete(RowKind kind, byte[] key) {
      return put(kind, key, null);
    }

    public boolean is(RowKind kind) {
      return kind.matches(family, key);
    }

    private long bytes() {
      return key.length + (value == null ? 0L : value.length);
    }
  }
}
