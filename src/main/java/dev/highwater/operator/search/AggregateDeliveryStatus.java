package dev.highwater.operator.search;

import dev.highwater.hook.Delivery;
import java.util.Collection;

/** The combined state of a hook's deliveries. */
public enum AggregateDeliveryStatus {
  /** At least one delivery is pending and none is dead. */
  PENDING,
  /** All deliveries succeeded, or no sink matched. */
  DELIVERED,
  /** At least one delivery is dead-lettered. */
  DEAD;

  static AggregateDeliveryStatus of(Collection<Delivery> deliveries) {
    AggregateDeliveryStatus state = DELIVERED;
    for (Delivery delivery : deliveries) {
      switch (delivery.state()) {
        case DEAD -> {
          return DEAD;
        }
        case PENDING, STANDBY -> state = PENDING;
        case DELIVERED, TRANSFERRED -> {}
      }
    }
    return state;
  }
}
