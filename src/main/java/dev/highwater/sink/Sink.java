package dev.highwater.sink;

/**
 * A delivery destination. Several virtual threads may call {@link #deliver} at once.
 *
 * <p>A sink connects only on its first attempt, so a destination that is down cannot delay startup.
 */
public interface Sink extends AutoCloseable {
  /**
   * Makes one attempt and always returns within the sink's timeout. {@link
   * DeliveryOutcome.Delivered} means that the destination confirmed. An exception counts as a
   * transient failure.
   *
   * @throws InterruptedException if shutdown stops waiting for the attempt
   */
  DeliveryOutcome deliver(DeliveryAttempt attempt) throws InterruptedException;

  /** Stands in for a sink that cannot be created. The reason must hold no secret. */
  static Sink failing(String reason) {
    return new Sink() {
      @Override
      public DeliveryOutcome deliver(DeliveryAttempt attempt) {
        return DeliveryOutcome.Transient.unsent(reason);
      }

      @Override
      public void close() {}
    };
  }

  /** The timeout and connection limit that this sink was created with. */
  default SinkAttemptBounds bounds() {
    return SinkAttemptBounds.DEFAULT;
  }

  /** Frees connections and threads. No attempt is running. */
  @Override
  void close();
}
