package dev.highwater.boot;

import dev.highwater.hook.HookId;
import dev.highwater.task.Phase;
import dev.highwater.task.PhasedLifecycle;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Holds claim URLs back until the node can serve them. Dispatch starts before the public port
 * opens, and a consumer may download at once. Thread-safe.
 */
final class ServedClaimUrls extends PhasedLifecycle {
  /** A join may wait for running attempts, so they must not wait for it without end. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(30);

  private final Function<HookId, @Nullable String> urls;
  private final CountDownLatch serving = new CountDownLatch(1);

  ServedClaimUrls(Function<HookId, @Nullable String> urls) {
    super(Phase.SERVING);
    this.urls = urls;
  }

  /** Waits for the end of the start. Null has the attempt retried. */
  @Nullable String urlOf(HookId id) {
    try {
      return serving.await(MAX_WAIT.toNanos(), TimeUnit.NANOSECONDS) ? urls.apply(id) : null;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return null;
    }
  }

  @Override
  protected void onStart() {
    serving.countDown();
  }

  /** The port stays open until the attempts have ended. */
  @Override
  protected void onStop() {}
}
