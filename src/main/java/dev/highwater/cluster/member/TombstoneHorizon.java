package dev.highwater.cluster.member;

import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;

/** The time before which tombstones have expired, as {@code hw_tombstone_horizon()} computes it. */
public final class TombstoneHorizon {
  private static final Duration MAX_AGE = Duration.ofDays(30);

  private TombstoneHorizon() {}

  /** In Unix milliseconds. */
  public static long by(InstantSource clock) {
    return clock.instant().minus(MAX_AGE).truncatedTo(ChronoUnit.DAYS).toEpochMilli();
  }
}
