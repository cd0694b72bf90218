package dev.highwater.sink;

import java.time.Duration;

/** Lets the time for an attempt follow its size, so that a slow link can carry any hook. */
public final class AttemptTimeout {
  /** With the default timeout, a link must carry about 280 kB a second. */
  private static final long BYTES_PER_TIMEOUT = 8 << 20;

  /** The most that a sink can be given in its settings. */
  private static final Duration MAX = Duration.ofMinutes(10);

  private AttemptTimeout() {}

  /** Returns the sink's timeout, or more for a message that needs it. */
  public static Duration forSize(Duration timeout, long bytes) {
    return bytes <= BYTES_PER_TIMEOUT ? timeout : transferTime(timeout, bytes);
  }

  /** How long that many bytes take on the slowest link that the sink's timeout allows for. */
  public static Duration transferTime(Duration timeout, long bytes) {
    return Duration.ofMillis(
        Math.min(MAX.toMillis(), timeout.toMillis() * bytes / BYTES_PER_TIMEOUT));
  }
}
