package dev.highwater.sink;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Tells a full broker from one that lacks room only for a large message, for which it gives the
 * same error. The first is an outage. The second is a refusal, so that smaller hooks are not held.
 *
 * <p>Thread-safe. A sink's attempts share one.
 */
public final class FullBrokerClassifier {
  /** The broker may have filled up since, and refusals use up attempts. */
  private static final Duration MAX_AGE = Duration.ofHours(1);

  private static final int MIN_SIZE_RATIO = 2;

  private final String fullDetail;
  private final LongSupplier nanoTime;

  /** The size of the last message that was taken, unless one like it has found no room since. */
  private long takenBytes = Integer.MAX_VALUE;

  private long takenAt;

  /** {@code fullDetail} is the detail of the outcome that says that there is no room. */
  public FullBrokerClassifier(String fullDetail, LongSupplier nanoTime) {
    this.fullDetail = fullDetail;
    this.nanoTime = nanoTime;
  }

  /** Takes the outcome of every attempt, and returns it or a refusal in its place. */
  public synchronized DeliveryOutcome classify(DeliveryOutcome outcome, int bodyBytes) {
    if (outcome instanceof DeliveryOutcome.Delivered) {
      takenBytes = bodyBytes;
      takenAt = nanoTime.getAsLong();
    } else if (outcome instanceof DeliveryOutcome.Transient failure
        && failure.detail().equals(fullDetail)) {
      if (bodyBytes > MIN_SIZE_RATIO * takenBytes
          && nanoTime.getAsLong() - takenAt < MAX_AGE.toNanos()) {
        return new DeliveryOutcome.Transient(
            fullDetail + ", though smaller hooks fitted",
            null,
            null,
            /* isRefusal= */ true,
            failure.isUnsent());
      }
      takenBytes = Integer.MAX_VALUE;
    }
    return outcome;
  }
}
