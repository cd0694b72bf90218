package dev.highwater.cluster.clock;

import dev.highwater.hook.ClusterClock;
import java.time.Instant;
import java.time.InstantSource;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The database's time, carried forward by this node's monotonic clock. A step of the node's wall
 * clock therefore changes nothing, and an outage only adds drift. A step of the database's clock is
 * followed at the next measurement.
 *
 * <p>Until the first measurement it continues from a time that has already passed. It is then
 * behind, which only postpones retries and expiries, whereas a fast guess could not be undone.
 * Hooks are meanwhile dated by the node's own clock, which is usually right, since an id cannot
 * change.
 *
 * <p>Thread-safe. Reading takes no lock.
 */
public final class DatabaseClock implements ClusterClock {

  /** The first transaction is slow, and so imprecise. */
  static final int FIRST_MEASUREMENTS = 3;

  /** The database rounds to milliseconds. */
  private static final long ROUNDING_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private final InstantSource wall;
  private final LongSupplier nanoTime;

  /** Unix nanoseconds minus the monotonic clock. */
  private volatile long origin;

  /** The same for {@link #arrivalMillis}, and equal to it from the first measurement on. */
  private volatile long arrivalOrigin;

  private final long idLead;

  private volatile OptionalLong firstCorrection = OptionalLong.empty();

  /** Hooks may have ids up to this time. Written under this. */
  private volatile long shownUpTo;

  /** Counts up to {@link #FIRST_MEASUREMENTS}. Guarded by this. */
  private int measurements;

  /** Starts from a time that has passed, and from the {@link #skew} of that time. */
  DatabaseClock(InstantSource wall, LongSupplier nanoTime, long passed, long skew) {
    this.wall = wall;
    this.nanoTime = nanoTime;
    this.origin = TimeUnit.MILLISECONDS.toNanos(passed) - nanoTime.getAsLong();
    this.idLead = Math.max(0, wallLead() - skew);
    this.arrivalOrigin = origin + TimeUnit.MILLISECONDS.toNanos(idLead);
  }

  @Override
  public InstantSource source() {
    return () -> Instant.ofEpochMilli(millis());
  }

  @Override
  public long millis() {
    return TimeUnit.NANOSECONDS.toMillis(origin + nanoTime.getAsLong());
  }

  @Override
  public long arrivalMillis(long receivedAt) {
    return TimeUnit.NANOSECONDS.toMillis(arrivalOrigin + nanoTime.getAsLong());
  }

  @Override
  public boolean isRepeating() {
    return arrivalMillis(0) <= shownUpTo;
  }

  /** Notes that the database's clock showed this time before it was set back. */
  synchronized void hasShown(long millis) {
    shownUpTo = Math.max(shownUpTo, millis);
  }

  /** How many milliseconds {@link #arrivalMillis} is ahead until the first measurement. */
  long idLead() {
    return idLead;
  }

  /**
   * Takes a time that the database read between {@code began} and now. The clock moves only as far
   * as that proves it wrong, so a slow response does no harm.
   *
   * @return by how many milliseconds it moved
   */
  synchronized long measure(long databaseMillis, long began) {
    long ended = nanoTime.getAsLong();
    long reading = TimeUnit.MILLISECONDS.toNanos(databaseMillis);
    long ahead = origin + began - reading - ROUNDING_NANOS;
    long behind = reading - ROUNDING_NANOS - (origin + ended);
    long correction = ahead > 0 ? -ahead : Math.max(0, behind);
    origin = origin + correction;
    arrivalOrigin = origin;
    long moved = TimeUnit.NANOSECONDS.toMillis(correction);
    if (measurements < FIRST_MEASUREMENTS
        && (measurements++ == 0 || Math.abs(moved) < MAX_SKEW.toMillis())) {
      firstCorrection = OptionalLong.of(firstCorrection.orElse(0) + moved);
    }
    return moved;
  }

  /** The milliseconds that the first measurements added to the guess; empty without any. */
  OptionalLong firstCorrection() {
    return firstCorrection;
  }

  /** How many milliseconds the node's own clock is ahead; empty until the first measurement. */
  public OptionalLong skew() {
    return firstCorrection.isEmpty() ? OptionalLong.empty() : OptionalLong.of(wallLead());
  }

  /** How many milliseconds the node's own clock is ahead of this one, measured or not. */
  long wallLead() {
    // The thread may be paused between any two readings, which must not look like skew.
    long before = millis();
    long own = wall.millis();
    return own < before ? own - before : Math.max(0, own - millis());
  }
}
