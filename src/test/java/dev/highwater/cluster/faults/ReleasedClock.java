package dev.highwater.cluster.faults;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;

/** Lets a node read a release's fixture at the time when it was written. */
public final class ReleasedClock {
  private ReleasedClock() {}

  /** The environment of a process whose clock is this far ahead. Skips the test without gcc. */
  public static Map<String, String> environment(Path directory, Duration skew) throws IOException {
    ClockFaultInjector clock;
    try {
      clock = new ClockFaultInjector(directory);
    } catch (IOException e) {
      return Assumptions.abort("gcc is needed: " + e.getMessage());
    }
    clock.skew(skew);
    return clock.addTo(Map.of());
  }
}
