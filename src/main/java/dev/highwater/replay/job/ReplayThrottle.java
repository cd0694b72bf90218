package dev.highwater.replay.job;

import dev.highwater.dispatch.BreakerStatus;
import dev.highwater.dispatch.DispatchProperties;
import dev.highwater.dispatch.DispatchStats;
import dev.highwater.dispatch.SinkBacklog;
import dev.highwater.dispatch.SinkStats;
import dev.highwater.hook.ReplayJob;
import dev.highwater.replay.ReplayStatus;
import dev.highwater.source.SinkDefinition;
import dev.highwater.store.StoreException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides how much one running job may requeue now, why it waits, and when it must pause. Not
 * thread-safe.
 */
public final class ReplayThrottle {

  /** Maximum deliveries made due per step. */
  public static final int MAX_PER_STEP = 256;

  /** A job may have one second's worth of deliveries outstanding at a sink, within these bounds. */
  public static final int MIN_OUTSTANDING = 64;

  public static final int MAX_OUTSTANDING = 1_000;

  /**
   * A job yields at a sink that has more than this many other deliveries pending and the oldest is
   * overdue by {@link #MAX_LIVE_LAG}.
   */
  public static final long MAX_LIVE_BACKLOG = 1_000;

  private static final Duration MAX_LIVE_LAG = Duration.ofSeconds(1);

  /**
   * What may be pending at a stalled sink that a job cannot leave behind. Half of the sink's own
   * limits applies if that is less, so that its source keeps accepting hooks.
   */
  static final long MAX_HELD = 10_000;

  private static final long MAX_HELD_BYTES = 1L << 30;

  /** A slow sink has room again and again, and each change of the note is a write. */
  private static final Duration NOTE_LINGER = Duration.ofSeconds(2);

  /** Consecutive dead letters after which a job stops sending to their sink. */
  public static final int MAX_CONSECUTIVE_DEAD = 10;

  private static final String DEAD_AGAIN =
      "the last " + MAX_CONSECUTIVE_DEAD + " deliveries that it made due are dead again";

  /** The pause reason of a job that cannot be routed. */
  public static final String SINK_GONE = "its source, or a sink of it, is not there any more";

  /** How long a job for waiting deliveries may pass an open breaker without any success. */
  private static final Duration TRIAL = Duration.ofSeconds(2);

  private final long startedAt;
  private final long movedAtStart;
  private final long deliveredAtStart;
  private double tokens = 1;
  private long refilledAt;

  /** Dead letters that predate the last resume, which gives the job a fresh allowance. */
  private long deadBaseline;

  /** By sink: when its breaker had last opened or closed as the job began or resumed. */
  private final Map<String, Long> breakerAtStart = new HashMap<>();

  /** The sinks at which the job's deliveries keep becoming dead letters. */
  private final Set<String> refusing = new HashSet<>();

  /** By sink: the monotonic time at which it last had no room. */
  private final Map<String, Long> fullAt = new HashMap<>();

  private final SinkPositions positions = new SinkPositions();

  /**
   * The number of pending deliveries at one sink.
   *
   * @param own those that the job requeued
   * @param oldestDue {@link Long#MAX_VALUE} if there are none
   * @param at the time of the count, on the clock of {@code oldestDue}
   */
  public record Backlog(long own, long others, long oldestDue, long at) {
    /** Deliveries waiting for a later retry do not keep a sink busy. */
    boolean isBehind() {
      return at - MAX_LIVE_LAG.toMillis() > oldestDue && others > MAX_LIVE_BACKLOG;
    }
  }

  /** One of a job's sinks, with its state over all nodes. */
  record Target(String name, boolean isPaused, int inFlightHere, SinkBacklog state) {
    static List<Target> of(
        ReplayJob job, List<SinkDefinition> sinks, DispatchStats stats, ReplayStorage storage) {
      Map<String, Target> known = new HashMap<>();
      for (SinkStats sink : stats.sinksOf(job.source())) {
        known.put(
            sink.sink(),
            new Target(sink.sink(), sink.isPaused(), sink.inFlight(), storage.state(sink)));
      }
      return sinks.stream()
          .map(
              sink ->
                  known.getOrDefault(
                      sink.name(), new Target(sink.name(), false, 0, SinkBacklog.EMPTY)))
          .toList();
    }

