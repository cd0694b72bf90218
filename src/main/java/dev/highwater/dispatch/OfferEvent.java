package dev.highwater.dispatch;

import dev.highwater.sink.DeliveryOutcome;

/** What has become of an {@link Offer}. {@link Withdrawn} and {@link Ended} are its last event. */
public sealed interface OfferEvent {
  /** The failure of a lease that was neither acknowledged nor rejected in time. */
  DeliveryOutcome EXPIRED = new DeliveryOutcome.Transient("the lease expired", null);

  Offer offer();

  /** A consumer holds it. The event may be repeated, or left out before {@link Ended}. */
  record Leased(Offer offer) implements OfferEvent {}

  /** Its lease never reached the consumer, so it waits again and has used no attempt. */
  record Returned(Offer offer) implements OfferEvent {}

  /** It was taken off the board before anybody leased it, or its lease was revoked. */
  record Withdrawn(Offer offer) implements OfferEvent {}

  /**
   * Its lease has ended.
   *
   * @param attempt above the offer's if a former owner's attempts were not reported
   * @param outcome a transient one's {@code retryAfter} replaces the scheduled delay
   * @param nanos how long the lease lasted
   * @param written run on the dispatch thread once the outcome is in the store, before its fsync
   */
  record Ended(Offer offer, int attempt, DeliveryOutcome outcome, long nanos, Runnable written)
      implements OfferEvent {}
}
