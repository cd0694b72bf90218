package dev.highwater.cluster.intake;

import dev.highwater.hook.Hook;
import dev.highwater.hook.IngestErrorCode;
import dev.highwater.hook.IntakeResult;
import dev.highwater.queue.HookSubmitter;
import dev.highwater.queue.QueueObserver;
import dev.highwater.queue.admission.IntakeLimiter;
import java.util.concurrent.CompletableFuture;

/**
 * A hook in the replicator's queue. Owned by the replicator thread until its group has committed.
 */
final class HookAwaitingCommit {
  private final Hook.Content content;
  private final int[] sinkIds;
  private final IntakeLimiter.Permit permit;
  private final long deadline;
  private final CompletableFuture<IntakeResult> result = new CompletableFuture<>();
  private boolean mayBeCommitted;
  private int failures;

  HookAwaitingCommit(
      Hook.Content content, int[] sinkIds, IntakeLimiter.Permit permit, long deadline) {
    this.content = content;
    this.sinkIds = sinkIds;
    this.permit = permit;
    this.deadline = deadline;
  }

  Hook.Content content() {
    return content;
  }

  int[] sinkIds() {
    return sinkIds;
  }

  CompletableFuture<IntakeResult> result() {
    return result;
  }

  boolean isLate(long now) {
    return now - deadline > 0;
  }

  boolean mayBeCommitted() {
    return mayBeCommitted;
  }

  void commitSent() {
    mayBeCommitted = true;
  }

  int failures() {
    return failures;
  }

  void transactionFailed() {
    failures++;
  }

  void accept(IntakeResult.Accepted accepted) {
    permit.close();
    result.complete(accepted);
  }

  /** Refuses with that code only if the hook is certainly not stored. */
  void fail(IngestErrorCode code, QueueObserver observer) {
    IngestErrorCode honest = mayBeCommitted ? IngestErrorCode.OUTCOME_UNKNOWN : code;
    permit.close();
    observer.refused(honest);
    result.complete(new IntakeResult.Refused(honest));
  }

  /** Stores it with one copy. If it was committed after all, the upload finds it by its id. */
  void storeLocally(HookSubmitter writer) {
    boolean unknown = mayBeCommitted;
    var _ =
        writer
            .submit(content, sinkIds, permit)
            .thenAccept(
                local ->
                    result.complete(
                        unknown && local instanceof IntakeResult.Refused
                            ? new IntakeResult.Refused(IngestErrorCode.OUTCOME_UNKNOWN)
                            : local));
  }
}
