package dev.highwater.dispatch.priority;

import dev.highwater.dispatch.ProbeTurns;
import dev.highwater.dispatch.attempt.BreakerUpdater;
import dev.highwater.dispatch.breaker.CircuitBreaker;
import dev.highwater.dispatch.breaker.SharedOutage;
import dev.highwater.dispatch.instance.SinkInstance;
import dev.highwater.dispatch.lane.DeliveryLane;
import dev.highwater.dispatch.lane.DestinationLaneQueue;
import dev.highwater.dispatch.lane.DueDelivery;
import dev.highwater.dispatch.lane.LanePlan;
import dev.highwater.dispatch.retry.AttemptReason;
import dev.highwater.hook.RetryState;
import dev.highwater.store.StoreException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the delivery with which a breaker probes. The hook must be likely to succeed if the
 * consumer is well, so the order of preference is:
 *
 * <ol>
 *   <li>While deliveries are held, the newest untried one.
 *   <li>Then the one due longest, if the probe may use an attempt.
 *   <li>Otherwise one of those that wait, spread over the backlog and avoiding known bad hooks.
 * </ol>
 *
 * <p>In a serial lane it is always the first. A delivery that has {@linkplain
 * RetryState#isScheduleOnly used up its extra attempts} is chosen only for a scheduled one that
 * counts, or at an operator's request. Used by the dispatch thread.
 */
final class ProbeSelector {
  /** As many as fit into a rotation at the shortest default wait. */
  private static final int REMEMBERED_PROBES = 8;

  private static final int SUSPECT_ATTEMPTS = 3;
  private static final int MAX_PAGES = 16;

  /** A hook of this age can wait for another probe that times out. */
  private static final Duration CAN_WAIT = Duration.ofSeconds(10);

  private static final Duration TURN_POLL = Duration.ofSeconds(1);
  private static final Duration RETRY = Duration.ofSeconds(30);

  /** Covers waiting for a slot and reporting to the cluster. */
  private static final Duration TURN_MARGIN = Duration.ofSeconds(30);

  private record Choice(long at, long seq, long length, boolean isCounted) {
    static Choice of(PendingRow row, boolean isCounted) {
      return new Choice(row.at(), row.seq(), row.length(), isCounted);
    }
  }

  private final PendingRowReader reader;
  private final NewHookScanner newHooks;
  private final BreakerUpdater breakers;
  private final ProbeTurns turns;
  private final RandomGenerator random;

  ProbeSelector(
      PendingRowReader reader,
      NewHookScanner newHooks,
      BreakerUpdater breakers,
      ProbeTurns turns,
      RandomGenerator random) {
    this.reader = reader;
    this.newHooks = newHooks;
    this.breakers = breakers;
    this.turns = turns;
    this.random = random;
  }

  /** Makes a probe ready if the breaker wants one, and returns whether it did. */
  boolean select(DeliveryLane lane, SinkInstance sink, long now) throws StoreException {
    CircuitBreaker breaker = sink.breaker();
    AttemptReason wanted = breaker.wantedProbe();
    LanePlan plan = lane.policies().plan();
    if (wanted == null) {
      return false;
    }
    if (now < plan.probeRetryAt) {
      plan.wakeBy(plan.probeRetryAt);
      return false;
    }
    long pending = lane.stats().pending();
    boolean needsTurn = breaker.isHolding() && wanted != AttemptReason.TRY && pending > 0;
    if (breaker.isHolding()) {
      newHooks.scan(lane, 0, now);
    }
    DestinationLaneQueue shared = lane.destination();
    SharedOutage outage =
        needsTurn && shared != null && shared.outage().isDown() ? shared.outage() : null;
    // A cluster's turns are by sink, so they cannot space the probes of a whole destination.
    boolean mayProbe =
        outage == null
            ? !needsTurn || acquireTurn(lane, sink, now)
            : outage.hasTurn(lane.id(), !lane.rows().ready(AttemptReason.NEW).isEmpty(), now);
    if (!mayProbe) {
      retryAfter(plan, TURN_POLL, now);
      return false;
    }
    Choice choice = pending == 0 ? null : choose(lane, breaker, wanted == AttemptReason.TRY, now);
    DueDelivery row =
        choice == null ? null : lane.claim(choice.at(), choice.seq(), choice.length());
    if (outage != null) {
      outage.endTurn(lane.id(), row != null, now);
    }
    if (choice == null || row == null) {
      if (wanted == AttemptReason.TRY && lane.unwritten() > 0) {
        // The row that is being written may be the only candidate, and nobody would ask again.
        return false;
      }
      if (needsTurn) {
        turns.release(lane.source(), lane.name(), Duration.ZERO);
      }
      breakers.nothingToProbe(lane, breaker, now);
      if (breaker.wantedProbe() != null && pending > 0) {
        // Whatever is in flight, or waits to be sorted, may be a candidate in a moment.
        boolean isBusy = lane.inFlight() > 0 || lane.listings().isPausedForOthers();
        retryAfter(plan, isBusy ? TURN_POLL : untilNextCandidate(lane, now), now);
      }
      return false;
    }
    breaker.chosen(row);
    lane.rows().addLast(row, choice.isCounted() ? AttemptReason.COUNTED_PROBE : wanted);
    plan.recentlyProbed.addLast(row.seq());
    if (plan.recentlyProbed.size() > REMEMBERED_PROBES) {
      plan.recentlyProbed.removeFirst();
    }
    return true;
  }

  /** A delayed hook becomes a candidate when it is due. */
  private Duration untilNextCandidate(DeliveryLane lane, long now) throws StoreException {
    return reader.from(lane, PendingRowReader.keyAt(lane, now + 1)).rows().stream()
        .findFirst()
        .map(row -> Duration.ofMillis(Math.min(row.at() - now, RETRY.toMillis())))
        .orElse(RETRY);
  }

  private static void retryAfter(LanePlan plan, Duration wait, long now) {
    plan.probeRetryAt = now + wait.toMillis();
    plan.wakeBy(plan.probeRetryAt);
  }

  private boolean acquireTurn(DeliveryLane lane, SinkInstance sink, long now) {
    DueDelivery newest = lane.rows().ready(AttemptReason.NEW).peek();
    Duration age =
        Duration.ofMillis(newest == null ? Long.MAX_VALUE : Math.max(0, now - newest.at()));
    return turns.acquire(
        lane.source(), lane.name(), age, sink.bounds().timeout().plus(TURN_MARGIN));
  }

  private @Nullable Choice choose(
      DeliveryLane lane, CircuitBreaker breaker, boolean isManual, long now) throws StoreException {
    DueDelivery newest = lane.rows().ready(AttemptReason.NEW).peek();
    if (breaker.isHolding() && newest != null) {
      // A trickle of bad hooks must not starve an earlier good one, so every other probe is the
      // oldest of them, provided that the newest can still be attempted within its minute.
      LanePlan plan = lane.policies().plan();
      plan.probedNewest = !plan.probedNewest || isManual || now - newest.at() > CAN_WAIT.toMillis();
      DueDelivery row = plan.probedNewest ? newest : lane.rows().ready(AttemptReason.NEW).getLast();
      return new Choice(row.at(), row.seq(), row.length(), false);
    }
    if (lane.isSerial() || breaker.mayCountProbe(now)) {
      PendingRow first =
          reader.first(lane).rows().stream()
              .limit(lane.isSerial() ? 1 : PendingRowReader.PAGE_ROWS)
              .filter(row -> isCandidate(lane, breaker, row, isManual, now))
              .findFirst()
              .orElse(null);
      if (first != null && (lane.isSerial() || first.isDue(now))) {
        return Choice.of(first, !isManual && isCounted(lane, breaker, first, now));
      }
    }
    PendingRow any = lane.isSerial() ? null : rotate(lane, breaker, isManual, now);
    return any == null ? null : Choice.of(any, !isManual && isCounted(lane, breaker, any, now));
  }

  private static boolean isCounted(
      DeliveryLane lane, CircuitBreaker breaker, PendingRow row, long now) {
    if (breaker.isHolding()) {
      return breaker.mayCountProbe(now) && row.isDue(now);
    }
    RetryState retry = row.delivery().retryState();
    return retry.uncounted() > 0
        && breaker.isOverdueForCounting(now - retry.uncountedSince(), lane.probeCandidates());
  }

  /** A due row needs no probe unless it is held. */
  private static boolean isCandidate(
      DeliveryLane lane, CircuitBreaker breaker, PendingRow row, boolean isManual, long now) {
    DueDelivery held = lane.rows().get(row.seq());
    RetryState retry = row.delivery().retryState();
    return (held == null || held.isReady())
        && (isManual || retry.notBefore() <= now)
        && (isManual || !retry.isScheduleOnly() || (row.isDue(now) && breaker.mayCountProbe(now)))
        && (row.isDue(now) ? breaker.isHolding() : row.wasTried())
        && row.isSorted(lane, now);
  }

  /**
   * Picks from the next page of the backlog, since bad hooks tend to come in runs. Pages of nothing
   * but suspects are passed over, up to a limit or once around.
   */
  private @Nullable PendingRow rotate(
      DeliveryLane lane, CircuitBreaker breaker, boolean isManual, long now) throws StoreException {
    LanePlan plan = lane.policies().plan();
    byte[] start = PendingRowReader.keyAt(lane, breaker.isHolding() ? lane.firstAt() : now + 1);
    PendingRow fallback = null;
    boolean hasReadFirstPage = false;
    for (int i = 0; i < MAX_PAGES; i++) {
      byte[] cursor = plan.probeCursor;
      byte[] from = cursor != null && Arrays.compareUnsigned(cursor, start) > 0 ? cursor : start;
      hasReadFirstPage |= Arrays.equals(from, start);
      PendingRowReader.Page page = reader.from(lane, from);
      plan.probeCursor = page.next();
      PendingRow best =
          best(
              page.rows().stream()
                  .filter(row -> isCandidate(lane, breaker, row, isManual, now))
                  .toList(),
              plan);
      if (best != null && !isSuspect(best)) {
        return best;
      }
      fallback = fallback == null || (best != null && random.nextInt(i + 1) == 0) ? best : fallback;
      if (page.next() == null && hasReadFirstPage) {
        break;
      }
    }
    return fallback;
  }

  /**
   * An outage uses few attempts, so a delivery that has used many has failed a working consumer.
   */
  private static boolean isSuspect(PendingRow row) {
    return row.delivery().retryState().isCaughtUp()
        || row.delivery().attempts() >= SUSPECT_ATTEMPTS;
  }

  private @Nullable PendingRow best(List<PendingRow> rows, LanePlan plan) {
    List<PendingRow> rested =
        rows.stream().filter(row -> !plan.recentlyProbed.contains(row.seq())).toList();
    List<PendingRow> unsuspected = rested.stream().filter(row -> !isSuspect(row)).toList();
    List<PendingRow> preferred = unsuspected.isEmpty() ? rested : unsuspected;
    if (!preferred.isEmpty()) {
      return preferred.get(random.nextInt(preferred.size()));
    }
    return plan.recentlyProbed.stream()
        .flatMap(seq -> rows.stream().filter(row -> row.seq() == seq))
        .findFirst()
        .orElse(null);
  }
}
