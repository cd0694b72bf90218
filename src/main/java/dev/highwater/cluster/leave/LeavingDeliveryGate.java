package dev.highwater.cluster.leave;

import dev.highwater.dispatch.DeliveryGate;

/** Holds all deliveries. Present only while a node runs for the sake of leaving its cluster. */
public final class LeavingDeliveryGate implements DeliveryGate {

  @Override
  public long heldUpToSeq() {
    return Long.MAX_VALUE;
  }
}
