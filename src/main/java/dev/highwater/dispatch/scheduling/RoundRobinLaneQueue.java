package dev.highwater.dispatch.scheduling;

import dev.highwater.dispatch.lane.DeliveryLane;
import dev.highwater.dispatch.lane.DestinationLaneQueue;
import dev.highwater.dispatch.lane.DueDelivery;
import dev.highwater.dispatch.lane.LaneQueue;
import dev.highwater.dispatch.lane.TenantLaneQueue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Picks deliveries round-robin, first across tenants and then across a tenant's ready lanes, one
 * attempt per turn. A destination has one turn like a tenant, which it passes on to its own. A
 * tenant is tracked while it has a sink or a running attempt. Owned by the dispatch thread.
 */
final class RoundRobinLaneQueue {
  /**
   * Limits the bodies of ordered or debounced sinks in one batch. The dispatch thread parses them
   * for their keys and versions while all other sinks wait, and may have to load them again if a
   * slow filter stops their lane.
   */
  private static final long MAX_PARSED_BYTES = 256 << 10;

  private final AttemptConcurrencyLimiter budget;
  private final Map<String, TenantLaneQueue> byName = new HashMap<>();
  private final ArrayDeque<LaneQueue> turns = new ArrayDeque<>();

  /** Also those that were removed, which are few. */
  private final Map<String, DestinationLaneQueue> destinations = new HashMap<>();

  RoundRobinLaneQueue(AttemptConcurrencyLimiter budget) {
    this.budget = budget;
  }

  TenantLaneQueue tenant(String name) {
    return byName.computeIfAbsent(name, TenantLaneQueue::new);
  }

  /** Stops tracking an idle tenant. Call after anything that may leave it idle. */
  void removeIfIdle(TenantLaneQueue tenant) {
    if (tenant.isIdle()) {
      byName.remove(tenant.name(), tenant);
    }
  }

  /** Returns the row's slot and body bytes to the budget. */
  void releaseSlot(DueDelivery row) {
    DeliveryLane lane = row.lane();
    budget.releaseSlot(row);
    lane.rows().countSlot(row, -1);
    removeIfIdle(lane.tenant());
  }

  int tenantCount() {
    return byName.size();
  }

  /** Queues the lane if it can start an attempt. Idempotent. */
  void offer(DeliveryLane lane) {
    if (lane.mayStart() && !lane.listings().isQueued()) {
      TenantLaneQueue tenant = lane.queue();
      DestinationLaneQueue destination = lane.destination();
      LaneQueue turn = destination == null ? tenant : destination;
      if (!turn.hasReadyLanes()) {
        turns.add(turn);
      }
      if (destination != null && !tenant.hasReadyLanes()) {
        destination.readyTenants().add(tenant);
      }
      tenant.add(lane);
      lane.listings().queued(true);
    }
  }

  DestinationLaneQueue destination(String name) {
    return destinations.computeIfAbsent(name, _ -> new DestinationLaneQueue(budget.members()));
  }

  /** Moves the lane to a destination, or away from any. It must then be offered again. */
  void move(DeliveryLane lane, @Nullable DestinationLaneQueue next) {
    DestinationLaneQueue former = lane.destination();
    if (former == next) {
      return;
    }
    if (lane.listings().isQueued()) {
      lane.queue().remove(lane);
      lane.listings().queued(false);
      if (former != null) {
        former.readyTenants().removeIf(tenant -> !tenant.hasReadyLanes());
      }
      turns.removeIf(turn -> !turn.hasReadyLanes());
    }
    lane.destination(next);
  }

  /** Lets the destinations go on whose next token is due. */
  void resumeDestinations(LongSupplier stamp) {
    destinations.values().forEach(destination -> destination.resumeIfDue(stamp));
  }

  /** When a destination's next token is due, or {@link DeliveryLane#END}. */
  long firstTokenAt() {
    long first = DeliveryLane.END;
    for (DestinationLaneQueue destination : destinations.values()) {
      first = Math.min(first, destination.resumeAt());
    }
    return first;
  }

  /** Takes up to {@code limit} rows whose attempts may start now. */
  List<DueDelivery> take(int limit) {
    List<DueDelivery> taken = new ArrayList<>();
    long parsedBytes = 0;
    while (taken.size() < limit && parsedBytes < MAX_PARSED_BYTES && budget.hasSlot()) {
      DueDelivery row = next();
      if (row == null) {
        break;
      }
      taken.add(row);
      // Only a body with a key or a version in it is parsed on the dispatch thread.
      parsedBytes +=
          row.lane().policies().newest().isUnused() && !row.lane().isOrdered() ? 0 : row.length();
    }
    return taken;
  }

  private @Nullable DueDelivery next() {
    DueDelivery taken = null;
    for (int i = turns.size(); i > 0 && taken == null; i--) {
      LaneQueue turn = turns.remove();
      taken = turn.take(budget::admits, budget::acquire);
      if (turn.hasReadyLanes()) {
        turns.add(turn);
      } else if (turn instanceof TenantLaneQueue tenant) {
        removeIfIdle(tenant);
      }
    }
    return taken;
  }
}
