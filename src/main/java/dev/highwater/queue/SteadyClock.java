package dev.highwater.queue;

import static dev.highwater.queue.ClockHistory.TOLERANCE_MILLIS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The wall clock without its steps, which are found by comparing it with the monotonic clock.
 * Thread-safe.
 *
 * <p>A step forward may be true, as after a suspension, or a mistake. It never counts, because a
 * late deletion does no harm and an early one does. Nor is it made up for later, which would
 * shorten the life of what was stored since.
 */
final class SteadyClock implements InstantSource {
  private static final Logger log = LoggerFactory.getLogger(SteadyClock.class);

  /** A start this long after the last write may have a wrong clock. */
  private static final Duration LONG_DOWNTIME = Duration.ofDays(1);

  private final InstantSource wall;
  private final LongSupplier nanoTime;

  /** Written under this. */
  private volatile ClockHistory history;

  private volatile Runnable onStep = () -> {};

  /** Guarded by this. */
  private Reading last;

  /** The thread can be paused between any two calls, so the time lies between two readings. */
  private record Reading(long nanosBefore, long time, long nanosAfter) {}

  /** Continues from {@code lastAt}, the last stored timestamp, or 0. */
  SteadyClock(InstantSource wall, LongSupplier nanoTime, ClockHistory stored, long lastAt) {
    this.wall = wall;
    this.nanoTime = nanoTime;
    this.last = new Reading(nanoTime.getAsLong(), wall.millis(), nanoTime.getAsLong());
    long reached =
        stored.steps().isEmpty() ? lastAt : Math.max(lastAt, stored.steps().getLast().at());
    long downtime = last.time() + stored.offset() - reached;
    long corrected = stored.offsetIfCorrected(last.time(), reached);
    if (downtime < -TOLERANCE_MILLIS) {
      log.warn(
          "The clock reads {}, which is {} before the last write. Retries and retention continue "
              + "from that write",
          Instant.ofEpochMilli(last.time()),
          format(downtime));
      this.history = stored.stepped(reached + 1, last.time(), /* isEstimate= */ true);
    } else if (corrected != stored.offset()) {
      log.info(
          "The clock may have been put right since it stepped back, so that much of the downtime does not count");
      this.history =
          stored.stepped(
              Math.max(reached + 1, last.time() + corrected), last.time(), /* isEstimate= */ true);
    } else {
      if (reached > 0 && downtime > LONG_DOWNTIME.toMillis()) {
        log.warn(
            "The clock reads {}, which is {} after the last write. If it is wrong, retries, "
                + "retention and the end of dedupe windows come early",
            Instant.ofEpochMilli(last.time()),
            format(downtime));
      }
      this.history = stored;
    }
  }

  @Override
  public synchronized long millis() {
    var now = new Reading(nanoTime.getAsLong(), wall.millis(), nanoTime.getAsLong());
    long moved = now.time() - last.time();
    long minElapsed = NANOSECONDS.toMillis(now.nanosBefore() - last.nanosAfter());
    long maxElapsed = NANOSECONDS.toMillis(now.nanosAfter() - last.nanosBefore());
    if (moved > maxElapsed + TOLERANCE_MILLIS || moved < minElapsed - TOLERANCE_MILLIS) {
      // At least 1, so that no timestamp lies on both sides of the step.
      long at = last.time() + history.offset() + Math.max(1, minElapsed);
      history = history.stepped(at, now.time(), /* isEstimate= */ false);
      onStep.run();
      log.warn(
          "The clock stepped {} by {} to {}. New hooks are dated by it, but retries, retention and "
              + "dedupe windows count only elapsed time",
          moved > minElapsed ? "forward" : "back",
          format(moved - minElapsed),
          Instant.ofEpochMilli(now.time()));
    }
    last = now;
    return now.time() + history.offset();
  }

  @Override
  public Instant instant() {
    return Instant.ofEpochMilli(millis());
  }

  /** The action runs on the thread that notices a step, and must not block. */
  void onStep(Runnable action) {
    onStep = action;
  }

  /** The steps up to the last reading. */
  ClockHistory history() {
    return history;
  }

  private static Duration format(long millis) {
    return Duration.ofMillis(Math.abs(millis) + 500).truncatedTo(ChronoUnit.SECONDS);
  }
}
