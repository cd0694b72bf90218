package dev.highwater.dispatch.lane;

import java.util.ArrayDeque;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A round-robin queue of one tenant's ready lanes: those of one destination, or those without any.
 * Owned by the dispatch thread.
 */
public final class TenantLaneQueue implements LaneQueue {
  private final AttemptSlotUsage usage = new AttemptSlotUsage();
  private final String name;
  private final ArrayDeque<DeliveryLane> readyLanes = new ArrayDeque<>();
  private int openLanes;

  public TenantLaneQueue(String name) {
    this.name = name;
  }

  public String name() {
    return name;
  }

  public void laneOpened() {
    openLanes++;
  }

  public void laneClosed() {
    openLanes--;
  }

  /** Whether this object holds no state and can be discarded. */
  public boolean isIdle() {
    return openLanes == 0 && usage.running() == 0 && readyLanes.isEmpty();
  }

  public AttemptSlotUsage usage() {
    return usage;
  }

  public void add(DeliveryLane lane) {
    readyLanes.add(lane);
  }

  public void remove(DeliveryLane lane) {
    readyLanes.remove(lane);
  }

  @Override
  public boolean hasReadyLanes() {
    return !readyLanes.isEmpty();
  }

  @Override
  public @Nullable DueDelivery take(
      Predicate<DeliveryLane> hasRoom, Consumer<DueDelivery> acquire) {
    DueDelivery taken = null;
    for (int i = readyLanes.size(); i > 0 && taken == null; i--) {
      DeliveryLane lane = readyLanes.remove();
      // A lane whose sink was removed drops out of the queue here.
      if (lane.mayStart() && hasRoom.test(lane)) {
        taken = lane.takeReady();
        acquire.accept(taken);
      }
      if (lane.mayStart()) {
        readyLanes.add(lane);
      } else {
        lane.listings().queued(false);
      }
    }
    return taken;
  }
}
