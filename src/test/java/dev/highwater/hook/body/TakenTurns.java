package dev.highwater.hook.body;

import static org.awaitility.Awaitility.await;

import dev.highwater.hook.SourceRef;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;

/** Holds all of the attempts' turns for the largest bodies until it is closed. */
public final class TakenTurns implements AutoCloseable {
  private final CompletableFuture<Boolean> finish = new CompletableFuture<>();

  public TakenTurns() {
    for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
      var busy =
          new FutureTask<>(
              () ->
                  LargeBodyTurns.OF_ATTEMPTS.runInterruptibly(SourceRef.of("busy"), finish::join));
      Thread holder = Thread.ofPlatform().daemon().start(busy);
      await().until(() -> holder.getState() == Thread.State.WAITING);
    }
  }

  @Override
  public void close() {
    finish.complete(true);
  }
}