    boolean isStalled() {
      return isPaused || state.failing() || state.breaker().holdsDeliveries();
    }
  }

  /** Starts throttling at that monotonic time. */
  public ReplayThrottle(ReplayStatus view, long now) {
    refilledAt = now;
    startedAt = now;
    movedAtStart = view.job().cursor().moved();
    deliveredAtStart = view.tally().delivered();
    deadBaseline = view.tally().deadInARow();
  }

  /** Whether the job selects pending deliveries, which it must move behind an open breaker too. */
  public static boolean retriesWaiting(ReplayJob job) {
    return job.choice().was().contains(ReplayJob.PriorOutcome.WAITING);
  }

  SinkPositions positions() {
    return positions;
  }

  /** Returns why the job must pause, or null if it can go on at some sink. */
  @Nullable String pauseReason(ReplayStatus view, List<Target> sinks, ReplayStorage storage)
      throws StoreException {
    ReplayJob job = view.job();
    deadBaseline = Math.min(deadBaseline, view.tally().deadInARow());
    if (view.tally().deadInARow() - deadBaseline >= MAX_CONSECUTIVE_DEAD) {
      List<String> causes = sinksOfLatestDeadLetters(job, sinks, storage);
      if (causes.isEmpty() || !SinkPositions.canDiffer(job)) {
        return causes.isEmpty() || sinks.size() == 1 ? DEAD_AGAIN : deadAgainAt(causes.getFirst());
      }
      refusing.addAll(causes);
      deadBaseline = view.tally().deadInARow();
    }
    if (retriesWaiting(job)) {
      return sinks.stream()
          .filter(sink -> retriesInVain(view, sink))
          .map(sink -> notReached(sink.name()))
          .findFirst()
          .orElse(null);
    }
    List<Target> unfinished = positions.unfinished().stream().map(sinks::get).toList();
    List<String> stopped = unfinished.stream().filter(this::isStopped).map(Target::name).toList();
    return stopped.isEmpty() || stopped.size() < unfinished.size()
        ? null
        : stopped.stream()
            .map(sink -> refusing.contains(sink) ? deadAgainAt(sink) : notReached(sink))
            .collect(Collectors.joining("; "));
  }

  /** The sinks that have at least half of them. Earlier ones say nothing about a sink now. */
  private static List<String> sinksOfLatestDeadLetters(
      ReplayJob job, List<Target> sinks, ReplayStorage storage) throws StoreException {
    List<Map.Entry<Long, String>> letters = new ArrayList<>();
    for (Target sink : sinks) {
      storage
          .ownDeadLetters(job, sink.name(), MAX_CONSECUTIVE_DEAD)
          .forEach(at -> letters.add(Map.entry(at, sink.name())));
    }
    List<String> latest =
        letters.stream()
            .sorted(Map.Entry.<Long, String>comparingByKey().reversed())
            .limit(MAX_CONSECUTIVE_DEAD)
            .map(Map.Entry::getValue)
            .toList();
    return sinks.stream()
        .map(Target::name)
        .filter(sink -> 2 * Collections.frequency(latest, sink) >= MAX_CONSECUTIVE_DEAD)
        .toList();
  }

  private static String deadAgainAt(String sink) {
    return DEAD_AGAIN + " at the sink " + sink;
  }

  private static String notReached(String sink) {
    return "the sink " + sink + " is not reached: its breaker is open";
  }

  private boolean isStopped(Target sink) {
    return refusing.contains(sink.name()) || stopsJob(sink.name(), sink.state().breaker());
  }

  /** Whether the job has passed the breaker for a while, and the consumer is still down. */
  private boolean retriesInVain(ReplayStatus view, Target sink) {
    BreakerStatus breaker = sink.state().breaker();
    return breaker.state() == BreakerStatus.State.OPEN
        && breaker.holdsDeliveries()
        && refilledAt - startedAt >= TRIAL.toNanos()
        && view.job().cursor().moved() - movedAtStart >= 2
        && view.tally().delivered() == deliveredAtStart
        && sink.inFlightHere() == 0;
  }

