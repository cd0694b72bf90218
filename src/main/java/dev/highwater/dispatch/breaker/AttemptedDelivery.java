package dev.highwater.dispatch.breaker;

import dev.highwater.dispatch.retry.AttemptReason;

/** What a {@link CircuitBreaker} needs to know about a delivery whose attempt it judges. */
public interface AttemptedDelivery {
  long seq();

  AttemptReason reason();

  /** When the attempt started, on the writer's clock. */
  long startedAt();

  /** Whether the attempt was made before it was owed, so that only a success ends the delivery. */
  boolean isEarly();

  /** Whether the delivery has already failed the extra attempt that follows an outage. */
  boolean isCaughtUp();

  /** Whether the delivery has used up its attempts outside the schedule. */
  boolean isScheduleOnly();

  /** How many deliveries of the same sink could serve as a probe. */
  long probeCandidates();
}
