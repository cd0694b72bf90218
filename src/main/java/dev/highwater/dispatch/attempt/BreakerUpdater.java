package dev.highwater.dispatch.attempt;

import dev.highwater.dispatch.ProbeTurns;
import dev.highwater.dispatch.breaker.CircuitBreaker;
import dev.highwater.dispatch.breaker.ProbeSchedule;
import dev.highwater.dispatch.instance.SinkInstance;
import dev.highwater.dispatch.lane.DeliveryLane;
import dev.highwater.dispatch.lane.DestinationLaneQueue;
import dev.highwater.dispatch.lane.DueDelivery;
import dev.highwater.dispatch.lane.LanePlan;
import dev.highwater.dispatch.retry.AttemptReason;
import dev.highwater.sink.DeliveryOutcome;
import dev.highwater.store.codec.BreakerValue;
import dev.highwater.store.codec.MetadataKeyCodec;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies events to circuit breakers, and stores and logs their transitions. A transition is
 * written in the same batch as the outcome that caused it. Owned by the dispatch thread.
 */
public final class BreakerUpdater {
  private static final Logger log = LoggerFactory.getLogger(BreakerUpdater.class);

  private final LongSupplier stamp;
  private final OutcomeWriter outcomes;
  private final ProbeTurns turns;

  public BreakerUpdater(LongSupplier stamp, OutcomeWriter outcomes, ProbeTurns turns) {
    this.stamp = stamp;
    this.outcomes = outcomes;
    this.turns = turns;
  }

  /** Deletes obsolete breaker rows found at startup. */
  public void deleteRows(List<byte[]> keys) {
    keys.forEach(key -> outcomes.add(new OutcomeWriter.BreakerState(key, null)));
  }

  /** Records an outcome against the sink instance it ran on, which may since have been replaced. */
  public void recordOutcome(AttemptExecutor.Completion ended) {
    SinkInstance sinkInstance = ended.sinkInstance();
    DeliveryLane lane = ended.row().lane();
    DeliveryOutcome outcome = ended.effect();
    CircuitBreaker breaker = sinkInstance.breaker();
    if (outcome instanceof DeliveryOutcome.Delivered) {
      endOutage(lane);
      breaker.delivered(ended.row());
      if (breaker.isHealthy()) {
        return;
      }
    }
    boolean wasClosed = breaker.isClosed();
    boolean wasHolding = breaker.isHolding();
    long retryAfterMillis =
        outcome instanceof DeliveryOutcome.Transient failure
            ? sinkInstance.retry().capRetryAfter(failure.retryAfter()).toMillis()
            : 0;
    long now = stamp.getAsLong();
    boolean changed = breaker.recordOutcome(ended.row(), outcome, retryAfterMillis, now);
    if (lane.sinkInstance() != sinkInstance) {
      return;
    }
    if (outcome instanceof DeliveryOutcome.Transient failure
        && breaker.isOutage(failure, retryAfterMillis)) {
      DestinationLaneQueue destination = lane.destination();
      if (destination != null
          && destination.outage().failed(lane.id(), now)
          && !breaker.isHolding()) {
        breaker.hold(ended.row(), retryAfterMillis, now);
        changed = true;
      }
    } else if (!(outcome instanceof DeliveryOutcome.NotSent)) {
      endOutage(lane);
    }
    if (wasHolding && (changed || ended.row().reason().isProbe())) {
      long pause = changed && breaker.isHolding() ? breaker.probeAt() - now : 0;
      turns.release(lane.source(), lane.name(), Duration.ofMillis(pause));
    }
    if (!wasClosed
        || !breaker.isClosed()
        || (outcome instanceof DeliveryOutcome.Transient failure && failure.looksLikeOutage())) {
      lane.policies().plan().troubled(now);
    }
    if (wasHolding && !breaker.isHolding()) {
      // The backlog goes oldest first again.
      lane.dropReady(AttemptReason.NEW, row -> now - row.at() > LanePlan.NEW_MILLIS);
    } else if (!wasHolding && breaker.isHolding()) {
      lane.policies().plan().holdBegan();
    }
    CircuitBreaker.CatchUp catchUp = breaker.takeCatchUp();
    if (catchUp != null) {
      lane.policies().plan().requestCatchUp(catchUp.at(), catchUp.includesCaughtUp());
    }
    lane.stats().triedOneHook(breaker.hasTriedOneHook());
    lane.stats().triedOvertakenHooks(breaker.hasTriedOvertakenHooks());
    lane.stats().keepsFailing(breaker.isFailing(), now);
    lane.publisher().publishBreaker();
    if (changed) {
      write(lane, breaker);
      log(lane, breaker, wasHolding, outcome, now);
    }
  }

  private static void endOutage(DeliveryLane lane) {
    DestinationLaneQueue destination = lane.destination();
    if (destination != null) {
      destination.outage().end();
    }
  }

