package dev.highwater.queue;

import dev.highwater.store.codec.TimeValue.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The steps of a single node's wall clock, which its timestamps do not follow. Converts between the
 * two wherever an operator sees or names a time. Immutable; all times are milliseconds.
 *
 * @param highestTime the highest that the wall clock read before a step back, or 0
 * @param lowestTime the lowest that it was set back to, by steps up to 30 days apart
 * @param steps oldest first, at most {@value #MAX_STEPS}
 */
public record ClockHistory(long highestTime, long lowestTime, List<Step> steps) {
  /** Timestamps are times, as in a cluster. */
  public static final ClockHistory NONE = new ClockHistory(0, 0, List.of());

  /** A smaller change is no step, and timestamps follow it. */
  static final long TOLERANCE_MILLIS = 1_000;

  static final int MAX_STEPS = 128;

  /** A step that is reversed within this time was a mistake, and is forgotten. */
  private static final long UNDO_MILLIS = Duration.ofDays(1).toMillis();

  /** As long as a sink remembers the arrival of a key's last hook. */
  private static final long REPEAT_MILLIS = Duration.ofDays(30).toMillis();

  /** A step is noticed at the next reading, which may come after a hook was dated. */
  private static final long UNNOTICED_MILLIS = Duration.ofMinutes(1).toMillis();

  /** From here on, a time stands for an open end. */
  private static final long END = Long.MAX_VALUE / 2;

  /** How far timestamps are now ahead of the wall clock; negative if behind. */
  public long offset() {
    return offsetBefore(steps.size());
  }

  /**
   * The offset at a start, if steps back were undone while the node was down, whatever followed
   * them. That cannot be told from a longer downtime, so it is assumed whenever the clock's {@code
   * time} has made up over half of them: the clock need not have been exact before.
   *
   * @param reached the last timestamp that was used
   */
  long offsetIfCorrected(long time, long reached) {
    long corrected = offset();
    for (int step = 0; step < steps.size(); step++) {
      if (time + (offsetBefore(step) + offset()) / 2 >= reached) {
        corrected = Math.min(corrected, offsetBefore(step));
      }
    }
    return corrected;
  }

  private long offsetBefore(int step) {
    return step == 0 ? 0 : steps.get(step - 1).offset();
  }

  /**
   * What the wall clock read at a timestamp, or will read. To keep the order, a time that the clock
   * has since been set back past is given as the time that it was set to. If that step was
   * reversed, the times after it are the wrong ones, and are raised to the last one before it.
   */
  public long timeOf(long stamp) {
    long limit = Long.MAX_VALUE;
    int step = steps.size();
    for (; step > 0 && steps.get(step - 1).at() > stamp; step--) {
      limit = Math.min(limit, timeAfterSteps(step, steps.get(step - 1).at()));
    }
    return Math.min(limit, timeAfterSteps(step, stamp));
  }

  private long timeAfterSteps(int count, long stamp) {
    long time = stamp - offsetBefore(count);
    // Of the steps back, only those that lasted up to this timestamp count.
    long lowestSince = offsetBefore(count);
    for (int step = count - 1; step >= 0 && lowestSince > offset(); step--) {
      long before = offsetBefore(step);
      long halfway = (before + lowestSince) / 2;
      if (before < halfway && offset() < halfway && isReversed(step, count)) {
        time = Math.max(time, steps.get(step).at() - before);
      }
      lowestSince = Math.min(lowestSince, before);
    }
    return time;
  }

  /**
   * Whether one of the steps from {@code first} on may have put the clock back where it was. A
   * suspension is a step forward too, so a measured step must match to 1%, alone or with those
   * between.
   */
  private boolean isReversed(int step, int first) {
    long tolerance = TOLERANCE_MILLIS + sizeOf(step) / 100;
    for (int later = first; later < steps.size(); later++) {
      long offset = steps.get(later).offset();
      if (offset < offsetBefore(later)
          && (steps.get(step).isEstimate()
              || steps.get(later).isEstimate()
              || Math.abs(offset - offsetBefore(step)) <= tolerance
              || Math.abs(sizeOf(later) - sizeOf(step)) <= tolerance)) {
        return true;
      }
    }
    return false;
  }

  /**
   * When a timestamp was by each setting that the wall clock has had since: first the present one,
   * then from the oldest. Any may be the true one, because timestamps also stand still while a
   * machine sleeps.
   */
  public LongStream possibleTimesOf(long stamp) {
    LongStream earlier =
        IntStream.range(0, steps.size())
            .filter(step -> steps.get(step).at() > stamp)
            .mapToLong(this::offsetBefore);
    return LongStream.concat(LongStream.of(offset()), earlier).map(offset -> stamp - offset);
  }

  /** {@link #timeOf} as an instant. */
  public Instant instantOf(long stamp) {
    return Instant.ofEpochMilli(timeOf(stamp));
  }

  /** The latest time at which a hook can have arrived, given the current timestamp. */
  public long latestArrival(long stamp) {
    return Math.max(highestTime, timeOf(stamp));
  }

  /** Whether the wall clock may have shown that time twice, even by a step that was undone. */
  public boolean wasRepeated(long time) {
    return lowestTime - UNNOTICED_MILLIS <= time && time <= highestTime;
  }

  /** The first timestamp whose {@linkplain #timeOf time} is not before this one. */
  public long firstStampFrom(long time) {
    long low = 0;
    long high = END;
    while (low < high) {
      long middle = (low + high) / 2;
      if (timeOf(middle) >= time) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  /** The last timestamp whose {@linkplain #timeOf time} is not after this one. */
  public long lastStampUntil(long time) {
    return time >= END ? time : firstStampFrom(time + 1) - 1;
  }

  /** Adds that the wall clock stepped at a timestamp, and then read {@code time}. */
  ClockHistory stepped(long at, long time, boolean isEstimate) {
    long offset = at - time;
    long highest = offset > offset() ? Math.max(highestTime, at - offset()) : highestTime;
    long lowest = lowestTime;
    if (offset > offset()) {
      lowest = time - highestTime > REPEAT_MILLIS ? time : Math.min(lowestTime, time);
    }
    for (int step = steps.size() - 1;
        step >= 0 && at - steps.get(step).at() < UNDO_MILLIS;
        step--) {
      if (Math.abs(offset - offsetBefore(step)) <= TOLERANCE_MILLIS) {
        return new ClockHistory(highest, lowest, List.copyOf(steps.subList(0, step)));
      }
    }
    List<Step> all = new ArrayList<>(steps);
    if (all.size() == MAX_STEPS) {
      all.remove(smallestStep());
    }
    all.add(new Step(at, offset, isEstimate));
    return new ClockHistory(highest, lowest, List.copyOf(all));
  }

  private int smallestStep() {
    int smallest = 0;
    for (int step = 1; step < steps.size(); step++) {
      if (sizeOf(step) < sizeOf(smallest)) {
        smallest = step;
      }
    }
    return smallest;
  }

  private long sizeOf(int step) {
    return Math.abs(offsetBefore(step + 1) - offsetBefore(step));
  }
}
