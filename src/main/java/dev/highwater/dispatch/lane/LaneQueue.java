package dev.highwater.dispatch.lane;

import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Ready lanes that share one turn at the free slots. Owned by the dispatch thread. */
public sealed interface LaneQueue permits TenantLaneQueue, DestinationLaneQueue {

  boolean hasReadyLanes();

  /**
   * Takes the next row of the first lane that may start one, or returns null.
   *
   * @param hasRoom whether there is a slot and memory for a lane's next row
   * @param acquire charges them for the row that is taken
   */
  @Nullable DueDelivery take(Predicate<DeliveryLane> hasRoom, Consumer<DueDelivery> acquire);
}
