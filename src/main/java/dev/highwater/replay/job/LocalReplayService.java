package dev.highwater.replay.job;

import dev.highwater.dispatch.ReplayOutcomeCounters;
import dev.highwater.hook.HookId;
import dev.highwater.hook.IngestErrorCode;
import dev.highwater.hook.ReplayJob;
import dev.highwater.hook.SourceRef;
import dev.highwater.queue.ClockHistory;
import dev.highwater.queue.WriteQueueStatusReader;
import dev.highwater.queue.WriterService;
import dev.highwater.queue.command.WriteCommandResult;
import dev.highwater.replay.ReplayJobFilter;
import dev.highwater.replay.ReplayOperationResult;
import dev.highwater.replay.ReplayService;
import dev.highwater.replay.ReplayStatus;
import dev.highwater.retention.archive.ArchiveReader;
import dev.highwater.source.SourceDirectory;
import dev.highwater.store.StoreException;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Keeps replay jobs in this node's store.
 *
 * <p>Thread-safe. Operator changes and the steps of {@link ReplayRunner} are serialized.
 */
public final class LocalReplayService extends ReplayService {

  private final ReplayJobCache jobs;
  private final WriteQueueStatusReader queue;
  private final WriterService writer;
  private final ReplayOutcomeCounters counters;
  private final ReplayEstimator estimator;
  private final ReentrantLock lock = new ReentrantLock(true);

  /**
   * Creates the service.
   *
   * @param ids generates a job id from its creation time
   */
  public LocalReplayService(
      ReplayJobCache jobs,
      WriteQueueStatusReader queue,
      WriterService writer,
      SourceDirectory sources,
      ReplayOutcomeCounters counters,
      InstantSource clock,
      LongFunction<HookId> ids,
      ReplayEstimator estimator) {
    super(sources, clock, ids);
    this.jobs = jobs;
    this.queue = queue;
    this.writer = writer;
    this.counters = counters;
    this.estimator = estimator;
  }

  @Override
  public long count(ReplayJob.State state) {
    return jobs.inState(state).size();
  }

  @Override
  protected List<ReplayJob> resumable() {
    return jobs.before(null, ReplayJob::isResumable, Integer.MAX_VALUE).reversed();
  }

  @Override
  public @Nullable ReplayStatus find(HookId id) {
    ReplayJob job = jobs.find(id);
    return job == null ? null : view(job);
  }

  private ReplayStatus view(ReplayJob job) {
    return new ReplayStatus(job, counters.of(job.id()));
  }

  @Override
  protected List<ReplayStatus> newest(ReplayJobFilter query, @Nullable HookId below, int limit) {
    return jobs.before(below, query::matches, limit).stream().map(this::view).toList();
  }

  @Override
  protected @Nullable ReplayStatus findByKey(SourceRef source, String key) {
    ReplayJob job = key.isEmpty() ? null : jobs.withKey(source, key);
    return job == null ? null : view(job);
  }

  @Override
  protected long latestTimestamp(SourceRef source, List<String> sinks) throws StoreException {
    return estimator.latestDeath(source, sinks, queue.stamp());
  }

  @Override
  public ClockHistory clockHistory() {
    return queue.clockHistory();
  }

  @Override
  protected ReplayEstimator.Extent estimate(
      ReplayJob.Kind kind, SourceRef source, List<String> sinks, long from, long to)
      throws StoreException, IOException {
    return estimator.estimate(kind, source, sinks, from, to, queue);
  }

  @Override
  protected ArchiveReader archive() {
    return estimator.archive();
  }

  @Override
  public ReplayOperationResult add(ReplayJob job) {
    lock.lock();
    try {
      ReplayStatus existing = findByKey(job.source(), job.key());
      if (existing != null) {
        return new ReplayOperationResult.AlreadyExists(existing);
      }
      List<String> tenants = jobs.tenantsOfUnfinished();
      if (!hasRoomFor(job, tenants)) {
        return new ReplayOperationResult.TooMany(tenants.size());
      }
      return execute(new ReplayJobWriteCommand(null, job, jobs.evictable(MAX_RETAINED)), job);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public ReplayOperationResult delete(HookId id) {
    lock.lock();
    try {
      ReplayJob job = jobs.find(id);
      if (job == null) {
        return new ReplayOperationResult.NoSuchReplay(id);
      }
      return job.state().isFinished()
          ? execute(new ReplayJobWriteCommand(job, null, List.of(id)), job)
          : new ReplayOperationResult.InvalidState(job.state());
    } finally {
      lock.unlock();
    }
  }

  @Override
  protected ReplayOperationResult change(
      HookId id, Function<ReplayJob, @Nullable ReplayJob> transition) {
    lock.lock();
    try {
      ReplayJob job = jobs.find(id);
      if (job == null) {
        return new ReplayOperationResult.NoSuchReplay(id);
      }
      ReplayJob next = transition.apply(job);
      if (next == null) {
        return new ReplayOperationResult.InvalidState(job.state());
      }
      return execute(new ReplayJobWriteCommand(job, next, List.of()), next);
    } finally {
      lock.unlock();
    }
  }

  private ReplayOperationResult execute(ReplayJobWriteCommand command, ReplayJob shown) {
    // Not interruptible: the cache must reflect every durable change.
    WriteCommandResult<Boolean> stored = writer.execute(command);
    if (stored instanceof WriteCommandResult.Refused(var refusal)) {
      return new ReplayOperationResult.Refused(refusal);
    }
    if (!stored.orElse(false)) {
      // Jobs change only under the lock, so the cache always matches the store.
      throw new IllegalStateException("the job has changed");
    }
    ReplayStatus view = view(shown);
    ReplayJob next = command.next();
    if (next != null) {
      jobs.put(next);
    }
    for (HookId finished : command.deleted()) {
      jobs.remove(finished);
      counters.forget(finished);
    }
    changed();
    return new ReplayOperationResult.Done(view);
  }

  /**
   * Submits steps in order, unless the job changed since the scan. Steps that were not applied must
   * be scanned again. An internal writer error pauses the job, since a retry would not help.
   *
   * @return each step's progress, if it was applied; none if the job changed
   */
  public List<Optional<ReplayStep.Progress>> submitSteps(
      ReplayJob job, List<? extends ReplayStep> steps) {
    lock.lock();
    try {
      if (!job.equals(jobs.find(job.id()))) {
        return List.of();
      }
      var futures = steps.stream().map(step -> writer.submit(step)).toList();
      List<Optional<ReplayStep.Progress>> results = new ArrayList<>();
      for (var future : futures) {
        var result = future.join();
        Optional<ReplayStep.Progress> progress = result.orElse(Optional.empty());
        results.add(progress);
        if (progress.isPresent()) {
          publish(progress.get().job());
        } else if (result instanceof WriteCommandResult.Refused(var refusal)
            && refusal.code() == IngestErrorCode.INTERNAL) {
          change(job.id(), pausing(FAILED));
        }
      }
      return results;
    } finally {
      lock.unlock();
    }
  }

  private void publish(ReplayJob job) {
    jobs.put(job);
    logIfDone(job);
    changed();
  }

  public List<ReplayStatus> running() {
    List<ReplayStatus> running = new ArrayList<>();
    jobs.inState(ReplayJob.State.RUNNING).forEach(job -> running.add(view(job)));
    return running;
  }
}
