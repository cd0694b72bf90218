package dev.highwater.retention;

import dev.highwater.queue.WriterService;
import dev.highwater.queue.command.Decision;
import dev.highwater.queue.command.WriteCommand;
import dev.highwater.queue.command.WriteCommand.Change;
import dev.highwater.store.StoreBatch.Purpose;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreHandle;
import java.util.List;

/**
 * Passes the changes of a clean-up through the writer, so that they are ordered with all others.
 * They are repeatable commands, which a nearly full disk does not refuse.
 */
record ErasureCleanupWriter(WriterService writer) {
  /** About what one command writes at most; hooks wait behind it. One larger value goes alone. */
  static final int MAX_BYTES = 512 * 1024;

  /** Runs on the writer's thread; see {@link WriteCommand#decide}. */
  interface Changes {
    List<Change> decide(StoreHandle view) throws StoreException;
  }

  /** Returns when the changes, and all that were applied before them, are durable. */
  void commit(Changes changes) throws StoreException {
    commit(Purpose.HOUSEKEEPING, changes);
  }

  void commit(Purpose purpose, Changes changes) throws StoreException {
    var command =
        new WriteCommand<Boolean>() {
          @Override
          public long bytes() {
            return MAX_BYTES;
          }

          @Override
          public boolean isRepeatable() {
            return true;
          }

          @Override
          public Purpose purpose() {
            return purpose;
          }

          @Override
          public Decision<Boolean> decide(StoreHandle view, long at) throws StoreException {
            return Decision.write(changes.decide(view));
          }
        };
    try {
      writer
          .executeInterruptibly(command)
          .orElseThrow(
              refusal -> new StoreException("the queue refused a write: " + refusal.code()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StoreException("the node is stopping", e);
    }
  }
}
