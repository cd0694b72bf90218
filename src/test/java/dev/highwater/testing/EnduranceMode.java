package dev.highwater.testing;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Sizes the fault tests: quick in every build, long with {@code ./mvnw -Pendurance verify}. */
public final class EnduranceMode {
  /** No new round starts after this time. */
  public static final Duration MAX_DURATION = Duration.ofSeconds(90);

  private EnduranceMode() {}

  public static boolean isLong() {
    return Boolean.getBoolean("endurance");
  }

  /** Picks the count for the current mode. */
  public static int rounds(int quick, int endurance) {
    return isLong() ? endurance : quick;
  }

  /**
   * Round numbers from 0, cut off after {@link #MAX_DURATION} so that a slow machine also finishes.
   */
  public static Iterable<Integer> timedRounds(int quick, int endurance) {
    return () -> {
      long began = System.nanoTime();
      return IntStream.range(0, rounds(quick, endurance))
          .takeWhile(round -> round == 0 || System.nanoTime() - began < MAX_DURATION.toNanos())
          .iterator();
    };
  }

  /** A random seed, printed with the system property that reproduces it. */
  public static long seed(Class<?> test) {
    String property = test.getSimpleName() + ".seed";
    long seed = Long.getLong(property, new SplittableRandom().nextLong());
    System.out.println(
        test.getSimpleName()
            + ": "
            + (isLong() ? "long" : "quick")
            + ", -D"
            + property
            + "="
            + seed);
    return seed;
  }
}
