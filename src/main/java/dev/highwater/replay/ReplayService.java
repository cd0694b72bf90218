package dev.highwater.replay;

import dev.highwater.hook.HookId;
import dev.highwater.hook.IngestErrorCode;
import dev.highwater.hook.IntakeResult;
import dev.highwater.hook.ReplayJob;
import dev.highwater.hook.ReplayOutcomeCounts;
import dev.highwater.hook.SourceRef;
import dev.highwater.queue.ClockHistory;
import dev.highwater.replay.job.ReplayEstimator;
import dev.highwater.retention.archive.ArchiveReader;
import dev.highwater.source.SinkDefinition;
import dev.highwater.source.Source;
import dev.highwater.source.SourceDirectory;
import dev.highwater.store.StoreException;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, lists and controls replay jobs. Subclasses store them.
 *
 * <p>Thread-safe. Each change blocks until it is durable.
 */
public abstract class ReplayService {
  private static final Logger log = LoggerFactory.getLogger(ReplayService.class);

  public static final int MAX_PAGE_SIZE = 200;

  /** With so many unfinished jobs, only a tenant that has few of them may start another. */
  public static final int MAX_UNFINISHED = 100;

  /** Further jobs, so that one tenant's waiting replays do not refuse those of the others. */
  private static final int RESERVED = 50;

  private static final int RESERVED_PER_TENANT = 5;

  /** Maximum jobs retained; the oldest finished ones are evicted. */
  public static final int MAX_RETAINED = 1_000;

  /** The pause reason stored after a bug or a corrupt row stops a job. */
  public static final String FAILED = "it has failed; see the log";

  private static final String BY_OPERATOR = "paused by a person";

  /** A range may start this far in the future, because the caller's clock can be ahead. */
  private static final long MAX_SKEW_MILLIS = 30_000;

  /** Above every seq. A search's range is bounded by time until its preview narrows it. */
  private static final long OPEN_END = 1L << 59;

  private final SourceDirectory sources;
  private final InstantSource clock;
  private final LongFunction<HookId> ids;
  private volatile Runnable listener = () -> {};

  /**
   * Creates the service.
   *
   * @param ids generates a job id from its creation time
   */
  protected ReplayService(SourceDirectory sources, InstantSource clock, LongFunction<HookId> ids) {
    this.sources = sources;
    this.clock = clock;
    this.ids = ids;
  }

  /** Sets the listener called when this node has changed a job, which may then have new work. */
  public void onChange(Runnable listener) {
    this.listener = listener;
  }

  protected void changed() {
    listener.run();
  }

  /** Converts the range of a job for dead letters, which is in timestamps. */
  public ClockHistory clockHistory() {
    return ClockHistory.NONE;
  }

  /** Counts the jobs in a state without blocking. */
  public abstract long count(ReplayJob.State state);

  /**
   * Returns the jobs that have paused themselves or stopped a sink, without blocking. Leaves out
   * erasures, which only admins see.
   */
  public List<ReplayJob> selfPaused() {
    return resumable().stream()
        .filter(job -> !job.note().equals(BY_OPERATOR) && job.action() != ReplayJob.Action.ERASE)
        .toList();
  }

  /** Returns the {@linkplain ReplayJob#isResumable resumable} jobs. Must not block. */
  protected abstract List<ReplayJob> resumable();

  public abstract @Nullable ReplayStatus find(HookId id) throws StoreException;

  /** Deletes a finished job, which frees its idempotency key. */
  public abstract ReplayOperationResult delete(HookId id) throws StoreException;

  /**
   * Lists replays newest first. Concurrent changes do not shift entries between pages.
   *
   * @param below the previous {@link ReplayPage#next}, or null for the first page
   * @param limit 1 to {@value #MAX_PAGE_SIZE}
   */
  public ReplayPage list(ReplayJobFilter query, @Nullable HookId below, int limit)
      throws StoreException {
    if (limit < 1 || limit > MAX_PAGE_SIZE) {
      throw new IllegalArgumentException(
          "page size must be 1 to " + MAX_PAGE_SIZE + ", not " + limit);
    }
    List<ReplayStatus> found = newest(query, below, limit + 1);
    boolean more = found.size() > limit;
    List<ReplayStatus> page = more ? found.subList(0, limit) : found;
    return new ReplayPage(page, more ? page.getLast().job().id() : null);
  }