  private static void log(
      DeliveryLane lane,
      CircuitBreaker breaker,
      boolean wasHolding,
      DeliveryOutcome outcome,
      long now) {
    if (breaker.isClosed()) {
      log.info("Circuit breaker of sink {} closed; delivery resumes", lane);
    } else if (!breaker.isHolding()) {
      log.warn(
          "Circuit breaker of sink {} is open after consecutive failures; the consumer responds,"
              + " so deliveries keep their schedule. Last failure: {}",
          lane,
          outcome.detail());
    } else if (!wasHolding) {
      log.warn(
          "Circuit breaker of sink {} opened after consecutive failures; {}. Last failure: {}",
          lane,
          nextProbe(breaker, now),
          outcome.detail());
    } else {
      // Debug only: a sink that is down for days fails many probes.
      log.debug(
          "Circuit breaker of sink {} stays open; {}. Last failure: {}",
          lane,
          nextProbe(breaker, now),
          outcome.detail());
    }
  }

  public static String nextProbe(CircuitBreaker breaker, long now) {
    long at = breaker.probeAt();
    return at == ProbeSchedule.NEVER
        ? "a probe is running"
        : "next probe in " + Math.ceilDiv(at - now, 1000) + " s";
  }

  public void attemptStarted(DueDelivery row, SinkInstance sinkInstance, long now) {
    if (row.reason().isProbe() && sinkInstance.breaker().isHolding()) {
      sinkInstance.breaker().probeStarted(now);
      write(row.lane(), sinkInstance.breaker());
    }
  }

  public void wantProbeIfDue(DeliveryLane lane, long now) {
    SinkInstance sinkInstance = lane.sinkInstance();
    if (sinkInstance != null && sinkInstance.breaker().wantProbeIfDue(now)) {
      lane.publisher().publishBreaker();
    }
  }

  /** Records that the lane has no delivery with which to make the wanted probe. */
  public void nothingToProbe(DeliveryLane lane, CircuitBreaker breaker, long now) {
    if (lane.probeCandidates() == 0 && breaker.closeIfBaseless(now)) {
      write(lane, breaker);
      log.info("Circuit breaker of sink {} closed because no delivery is left", lane);
    } else {
      breaker.nothingToProbe(lane.probeCandidates(), now);
    }
    lane.publisher().publishBreaker();
  }

  /** A lane with deliveries finds out by its own probes, since its route may be the broken one. */
  public void peerDelivered(DeliveryLane lane) {
    SinkInstance sinkInstance = lane.sinkInstance();
    if (sinkInstance == null
        || sinkInstance.breaker().isClosed()
        || lane.probeCandidates() > 0
        || lane.inFlight() > 0) {
      return;
    }
    long now = stamp.getAsLong();
    sinkInstance.breaker().closeIdle(now);
    endOutage(lane);
    write(lane, sinkInstance.breaker());
    lane.stats().keepsFailing(false, now);
    lane.publisher().publishBreaker();
    log.info("Circuit breaker of sink {} closed because another node has delivered to it", lane);
  }

  /** Probes now, whatever the breaker's state, even with a delivery that is not yet due. */
  public void requestProbe(DeliveryLane lane) {
    SinkInstance sinkInstance = lane.sinkInstance();
    if (sinkInstance != null && sinkInstance.pull() == null) {
      sinkInstance.breaker().requestProbe();
      lane.policies().plan().retryProbeAt(0);
      lane.publisher().publishBreaker();
      log.info("Probing sink {} at an operator's request", lane);
    }
  }

  /** Has the lane's waiting retries probed and caught up, although they failed out of its sight. */
  public void inheritRetries(DeliveryLane lane) {
    SinkInstance sinkInstance = lane.sinkInstance();
    if (sinkInstance != null && sinkInstance.pull() == null && lane.stats().pending() > 0) {
      sinkInstance.breaker().inheritRetries(stamp.getAsLong());
    }
  }

  /** Discards the breaker state of a replaced or removed sink. */
  public void sinkRetired(DeliveryLane lane, SinkInstance previous) {
    if (previous.breaker().isHolding()) {
      // Its pause may be hours long, and would keep the next breaker from probing.
      turns.release(lane.source(), lane.name(), Duration.ZERO);
    }
    if (!previous.breaker().isClosed()) {
      outcomes.add(new OutcomeWriter.BreakerState(MetadataKeyCodec.breaker(lane.id()), null));
      if (lane.hasSink()) {
        log.info("Circuit breaker of sink {} closed because the sink was replaced", lane);
      }
    }
    lane.stats().keepsFailing(false, 0);
    lane.publisher().publishBreaker();
  }

  /** Rewrites breaker state that a fence may have lost. */
  public void resetAfterFence(Collection<DeliveryLane> lanes) {
    for (DeliveryLane lane : lanes) {
      SinkInstance sinkInstance = lane.sinkInstance();
      if (sinkInstance != null && sinkInstance.breaker().wasEverOpen()) {
        write(lane, sinkInstance.breaker());
      }
    }
  }

  private void write(DeliveryLane lane, CircuitBreaker breaker) {
    BreakerValue value = breaker.value();
    outcomes.add(
        new OutcomeWriter.BreakerState(
            MetadataKeyCodec.breaker(lane.id()), value == null ? null : value.encode()));
  }
}
