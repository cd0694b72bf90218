package dev.highwater.ingest.claim;

import dev.highwater.hook.HookId;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Records the downloads that came after their hook had left the store. Thread-safe. */
public final class LateClaimLog {
  private final AtomicReference<@Nullable Downloads> pending = new AtomicReference<>();

  /** How many there were, and the hook of the last. */
  public record Downloads(long count, HookId lastHook) {}

  public void record(HookId hook) {
    pending.updateAndGet(before -> new Downloads(before == null ? 1 : before.count() + 1, hook));
  }

  /** Returns those since the previous call, or null if there were none. */
  public @Nullable Downloads take() {
    return pending.getAndSet(null);
  }
}
