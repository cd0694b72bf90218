package dev.highwater.cluster.intake;

import dev.highwater.hook.Hook;
import dev.highwater.hook.IntakeResult;
import dev.highwater.queue.admission.IntakeLimiter;
import java.util.concurrent.CompletableFuture;

/**
 * Stores unverified requests in a cluster, apart from the replicator so that they cannot delay
 * hooks.
 */
@FunctionalInterface
public interface QuarantineIntake {
  /** As {@link dev.highwater.queue.HookSubmitter#quarantine}. */
  CompletableFuture<IntakeResult> quarantine(
      Hook.Content content, String reason, IntakeLimiter.Permit permit);
}
