package dev.highwater.hook;

/**
 * How far a replay has come at one of its sinks.
 *
 * @param isRefusing whether the replay has stopped the sink for its dead letters, until a resume
 */
public record ReplaySinkProgress(Position position, boolean isRefusing) {

  /** Where the sink's next scan begins, as in {@link ReplayJob.Cursor}. */
  public record Position(long at, long seq) {
    public static final Position START = new Position(0, 0);
    public static final Position FINISHED = new Position(Long.MAX_VALUE, Long.MAX_VALUE);

    public boolean isFinished() {
      return equals(FINISHED);
    }

    /** Returns the one that is further ahead. */
    public Position max(Position other) {
      return at > other.at || (at == other.at && seq >= other.seq) ? this : other;
    }
  }

  public ReplaySinkProgress withRefusing(boolean next) {
    return new ReplaySinkProgress(position, next);
  }
}
