package dev.highwater.retention.backup;

import dev.highwater.retention.objectstore.ObjectStore;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Uses the location during a start or a stop, on a thread that can be abandoned. A mount whose
 * server is gone blocks without a timeout, and cannot be interrupted.
 */
final class BoundedCall {
  private BoundedCall() {}

  static <T extends @Nullable Object> T run(ObjectStore objects, Duration maxWait, Callable<T> call)
      throws IOException {
    var result = new FutureTask<T>(call);
    Thread.ofPlatform().name("highwater-backup-call").daemon().start(result);
    try {
      return result.get(maxWait.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      result.cancel(true);
      throw new IOException(objects + " has not responded for " + maxWait.toSeconds() + " s", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the wait was interrupted", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failure) {
        throw failure;
      }
      throw new IllegalStateException("cannot use " + objects, e.getCause());
    }
  }
}
