package dev.highwater.sink;

import java.time.Duration;

/**
 * The settings of a sink's transport that also bound its concurrency.
 *
 * @param timeout the longest attempt, unless it is {@linkplain AttemptTimeout very large}
 * @param maxConnections how many attempts the transport can run at once
 */
public record SinkAttemptBounds(Duration timeout, int maxConnections) {

  /** For a sink without such settings. */
  public static final SinkAttemptBounds DEFAULT = of(Duration.ofSeconds(30));

  /** For a transport that runs any number of attempts at once. */
  public static SinkAttemptBounds of(Duration timeout) {
    return new SinkAttemptBounds(timeout, Integer.MAX_VALUE);
  }
}