  /** Makes a job to preview and then {@link #add}, or returns the one that has its key. */
  public ReplayOperationResult draft(ReplayRequest request) throws StoreException {
    ReplayStatus existing = findByKey(request.source(), request.key());
    if (existing != null) {
      return new ReplayOperationResult.AlreadyExists(existing);
    }
    Source source = sources.find(request.source());
    boolean sends = request.choice().sends();
    if (source == null && sends) {
      return new ReplayOperationResult.NoSuchSource(request.source());
    }
    List<String> names =
        source == null ? List.of() : source.sinks().stream().map(SinkDefinition::name).toList();
    for (String sink : request.sinks()) {
      if (sends && !names.contains(sink)) {
        return new ReplayOperationResult.NoSuchSink(request.source(), sink);
      }
    }
    boolean useRequestedSinks =
        request.kind().isQuarantine() || !sends || !request.sinks().isEmpty();
    List<String> sinks = useRequestedSinks ? request.sinks() : names;
    ReplayJob job;
    try {
      long latest = latestTimestamp(request.source(), sends ? sinks : names);
      long arrival = clockHistory().latestArrival(latest);
      long now = clock.millis();
      long start = request.from() - MAX_SKEW_MILLIS;
      if (request.kind() == ReplayJob.Kind.ARCHIVED && request.to() > arrival) {
        try {
          // It may have hooks from a fast clock that the store has never known, or has forgotten.
          arrival = Math.max(arrival, archive().latestArrival());
        } catch (IOException e) {
          // A start in the future is the likelier mistake.
          if (start <= Math.max(now, arrival)) {
            throw e;
          }
        }
      }
      if (start > Math.max(now, arrival)) {
        return new ReplayOperationResult.StartsInFuture(
            Instant.ofEpochMilli(request.from()), Instant.ofEpochMilli(now));
      }
      job = jobOf(request, sinks, latest, arrival, now);
      job = job.until(job.to(), latest);
    } catch (StoreException e) {
      log.warn("Failed to create a replay for source {}: {}", request.source(), e.getMessage());
      return new ReplayOperationResult.Refused(
          new IntakeResult.Refused(IngestErrorCode.STORE_UNAVAILABLE));
    } catch (IOException e) {
      return new ReplayOperationResult.NoArchive(String.valueOf(e.getMessage()));
    }
    return new ReplayOperationResult.Done(new ReplayStatus(job, ReplayOutcomeCounts.NONE));
  }

  private ReplayJob jobOf(
      ReplayRequest request, List<String> sinks, long latest, long arrival, long now)
      throws StoreException, IOException {
    ClockHistory history = clockHistory();
    boolean byTimestamp = request.kind() == ReplayJob.Kind.DEAD_LETTERS;
    long from = byTimestamp ? history.firstStampFrom(request.from()) : request.from();
    long to =
        byTimestamp
            ? Math.min(history.lastStampUntil(request.to()), latest)
            : Math.min(request.to(), arrival);
    ReplayEstimator.Extent extent =
        request.kind() == ReplayJob.Kind.STORED && request.choice().search() != null
            ? new ReplayEstimator.Extent(0, OPEN_END, 0)
            : estimate(request.kind(), request.source(), sinks, from, to);
    return new ReplayJob(
        ids.apply(now),
        request.key(),
        request.kind(),
        request.source(),
        sinks,
        request.choice(),
        from,
        to,
        extent.lastSeq(),
        extent.total(),
        request.perSecond(),
        now,
        ReplayJob.Cursor.from(extent.firstSeq()),
        ReplayJob.State.RUNNING,
        "");
  }

  /** Changes an unfinished job's rate, 1 to 10,000 deliveries per second. */
  public ReplayOperationResult setRate(HookId id, int perSecond) throws StoreException {
    if (!ReplayRequest.isValidRate(perSecond)) {
      throw new IllegalArgumentException("invalid replay rate: " + perSecond + " per second");
    }
    return change(id, job -> job.state().isFinished() ? null : job.withRate(perSecond));
  }

  /** Pauses a running job. */
  public ReplayOperationResult pause(HookId id) throws StoreException {
    return change(id, pausing(BY_OPERATOR));
  }

  /** Pauses the job with a reason, if it is still running. */
  public void autoPause(HookId id, String reason) throws StoreException {
    change(id, pausing(reason));
  }

  /** Sets the note of a job, if it is still running. */
  public ReplayOperationResult annotate(HookId id, String note) throws StoreException {
    return change(id, job -> job.state() == ReplayJob.State.RUNNING ? job.withNote(note) : null);
  }

  /** Stops sending to one sink of a job, if it is still running. */
  public ReplayOperationResult stopSink(HookId id, String sink) throws StoreException {
    return change(
        id, job -> job.state() == ReplayJob.State.RUNNING ? job.withRefusing(sink) : null);
  }

  /** Resumes a paused job, or the sinks that a running one has stopped. */
  public ReplayOperationResult resume(HookId id) throws StoreException {
    ReplayStatus found = find(id);
    if (found == null) {
      return new ReplayOperationResult.NoSuchReplay(id);
    }
    ReplayJob paused = found.job();
    ReplayEstimator.Extent extent;
    try {
      extent = paused.isRewound() ? remeasure(paused) : null;
    } catch (IOException e) {
      return new ReplayOperationResult.NoArchive(String.valueOf(e.getMessage()));
    }
    return change(
        id,
        job -> {
          if (!job.isResumable()) {
            return null;
          }
          ReplayJob next =
              extent != null && job.isRewound()
                  ? job.withRange(extent.firstSeq(), extent.lastSeq(), extent.total())
                  : job;
          return next.withState(ReplayJob.State.RUNNING, "");
        });
  }

