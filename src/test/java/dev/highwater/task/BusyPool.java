package dev.highwater.task;

import static org.awaitility.Awaitility.await;

import dev.highwater.hook.SourceRef;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;

/** Holds all threads of the attempts' pool until it is closed. */
public final class BusyPool implements AutoCloseable {
  private final CompletableFuture<Boolean> finish = new CompletableFuture<>();

  public BusyPool() {
    for (int i = 0; i < 3 * Runtime.getRuntime().availableProcessors(); i++) {
      var source = new SourceRef("busy" + i, "busy");
      var busy = new FutureTask<>(() -> CostlyWorkPool.ATTEMPTS.run(source, 0, finish::join));
      Thread holder = Thread.ofPlatform().daemon().start(busy);
      await().until(() -> isWaiting(holder));
    }
  }

  public static boolean isWaiting(Thread thread) {
    return switch (thread.getState()) {
      case WAITING, TIMED_WAITING -> true;
      default -> false;
    };
  }

  @Override
  public void close() {
    finish.complete(true);
  }
}
