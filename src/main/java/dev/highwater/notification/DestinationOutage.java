package dev.highwater.notification;

import dev.highwater.dispatch.BreakerStatus;
import dev.highwater.dispatch.DestinationService.Destination;
import dev.highwater.dispatch.SinkStats;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells an outage of a destination from the failures of single tenants. It is down once the sinks
 * of several tenants have begun to fail with no success in between, whatever the error, and until
 * the next success. A sink that went on failing while others succeeded proves nothing.
 *
 * <p>Holds one entry per sink. Confined to the notification thread.
 */
final class DestinationOutage {

  /** So many failing sinks are an outage before any of them has a problem. */
  static final int MANY_SINKS = 5;

  /** How long attempts that began during an outage may still fail, and a peer's count may lag. */
  static final Duration AFTERMATH = Duration.ofSeconds(5);

  private record Seen(SinkStats.@Nullable Failure failure, boolean isRetrying) {}

  private Map<SinkStats, Seen> seen = Map.of();

  /** The sinks that have begun to fail since the last success. */
  private final Set<SinkStats> suspects = new HashSet<>();

  /** The sinks whose troubles are the outage's. One stays until it recovers or fails anew. */
  private final Set<SinkStats> covered = new HashSet<>();

  private long delivered;
  private long deliveredByPeers;
  private boolean isDown;
  private Moment failedAt = Moment.MIN;
  private Moment downAt = Moment.MIN;

  /**
   * Call at every poll.
   *
   * @param troubles what the detectors have found of its sinks, and an outage could explain
   * @param byPeers how many hooks the other nodes have delivered to it
   * @param isDownOnPeer whether another node has the outage, which explains what this one sees too
   */
  void update(
      Destination destination,
      Map<SinkStats, List<Trouble>> troubles,
      long byPeers,
      boolean isDownOnPeer,
      Moment now) {
    List<SinkStats> sinks = destination.sinks();
    long total = destination.stats().delivered();
    // A node with deliveries finds out by its own attempts, since its route may be the broken one.
    boolean hasSucceeded =
        total > delivered
            || (byPeers > deliveredByPeers
                && !now.isBefore(failedAt.plus(AFTERMATH))
                && sinks.stream().allMatch(sink -> sink.pending() == 0 || sink.isPaused()));
    delivered = total;
    deliveredByPeers = byPeers;
    if (hasSucceeded) {
      suspects.clear();
    }
    boolean isRecent = now.isBefore(downAt.plus(AFTERMATH));
    noteFailures(sinks, isRecent, now);
    isDown = !hasSucceeded && (isDown ? !sinks.isEmpty() : isWidespread(sinks, troubles));
    if (isDown || isDownOnPeer) {
      downAt = now;
      covered.addAll(sinks);
    } else if (!isRecent) {
      covered.retainAll(troubles.keySet());
    }
  }

  private void noteFailures(List<SinkStats> sinks, boolean isRecent, Moment now) {
    Map<SinkStats, Seen> latest = new HashMap<>();
    for (SinkStats sink : sinks) {
      Seen before = seen.get(sink);
      var state = new Seen(sink.lastFailure(), sink.isFailing() && sink.pending() > 0);
      latest.put(sink, state);
      // A breaker stays open across a restart.
      boolean hasFailed =
          before == null
              ? sink.isFailing() || sink.breaker().state() != BreakerStatus.State.CLOSED
              : sink.isFailing() && !Objects.equals(state.failure(), before.failure());
      if (hasFailed && !sink.lacksDestination()) {
        failedAt = now;
        if (before == null || !before.isRetrying() || (isRecent && !isDown)) {
          suspects.add(sink);
        }
        if (!isRecent) {
          covered.remove(sink);
        }
      }
    }
    seen = latest;
    suspects.retainAll(latest.keySet());
  }

  private boolean isWidespread(List<SinkStats> sinks, Map<SinkStats, List<Trouble>> troubles) {
    return suspects.size() >= 2
        && tenantsOf(suspects) >= Math.min(2, tenantsOf(sinks))
        && (suspects.size() >= MANY_SINKS
            || suspects.stream()
                .flatMap(sink -> troubles.getOrDefault(sink, List.of()).stream())
                .anyMatch(trouble -> trouble.isAnnounced() && SinkIncidents.isPart(trouble)));
  }

  private static long tenantsOf(Collection<SinkStats> sinks) {
    return sinks.stream().map(sink -> sink.source().tenant()).distinct().count();
  }

  /** Whether this node has the outage. */
  boolean isDown() {
    return isDown;
  }

  boolean covers(SinkStats sink) {
    return covered.contains(sink);
  }
}
