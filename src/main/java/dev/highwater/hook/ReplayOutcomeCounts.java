package dev.highwater.hook;

/**
 * Counts the outcomes of a replay's deliveries.
 *
 * @param dead deliveries dead-lettered again or removed
 * @param deadInARow consecutive dead letters since the last success, at any sink; kept for older
 *     releases, which pause a job by it
 */
public record ReplayOutcomeCounts(long delivered, long dead, long deadInARow) {
  public static final ReplayOutcomeCounts NONE = new ReplayOutcomeCounts(0, 0, 0);

  public ReplayOutcomeCounts plusDelivered() {
    return new ReplayOutcomeCounts(delivered + 1, dead, 0);
  }

  public ReplayOutcomeCounts plusDead() {
    return new ReplayOutcomeCounts(delivered, dead + 1, deadInARow + 1);
  }

  /** How many have ended. */
  public long ended() {
    return delivered + dead;
  }
}
