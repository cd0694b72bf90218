package dev.highwater.sink;

/**
 * A sink's SSL bundle is missing, not allowed or does not load. The message holds no secret,
 * because attempts show it.
 */
public final class UnusableBundleException extends IllegalArgumentException {
  public UnusableBundleException(String message) {
    super(message);
  }

  /** Stands in for the sink, so that its hooks wait and its source's other sinks go on. */
  public Sink asFailingSink() {
    return Sink.failing(String.valueOf(getMessage()));
  }
}
