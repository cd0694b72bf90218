package dev.highwater.dispatch.scheduling;

import dev.highwater.dispatch.DispatchProperties;
import dev.highwater.dispatch.attempt.AttemptExecutor;
import dev.highwater.dispatch.instance.SinkInstance;
import dev.highwater.dispatch.lane.AdaptiveConcurrencyLimit;
import dev.highwater.dispatch.lane.AttemptSlotUsage;
import dev.highwater.dispatch.lane.DeliveryLane;
import dev.highwater.dispatch.lane.DestinationLaneQueue;
import dev.highwater.dispatch.lane.DueDelivery;
import dev.highwater.sink.DeliveryOutcome;
import dev.highwater.source.LiveMemberCount;
import java.util.function.LongSupplier;

/**
 * Limits concurrent attempts and shares the capacity between tenants and sinks. Owned by the
 * dispatch thread.
 *
 * <p>Three resources are bounded: slots (running attempts), the body bytes they hold, and rows in
 * flight, which include unwritten outcomes. Rows run out only while the store is unwritable, which
 * affects everyone alike. A hanging sink could hoard slots and bytes, so tenant isolation requires
 * limits relative to what remains free:
 *
 * <ul>
 *   <li>A quarter of the slots is reserved for idle sinks, one each. The last half of that reserve
 *       is only for idle tenants.
 *   <li>Of the rest, a busy sink may take another while it holds fewer than remain, up to its
 *       {@link AdaptiveConcurrencyLimit}. A tenant may while it holds fewer than three times what
 *       remains.
 * </ul>
 *
 * <p>A single busy sink therefore reaches its cap if that is at most three eighths of the slots,
 * and each further hanging sink gets fewer. With the defaults an idle tenant finds a slot until
 * over a hundred sinks hang at once. Hanging attempts end at their timeout.
 *
 * <p>Bytes are left to the {@link AttemptMemoryBudget}. The sinks of a destination have one limit
 * together, which their {@link DestinationLaneQueue} divides.
 */
final class AttemptConcurrencyLimiter {
  static final int TENANT_SHARE_FACTOR = 3;

  private final DispatchProperties limits;
  private final LiveMemberCount members;
  private final LongSupplier nanoTime;
  private final int slots;
  private final AttemptMemoryBudget memory;
  private int running;
  private int rows;

  AttemptConcurrencyLimiter(
      DispatchProperties limits, LiveMemberCount members, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.members = members;
    this.limits = limits;
    this.slots = limits.totalSlots();
    this.memory =
        new AttemptMemoryBudget(
            limits.maxBytes().toBytes(), lane -> hasSlotFor(lane) || mayExceedShare(lane));
  }

  LiveMemberCount members() {
    return members;
  }

  boolean hasSlot() {
    return running < slots && rows < limits.maxRows();
  }

  /** Whether the lane's next row may start. */
  boolean admits(DeliveryLane lane) {
    return hasSlotFor(lane) ? memory.admits(lane) : mayExceedShare(lane) && memory.hasTurn(lane);
  }

  /**
   * The small bodies that overtook a large one may fill the sink's share, and must not starve it.
   */
  private boolean mayExceedShare(DeliveryLane lane) {
    return lane.rows().isOvertaken(lane.firstReady()) && hasSlot() && isBelowCap(lane);
  }

  private boolean hasSlotFor(DeliveryLane lane) {
    DestinationLaneQueue shared = lane.destination();
    return hasSlot()
        && isBelowCap(lane)
        && admitsSlot(lane.tenant().usage(), lane.usage())
        && (shared == null || shared.isWithinShare(lane));
  }

  private boolean isBelowCap(DeliveryLane lane) {
    DestinationLaneQueue shared = lane.destination();
    return shared == null ? lane.usage().running() < capOf(lane) : shared.hasRoom();
  }

