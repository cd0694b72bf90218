package dev.highwater.soak;

import java.util.List;
import java.util.Optional;

/**
 * What {@link SoakIT} measures, and how much each may grow and still count as level.
 *
 * <p>The first third of a run is warm-up. The peak of the last third is compared with that of the
 * middle third, so a sawtooth passes, while steady growth from zero gives 50 % more.
 */
enum SoakResource {
  HEAP_KB(10, 0),
  RESIDENT_KB(5, 8192),
  THREADS(0, 5),
  // Includes pooled connections and RocksDB's files, which both come and go.
  DESCRIPTORS(0, 25),
  DATA_KB(20, 1024),
  DATABASE_KB(20, 1024),
  DATABASE_ROWS(20, 200);

  private static final int MIN_SAMPLES = 9;

  private final int percent;
  private final long slack;

  SoakResource(int percent, long slack) {
    this.percent = percent;
    this.slack = slack;
  }

  /** Describes the growth in samples taken at even intervals, if it is too large. */
  Optional<String> growthIn(List<Long> samples) {
    int count = samples.size();
    if (count < MIN_SAMPLES) {
      throw new IllegalArgumentException(
          "%d samples are too few; %d are needed".formatted(count, MIN_SAMPLES));
    }
    int third = count / 3;
    long earlier = peak(samples.subList(count - 2 * third, count - third));
    long later = peak(samples.subList(count - third, count));
    long limit = earlier + earlier * percent / 100 + slack;
    return later <= limit
        ? Optional.empty()
        : Optional.of(
            "%s grew from %d to %d; the limit is %d".formatted(this, earlier, later, limit));
  }

  /** Ignores the highest tenth, which a stall of the machine can cause. */
  private static long peak(List<Long> window) {
    return window.stream().sorted().toList().get(window.size() - 1 - window.size() / 10);
  }
}
