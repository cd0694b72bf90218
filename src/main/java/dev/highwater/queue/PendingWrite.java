package dev.highwater.queue;

import dev.highwater.hook.Hook;
import dev.highwater.hook.IngestErrorCode;
import dev.highwater.hook.IntakeResult;
import dev.highwater.hook.SourceRef;
import dev.highwater.queue.admission.IntakeLimiter;
import dev.highwater.queue.admission.QuarantineQuota;
import dev.highwater.queue.command.CommittedWrite;
import dev.highwater.queue.command.WriteCommand;
import dev.highwater.queue.command.WriteCommandResult;
import java.util.concurrent.CompletableFuture;

/**
 * An item in the writer's queue. The writer or the syncer completes it exactly once, releasing its
 * permit first.
 */
sealed interface PendingWrite extends WaitingCaller {
  /** The latest time its commit may start, in monotonic nanoseconds. */
  long deadline();

  /** Bytes counted against the group size. */
  long bytes();

  /** When it was queued, monotonic nanoseconds. */
  long queuedAt();

  /** Returns the caller without the body, so that bodies are not retained during a slow fsync. */
  WaitingCaller applied();

  /** Whether it reads the store and must see every earlier write. */
  default boolean needsOwnGroup() {
    return this instanceof PendingCommand || this instanceof PendingCommitted;
  }

  /** A hook waiting to be written. */
  record PendingHook(
      Hook.Content content,
      int[] sinkIds,
      IntakeLimiter.Permit permit,
      long deadline,
      long queuedAt,
      CompletableFuture<IntakeResult> future)
      implements PendingWrite {
    @Override
    public long bytes() {
      return content.body().length;
    }

    @Override
    public void complete(IntakeResult answer) {
      permit.close();
      future.complete(answer);
    }

    @Override
    public WaitingCaller applied() {
      permit.releaseBytes();
      return new AppliedHook(permit, future);
    }
  }

  /** A hook whose rows are in the store. */
  record AppliedHook(IntakeLimiter.Permit permit, CompletableFuture<IntakeResult> future)
      implements WaitingCaller {
    @Override
    public void complete(IntakeResult answer) {
      permit.close();
      future.complete(answer);
    }
  }

  /** An unverified request with reserved quarantine quota, waiting to be written. */
  record PendingQuarantine(
      Hook.Content content,
      String reason,
      long quotaBytes,
      QuarantineQuota quota,
      IntakeLimiter.Permit permit,
      long deadline,
      long queuedAt,
      CompletableFuture<IntakeResult> future)
      implements PendingWrite {
    @Override
    public long bytes() {
      return content.body().length;
    }

    @Override
    public void complete(IntakeResult answer) {
      permit.close();
      quota.settled(content.source(), quotaBytes, answer instanceof IntakeResult.Accepted);
      future.complete(answer);
    }

    @Override
    public WaitingCaller applied() {
      permit.releaseBytes();
      return new AppliedQuarantine(content.source(), quotaBytes, quota, permit, future);
    }
  }

  /** A quarantine entry whose rows are in the store. */
  record AppliedQuarantine(
      SourceRef source,
      long quotaBytes,
      QuarantineQuota quota,
      IntakeLimiter.Permit permit,
      CompletableFuture<IntakeResult> future)
      implements WaitingCaller {
    @Override
    public void complete(IntakeResult answer) {
      permit.close();
      quota.settled(source, quotaBytes, answer instanceof IntakeResult.Accepted);
      future.complete(answer);
    }
  }

  /** The local half of a replicated write. The syncer's notice completes it. */
  record PendingCommitted(CommittedWrite write, long queuedAt, CompletableFuture<Boolean> durable)
      implements PendingWrite, SyncEntry.Notify.Target {
    @Override
    public long deadline() {
      return queuedAt + Long.MAX_VALUE / 2;
    }

    @Override
    public long bytes() {
      return 0;
    }

    @Override
    public void complete(IntakeResult answer) {
      durable.complete(answer instanceof IntakeResult.Accepted);
    }

    /** The replicator counts the refusals that its callers get. */
    @Override
    public void refuse(IngestErrorCode code, QueueObserver observer) {
      durable.complete(false);
    }

    @Override
    public WaitingCaller applied() {
      return this;
    }

    @Override
    public void durable(Object ref) {
      durable.complete(true);
    }

    @Override
    public void failed(Object ref, IntakeResult.Refused refusal) {
      durable.complete(false);
    }
  }

  /** A command waiting to become durable. */
  record PendingCommand(
      WriteCommand command,
      IntakeLimiter.Permit permit,
      long deadline,
      long queuedAt,
      CompletableFuture<WriteCommandResult> future)
      implements PendingWrite {
    @Override
    public long bytes() {
      return command.bytes();
    }

    @Override
    public void complete(IntakeResult answer) {
      permit.close();
      future.complete(
          switch (answer) {
            case IntakeResult.Refused refused -> new WriteCommandResult.Refused(refused);
            case IntakeResult.Accepted accepted when command.incoming() != null ->
                new WriteCommandResult.HookAccepted(accepted);
            case IntakeResult.Accepted done -> WriteCommandResult.DONE;
          });
    }

    @Override
    public WaitingCaller applied() {
      return this;
    }

    /** Wraps this command so that it completes as rejected. */
    PendingWrite rejecting(String reason) {
      return new RejectedCommand(this, reason);
    }
  }

  /**
   * A rejected command. It still waits for the fsync, because the rejection may rest on rows that
   * are not yet durable.
   */
  record RejectedCommand(PendingCommand command, String reason) implements PendingWrite {
    @Override
    public long deadline() {
      return command.deadline();
    }

    @Override
    public long bytes() {
      return command.bytes();
    }

    @Override
    public long queuedAt() {
      return command.queuedAt();
    }

    @Override
    public void complete(IntakeResult answer) {
      command.permit().close();
      command
          .future()
          .complete(
              answer instanceof IntakeResult.Refused refused
                  ? new WriteCommandResult.Refused(refused)
                  : new WriteCommandResult.Rejected(reason));
    }

    @Override
    public WaitingCaller applied() {
      return this;
    }
  }
}
