package dev.highwater.replay.job;

import dev.highwater.hook.ReplayJob;
import dev.highwater.queue.NewlyDueCount;
import dev.highwater.queue.command.WriteCommand;
import dev.highwater.store.RowKind;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreHandle;
import dev.highwater.store.codec.MetadataKeyCodec;
import dev.highwater.store.codec.ReplayJobCodec;
import dev.highwater.store.codec.ReplayProgressCodec;
import java.util.List;
import java.util.Optional;

/**
 * A command that requeues deliveries and advances a job's cursor in one atomic group. The result is
 * empty if it was rejected.
 */
public interface ReplayStep extends WriteCommand<Optional<ReplayStep.Progress>> {

  /** The job after a step, and the dead letters that the step removed per sink. */
  record Progress(ReplayJob job, List<NewlyDueCount> removedDeadLetters) {}

  /** Whether the job's own row is that of the given job. */
  static boolean isUnchanged(StoreHandle view, ReplayJob job) throws StoreException {
    byte[] stored = view.get(RowKind.REPLAY_JOB, MetadataKeyCodec.replayJob(job.id()));
    return stored != null
        && ReplayJobCodec.decode(job.id(), stored).equals(job.withProgress(List.of()));
  }

  /** Returns the change that stores a job. */
  static Change storing(ReplayJob job) {
    return Change.put(
        RowKind.REPLAY_JOB, MetadataKeyCodec.replayJob(job.id()), ReplayJobCodec.encode(job));
  }

  /** Returns the change that stores a job's progress at each sink, or deletes it if it has none. */
  static Change storingProgress(ReplayJob job) {
    return Change.put(
        RowKind.REPLAY_PROGRESS,
        MetadataKeyCodec.replayProgress(job.id()),
        ReplayProgressCodec.encode(job));
  }
}