  private ReplayEstimator.Extent remeasure(ReplayJob job) throws StoreException, IOException {
    return job.kind() == ReplayJob.Kind.STORED && job.choice().search() != null
        ? new ReplayEstimator.Extent(0, OPEN_END, job.total())
        : estimate(job.kind(), job.source(), job.sinks(), job.from(), job.to());
  }

  /**
   * Stores a step that has no deliveries to store with it, unless another node has taken it. It
   * counts even if the job was paused or cancelled meanwhile, since its work is done.
   */
  public void advance(ReplayJob job, UnaryOperator<ReplayJob> step) throws StoreException {
    ReplayOperationResult result =
        change(
            job.id(),
            stored ->
                stored.cursor().equals(job.cursor()) && stored.source().equals(job.source())
                    ? step.apply(stored)
                    : null);
    if (result instanceof ReplayOperationResult.Done(var next)) {
      logIfDone(next.job());
    }
  }

  /** Cancels an unfinished job. Deliveries it already made due still run. */
  public ReplayOperationResult cancel(HookId id) throws StoreException {
    return change(
        id, job -> job.state().isFinished() ? null : job.withState(ReplayJob.State.CANCELLED, ""));
  }

  /** Returns the current definitions of the job's sinks, in its order, or null if one is gone. */
  public @Nullable List<SinkDefinition> sinksOf(ReplayJob job) {
    Source source = sources.find(job.source());
    if (source == null || job.sinks().isEmpty()) {
      return source == null ? null : source.sinks();
    }
    List<SinkDefinition> sinks = new ArrayList<>();
    for (String name : job.sinks()) {
      source.sinks().stream().filter(sink -> sink.name().equals(name)).forEach(sinks::add);
    }
    return sinks.size() == job.sinks().size() ? sinks : null;
  }

  /** The job's source, or null if it no longer exists. */
  public @Nullable Source sourceOf(ReplayJob job) {
    return sources.find(job.source());
  }

  /** The transition that pauses a running job. */
  protected static Function<ReplayJob, @Nullable ReplayJob> pausing(String reason) {
    return job ->
        job.state() == ReplayJob.State.RUNNING
            ? job.withState(ReplayJob.State.PAUSED, reason)
            : null;
  }

  protected static void logIfDone(ReplayJob job) {
    if (job.state() == ReplayJob.State.DONE && !job.sends()) {
      log.info("Job {} ({}) finished; changed: {}", job.id(), job.action(), job.cursor().moved());
    } else if (job.state() == ReplayJob.State.DONE) {
      log.info(
          "Replay {} of {} finished; deliveries queued: {}",
          job.id(),
          job.source(),
          job.cursor().moved());
      if (!job.note().isEmpty()) {
        log.warn("Replay {} of {} is incomplete: {}", job.id(), job.source(), job.note());
      }
    }
  }

  /** Returns matching jobs older than {@code below}, newest first. */
  protected abstract List<ReplayStatus> newest(
      ReplayJobFilter query, @Nullable HookId below, int limit) throws StoreException;

  /** Returns the source's job with that idempotency key. An empty key matches none. */
  protected abstract @Nullable ReplayStatus findByKey(SourceRef source, String key)
      throws StoreException;

  /** The time at which a new job's range ends, at the latest. */
  protected abstract long latestTimestamp(SourceRef source, List<String> sinks)
      throws StoreException;

  /**
   * Measures what a job would scan now.
   *
   * @throws IOException if an archive replay cannot read the archive
   */
  protected abstract ReplayEstimator.Extent estimate(
      ReplayJob.Kind kind, SourceRef source, List<String> sinks, long from, long to)
      throws StoreException, IOException;

  protected abstract ArchiveReader archive();

  /** Whether the job may start, given the tenant of each unfinished one. */
  protected static boolean hasRoomFor(ReplayJob job, List<String> tenants) {
    boolean hasFew = Collections.frequency(tenants, job.source().tenant()) < RESERVED_PER_TENANT;
    return tenants.size() < MAX_UNFINISHED + (hasFew ? RESERVED : 0);
  }

  /** Stores a new job, unless its key is taken or too many are unfinished. */
  public abstract ReplayOperationResult add(ReplayJob job) throws StoreException;

  /** Applies a transition atomically. It returns null if the job's state does not allow it. */
  protected abstract ReplayOperationResult change(
      HookId id, Function<ReplayJob, @Nullable ReplayJob> transition) throws StoreException;
}
