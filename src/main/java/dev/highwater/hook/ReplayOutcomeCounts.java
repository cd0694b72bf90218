package dev.highwater.hook;

/**
 * Counts the outcomes of a replay's deliveries.
 *
 * @param dead deliveries dead-lettered again or removed
 * @param superseded those of the delivered that were skipped for a newer hook
 */
public record ReplayOutcomeCounts(long delivered, long dead, long superseded) {
  public static final ReplayOutcomeCounts NONE = new ReplayOutcomeCounts(0, 0, 0);

  /** Reads the three stored numbers; see {@link #storedSuperseded}. */
  public static ReplayOutcomeCounts ofStored(long delivered, long dead, long superseded) {
    return new ReplayOutcomeCounts(delivered, dead, Math.max(0, -superseded));
  }

  /**
   * The count is stored negated, in the field in which releases before 2.0 count dead letters in a
   * row. So their numbers read as none here, and ours never reach their limit.
   */
  public long storedSuperseded() {
    return -superseded;
  }

  public ReplayOutcomeCounts plusDelivered() {
    return new ReplayOutcomeCounts(delivered + 1, dead, superseded);
  }

  public ReplayOutcomeCounts plusSuperseded() {
    return new ReplayOutcomeCounts(delivered + 1, dead, superseded + 1);
  }

  public ReplayOutcomeCounts plusDead() {
    return new ReplayOutcomeCounts(delivered, dead + 1, superseded);
  }

  /** How many have ended. */
  public long ended() {
    return delivered + dead;
  }
}
