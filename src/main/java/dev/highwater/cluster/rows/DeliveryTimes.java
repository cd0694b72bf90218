package dev.highwater.cluster.rows;

import dev.highwater.hook.ClusterClock;
import dev.highwater.hook.Delivery;
import java.util.function.LongSupplier;

/**
 * Converts a delivery's times between the store and the database. The writer's timestamps follow
 * the cluster's clock, but never go back. They are therefore ahead for a while after that clock has
 * stepped back, or after the node ran fast outside the cluster. Thread-safe.
 *
 * @param stamp the writer's clock
 */
public record DeliveryTimes(LongSupplier stamp, ClusterClock clock) {

  /** How many milliseconds the writer's clock is ahead; usually 0. */
  public long lead() {
    return Math.max(0, stamp.getAsLong() - clock.millis());
  }

  /**
   * When a hook arrived, on the writer's clock. Its timestamp is late if it was claimed, and early
   * if its node started during an outage, so its id counts unless a fast clock dated that.
   */
  public long arrival(long timestamp, long inId) {
    long local = inId + lead();
    return local <= stamp.getAsLong() ? local : timestamp;
  }

  /** A retry from before a step back stays as far ahead as its attempt, which a claim corrects. */
  public Delivery toCluster(Delivery local) {

    long ahead = awaitsRetry(local) ? local.lastAttemptAt() - clock.millis() : 0;
    return local.shifted(Math.max(0, ahead) - lead());
  }

  /**
   * The same for a hook whose timestamp is that many milliseconds early. Its outcome may be too,
   * and would then expire early.
   */
  public Delivery toCluster(Delivery local, long lag) {
    Delivery converted = toCluster(local);
    return converted.shifted(Math.clamp(clock.millis() - converted.due(), 0, lag));
  }

  /**
   * A time in the future that should be past shows that the row was dated by a fast clock: that of
   * an older release, or the database's before a step. The rest of the row is then as far ahead, so
   * no retry waits longer than its delay.
   */
  Delivery toLocal(Delivery stored) {
    long past = awaitsRetry(stored) ? stored.lastAttemptAt() : stored.due();
    return stored.shifted(lead() - Math.max(0, past - clock.millis()));
  }

  private static boolean awaitsRetry(Delivery delivery) {
    return delivery.state() == Delivery.State.PENDING && delivery.lastAttemptAt() != 0;
  }
}
