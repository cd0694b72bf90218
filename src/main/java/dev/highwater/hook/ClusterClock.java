package dev.highwater.hook;

import java.time.Duration;
import java.time.InstantSource;

/**
 * The time that all members of a cluster agree on. It dates whatever another member may read, while
 * signatures and certificates are checked against the node's own clock. Like any wall clock it can
 * step in both directions. With {@code wal: local} it is the node's own clock. Thread-safe.
 */
@FunctionalInterface
public interface ClusterClock {
  /** A member whose own clock is this far off counts as skewed. */
  Duration MAX_SKEW = Duration.ofSeconds(5);

  /** Never blocks. */
  InstantSource source();

  /** Unix milliseconds. */
  default long millis() {
    return source().millis();
  }

  /**
   * The time for a new hook's id. While the cluster's time is unknown this is the most likely time,
   * whereas {@link #millis} is the earliest possible one.
   *
   * @param receivedAt the hook's arrival by the node's own clock
   */
  default long arrivalMillis(long receivedAt) {
    return receivedAt;
  }

  /** Whether the clock was set back, and has not yet passed the times that it showed before. */
  default boolean isRepeating() {
    return false;
  }
}