  /** How many attempts this node may run for the lane; 0 without a sink. */
  int capOf(DeliveryLane lane) {
    DestinationLaneQueue shared = lane.destination();
    if (shared != null) {
      return shared.cap();
    }
    SinkInstance sink = lane.sinkInstance();
    return sink == null
        ? 0
        : Math.min(
            sink.bounds().maxConnections(), Math.max(1, limitOf(lane, sink).get() / sharers(lane)));
  }

  /** Members share a sink's limit, except that only one of them delivers to a leased sink. */
  private int sharers(DeliveryLane lane) {
    return lane.needsLease() ? 1 : members.get();
  }

  private AdaptiveConcurrencyLimit limitOf(DeliveryLane lane, SinkInstance sink) {
    DestinationLaneQueue shared = lane.destination();
    if (shared != null) {
      return shared.concurrency();
    }
    AdaptiveConcurrencyLimit limit = lane.concurrency();
    if (limit == null) {
      limit = newLimit(sink);
      lane.concurrency(limit);
    }
    return limit;
  }

  AdaptiveConcurrencyLimit newLimit(SinkInstance sink) {
    // Without a retry, an attempt that a raised limit makes fail would be a dead letter.
    int max = sink.retry().allowsRetry() ? limits.maxPerSink() : limits.initialPerSink();
    return new AdaptiveConcurrencyLimit(
        limits.initialPerSink(), max, sink.bounds().timeout(), nanoTime.getAsLong());
  }

  /**
   * Adapts the sink's limit to a finished attempt.
   *
   * @return whether the circuit breaker must ignore the attempt, because raising the limit may have
   *     made it fail
   */
  boolean adapt(AttemptExecutor.Completion ended) {
    DeliveryLane lane = ended.row().lane();
    SinkInstance sink = ended.sinkInstance();
    DestinationLaneQueue shared = lane.destination();
    // The failures of one sink must not keep lowering the limit of its destination's others.
    if (lane.sinkInstance() != sink || (shared != null && !sink.breaker().isClosed())) {
      return false;
    }
    AdaptiveConcurrencyLimit limit = limitOf(lane, sink);
    if (!sink.breaker().isClosed()) {
      limit.endExperiment(ended.endedNanos());
    }
    boolean isIsolated =
        shared != null
            && shared.failedAlone(lane, ended.outcome() instanceof DeliveryOutcome.Transient);
    // The breaker must learn how its probe ended.
    return !sink.breaker().isHolding()
        && !ended.row().reason().isProbe()
        && limit.record(ended.outcome(), ended.startedNanos(), ended.endedNanos(), isIsolated);
  }

  private boolean admitsSlot(AttemptSlotUsage tenant, AttemptSlotUsage sink) {
    int free = slots - running;
    if (tenant.running() == 0) {
      return true;
    }
    if (sink.running() == 0) {
      return free > slots / 8;
    }
    int left = free - slots / 4;
    return sink.running() < left && tenant.running() < TENANT_SHARE_FACTOR * left;
  }

  void acquire(DueDelivery row) {
    DeliveryLane lane = row.lane();
    AttemptSlotUsage sink = lane.usage();
    AdaptiveConcurrencyLimit limit = lane.concurrency();
    if (limit != null) {
      if (sink.running() == 0) {
        limit.resume(nanoTime.getAsLong());
      }
      // Rounded up, since a member's share is rounded down.
      limit.used((sink.running() + 2) * sharers(lane) - 1);
    }
    running++;
    rows++;
    lane.tenant().usage().addAttempts(1);
    sink.addAttempts(1);
    DestinationLaneQueue shared = lane.destination();
    if (shared != null) {
      shared.acquire(row, nanoTime.getAsLong());
    }
    memory.acquire(row);
  }

  /** Releases an attempt's slot and body bytes. */
  void releaseSlot(DueDelivery row) {
    running--;
    row.lane().tenant().usage().addAttempts(-1);
    row.lane().usage().addAttempts(-1);
    DestinationLaneQueue shared = row.lane().destination();
    if (shared != null) {
      shared.release(row);
    }
    memory.release(row);
  }

  /** Releases a row that has nothing left to write. */
  void releaseRow() {
    rows--;
  }

  int running() {
    return running;
  }
}
