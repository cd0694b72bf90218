package dev.highwater.operator.console;

import dev.highwater.dispatch.DispatchStats;
import dev.highwater.dispatch.RemoteSinkBacklogs;
import dev.highwater.dispatch.SinkBacklog;
import dev.highwater.dispatch.SinkStats;
import dev.highwater.hook.Tenants;
import dev.highwater.queue.WriteQueueStatus;
import dev.highwater.queue.WriteQueueStatusReader;
import dev.highwater.task.BackgroundTask;
import dev.highwater.task.Phase;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;

/**
 * Polls the counters, records the {@link StatsHistory} and sends changes to the {@link
 * EventBroadcaster}.
 *
 * <p>All polling runs on {@code highwater-watch}. It stops before the operator port's server, which
 * would otherwise wait for open streams.
 */
final class ConsoleStatsPoller {

  /** With more series, peers get this node's events only once per sample. */
  private static final int MAX_SERIES_SHARED_EVERY_SECOND = 5_000;

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final WriteQueueStatusReader queue;
  private final DispatchStats stats;
  private final RemoteSinkBacklogs remoteBacklogs;
  private final PeerActivity peers;
  private final MeterRegistry registry;
  private final InstantSource clock;
  private final StatsHistory history;
  private final EventBroadcaster broadcaster;
  private final AckLatencySampler ackTimes;

  private int seconds;
  private ActivityCountsSnapshot sampled;

  /**
   * The previous snapshot, at most one sample interval old. A new subscriber gets all changes since
   * then.
   */
  private ActivityCountsSnapshot previous;

  private boolean fenced;

  ConsoleStatsPoller(
      WriteQueueStatusReader queue,
      DispatchStats stats,
      RemoteSinkBacklogs remoteBacklogs,
      PeerActivity peers,
      MeterRegistry registry,
      InstantSource clock,
      StatsHistory history,
      EventBroadcaster broadcaster) {
    this.queue = queue;
    this.stats = stats;
    this.peers = peers;
    this.remoteBacklogs = remoteBacklogs;
    this.registry = registry;
    this.clock = clock;
    this.history = history;
    this.broadcaster = broadcaster;
    this.ackTimes = new AckLatencySampler(registry);
    this.sampled = ActivityCountsSnapshot.of(registry, stats);
    this.previous = sampled;
  }

  BackgroundTask task() {
    return BackgroundTask.paced("watch", INTERVAL, this::pollOnTime)
        .in(Phase.SERVING)
        .onStop(broadcaster::close);
  }

  /** Rates are computed from the number of polls, so the time that one takes must not add up. */
  private Duration pollOnTime() {
    long began = System.nanoTime();
    poll();
    return INTERVAL.minusNanos(System.nanoTime() - began);
  }

  /** Runs once per second. */
  void poll() {
    seconds++;
    boolean sampling = seconds % StatsHistory.INTERVAL_SECONDS == 0;
    boolean listening = broadcaster.hasSubscribers();
    boolean sharing =
        peers.hasAudience() && previous.counts().size() <= MAX_SERIES_SHARED_EVERY_SECOND;
    if (!sampling && !listening && !sharing) {
      return;
    }
    ActivityCountsSnapshot now = ActivityCountsSnapshot.of(registry, stats);
    WriteQueueStatus status = queue.status();
    var shared = peers.share(now.since(previous));
    if (sampling) {
      history.add(sample(now, status));
      sampled = now;
    }
    if (listening) {
      broadcaster.broadcast(tenants -> eventsFor(tenants, shared, status));
    }
    previous = now;
    fenced = status.marks().fenced();
  }

  private StatsHistory.Sample sample(ActivityCountsSnapshot now, WriteQueueStatus status) {
    var deltas = now.since(sampled);
    deltas.putAll(peers.takeTotals());
    AckLatencySampler.Quantiles times = ackTimes.next();
    SinkBacklog remote = remoteBacklogs.total();
    return new StatsHistory.Sample(
        clock.instant().truncatedTo(ChronoUnit.MILLIS),
        ActivityCountsSnapshot.sum(deltas, ActivityCountsSnapshot.EventType.ACCEPTED),
        ActivityCountsSnapshot.sum(deltas, ActivityCountsSnapshot.EventType.DUPLICATE),
        ActivityCountsSnapshot.sum(deltas, ActivityCountsSnapshot.EventType.REFUSED),
        ActivityCountsSnapshot.sum(deltas, ActivityCountsSnapshot.EventType.DELIVERED),
        ActivityCountsSnapshot.sum(deltas, ActivityCountsSnapshot.EventType.FAILED),
        times == null ? null : rounded(times.p50()),
        times == null ? null : rounded(times.p99()),
        status.marks().gap(),
        stats.pending() + remote.pending(),
        stats.sinks().stream().mapToLong(SinkStats::deadLetters).sum() + remote.deadLetters(),
        status.accepting());
  }

  private static double rounded(double millis) {
    return Math.round(millis * 100) / 100.0;
  }

  private String eventsFor(
      Tenants tenants, Map<ActivityCountsSnapshot.Series, Long> changes, WriteQueueStatus status) {
    var events = new SseEventBatch();
    WriteQueueStatus.FenceReport fence = status.fence();
    if (tenants.isAll() && fence != null && !fenced) {
      events.fenced(fence.reason());
    } else if (tenants.isAll() && fence == null && fenced) {
      events.resumed();
    }
    var own = new HashMap<>(changes);
    own.keySet().removeIf(series -> !tenants.includes(series.tenant()));
    events.add(own);
    return events.toString();
  }
}