  /**
   * One refused hook keeps an idle sink's breaker open, which says nothing about the job's hooks.
   */
  private boolean stopsJob(String sink, BreakerStatus breaker) {
    boolean isOld = breakerAtStart.computeIfAbsent(sink, _ -> breaker.since()) == breaker.since();
    return breaker.state() == BreakerStatus.State.OPEN && (breaker.holdsDeliveries() || !isOld);
  }

  /** Returns how many deliveries the job's rate allows in a step at that monotonic time. */
  public int available(ReplayJob job, long now) {
    double more = (double) (now - refilledAt) * job.perSecond() / TimeUnit.SECONDS.toNanos(1);
    tokens = Math.min(Math.max(1, job.perSecond()), tokens + more);
    refilledAt = now;
    return (int) Math.min(tokens, MAX_PER_STEP);
  }

  public void consume(int deliveries) {
    tokens -= deliveries;
  }

  static long maxOutstanding(ReplayJob job) {
    return Math.clamp(job.perSecond(), MIN_OUTSTANDING, MAX_OUTSTANDING);
  }

  /** Returns how many more deliveries the job may queue at each of its sinks. */
  long[] room(
      ReplayJob job, List<Target> sinks, List<Backlog> backlogs, DispatchProperties limits) {
    boolean mustCarryStalled =
        !SinkPositions.canDiffer(job) && !sinks.stream().allMatch(Target::isStalled);
    long[] room = new long[sinks.size()];
    for (int i = 0; i < room.length; i++) {
      Target sink = sinks.get(i);
      room[i] =
          SinkPositions.canDiffer(job) && isStopped(sink) ? 0 : capacity(job, backlogs.get(i));
      if (mustCarryStalled && sink.isStalled()) {
        room[i] = Math.max(room[i], roomToHold(sink.state(), backlogs.get(i), limits));
      }
    }
    return room;
  }

  private static long capacity(ReplayJob job, Backlog backlog) {
    long limit = maxOutstanding(job);
    if (retriesWaiting(job)) {
      // The backlog is what it moves, so it does not yield to it. Retries alone add nothing to the
      // backlog, and those that fail again must not stop the rest.
      return job.choice().was().size() == 1 ? limit : limit - backlog.own();
    }
    return backlog.isBehind() ? 0 : limit - backlog.own();
  }

  private static long roomToHold(SinkBacklog state, Backlog backlog, DispatchProperties limits) {
    // The reports of other nodes are late, and the count of other deliveries may be cut short.
    long pending = Math.max(state.pending(), backlog.own() + backlog.others());
    return state.pendingBytes() >= Math.min(MAX_HELD_BYTES, limits.maxBacklogBytes().toBytes() / 2)
        ? 0
        : Math.min(MAX_HELD, limits.maxBacklog() / 2) - pending;
  }

  /** Says which sinks the job waits for at that monotonic time, and why. Empty if none. */
  String note(List<Target> sinks, List<Backlog> backlogs, long[] room, long now) {
    List<String> waits = new ArrayList<>();
    for (int i : positions.unfinished()) {
      Target sink = sinks.get(i);
      if (room[i] < 1) {
        fullAt.put(sink.name(), now);
      }
      Long full = fullAt.get(sink.name());
      if (full != null && now - full < NOTE_LINGER.toNanos()) {
        waits.add(ReplayJob.WAITING_FOR + sink.name() + ": " + cause(sink, backlogs.get(i)));
      }
    }
    return String.join("; ", waits);
  }

  private String cause(Target sink, Backlog backlog) {
    if (refusing.contains(sink.name())) {
      return "its deliveries become dead letters again (pause and resume the replay to try it again)";
    }
    if (sink.isPaused()) {
      return "it is paused";
    }
    if (sink.state().breaker().state() != BreakerStatus.State.CLOSED) {
      return "its breaker is open";
    }
    if (sink.state().failing()) {
      return "its deliveries are failing";
    }
    return backlog.isBehind()
        ? "it is behind with other deliveries"
        : "it has yet to deliver what the replay has queued";
  }
}
