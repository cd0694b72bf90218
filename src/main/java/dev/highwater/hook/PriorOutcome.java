package dev.highwater.hook;

/** A hook's outcome at a sink before the replay. */
public enum PriorOutcome {
  DELIVERED((byte) 1),
  DEAD((byte) 2),
  /** Filtered out, or the sink did not exist. Replayed if the current filter matches. */
  FILTERED((byte) 4),
  /**
   * Waiting for a retry or behind an open breaker. A replay attempts it now and resets its
   * attempts. Excludes deliveries that are only queued, or behind another of their order key.
   */
  WAITING((byte) 8);

  private final byte bit;

  PriorOutcome(byte bit) {
    this.bit = bit;
  }

  /** Its bit in the stored mask; must not change. */
  public byte bit() {
    return bit;
  }
}
