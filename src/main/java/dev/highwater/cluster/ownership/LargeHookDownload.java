package dev.highwater.cluster.ownership;

import dev.highwater.cluster.database.Database;
import dev.highwater.cluster.rows.HookRow;
import dev.highwater.cluster.rows.HookTable;
import dev.highwater.hook.HookId;
import dev.highwater.store.StoreException;
import dev.highwater.store.codec.UnreadableValueException;
import java.util.Collection;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a large hook before it is claimed, so that a slow link holds up neither this member's
 * transactions nor other sinks' claims. Holds one hook at most. Owned by the ownership thread; a
 * virtual thread does the reading.
 *
 * @param <K> what the hook is wanted for
 */
final class LargeHookDownload<K> {
  private static final Logger log = LoggerFactory.getLogger(LargeHookDownload.class);

  /** On a fast link the claim goes on without waiting for the next poll. */
  private static final long WAIT_MILLIS = 200;

  /**
   * A finished download.
   *
   * @param hook null if it is corrupt
   */
  record Result(HookId id, @Nullable HookRow hook) {}

  private record Download<K>(K key, FutureTask<@Nullable Result> task) {}

  private final Database database;
  private final HookTable hooks;
  private @Nullable Download<K> current;

  LargeHookDownload(Database database, HookTable hooks) {
    this.database = database;
    this.hooks = hooks;
  }

  /** Starts unless one is held, and returns whether it has already finished. */
  boolean start(K key, HookId id) {
    if (current != null) {
      return false;
    }
    var task = new FutureTask<@Nullable Result>(() -> read(id));
    current = new Download<>(key, task);
    Thread.ofVirtual().name("highwater-transfer").start(task);
    try {
      return task.get(WAIT_MILLIS, TimeUnit.MILLISECONDS) != null;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException | TimeoutException e) {
      return false; // The caller's next step meets the result.
    }
  }

  private @Nullable Result read(HookId id) throws StoreException {
    try {
      HookRow hook = hooks.download(database, id);
      return hook == null ? null : new Result(id, hook);
    } catch (UnreadableValueException e) {
      log.error(
          "Hook {} is corrupt in the database; its delivery becomes a dead letter: {}",
          id,
          e.getMessage());
      return new Result(id, null);
    }
  }

  boolean isRunningFor(K key) {
    return current != null && current.key().equals(key) && !current.task().isDone();
  }

  /** Null if there is none, or the hook is gone. A failed download is thrown and forgotten. */
  @Nullable Result resultFor(K key) throws StoreException {
    Download<K> download = current;
    if (download == null || !download.key().equals(key) || !download.task().isDone()) {
      return null;
    }
    if (download.task().state() == Future.State.SUCCESS) {
      return download.task().resultNow();
    }
    current = null;
    Throwable cause = download.task().exceptionNow();
    throw cause instanceof StoreException failure
        ? failure
        : new StoreException("cannot read a large hook: " + cause.getMessage(), cause);
  }

  /** Frees the hook that was read for this key. */
  void discard(K key) {
    if (current != null && current.key().equals(key) && current.task().isDone()) {
      current = null;
    }
  }

  /** Frees a hook whose key is no longer among these. */
  void retain(Collection<K> keys) {
    if (current != null && !keys.contains(current.key())) {
      discard(current.key());
    }
  }
}
