package dev.highwater.dispatch;

import org.jspecify.annotations.Nullable;

/**
 * Where dispatch puts the due deliveries of pull sinks for consumers to lease, and learns the
 * outcomes. Called on the dispatch thread, so no method may block.
 */
public interface OfferBoard {
  /** For a dispatcher without pull sinks. */
  OfferBoard NONE =
      new OfferBoard() {
        @Override
        public void start(Runnable wake) {}

        @Override
        public void offer(Offer offer) {}

        @Override
        public void withdraw(Offer offer) {}

        @Override
        public void revoke(Offer offer) {}

        @Override
        public void abandon(Offer offer) {}

        @Override
        public @Nullable OfferEvent poll() {
          return null;
        }
      };

  /**
   * Called first.
   *
   * @param wake to be run, on any thread, when there is a new event
   */
  void start(Runnable wake);

  void offer(Offer offer);

  /** Takes the offer back unless it is leased. An event reports either case. */
  void withdraw(Offer offer);

  /** Like {@link #withdraw}, but also takes it from a consumer, whose lease becomes stale. */
  void revoke(Offer offer);

  /** Forgets an offer, leased or not, whose delivery was erased or belongs to another node now. */
  void abandon(Offer offer);

  /** Returns the next event, or null. */
  @Nullable OfferEvent poll();

  /** The time until an event that no wakeup will announce. */
  default long nanosToNextEvent() {
    return Long.MAX_VALUE;
  }

  /** Begins a graceful stop. May be repeated. */
  default void drain() {}

  /** Counts the leases whose outcomes would be lost if dispatch ended now. */
  default int leasesAtRisk() {
    return 0;
  }

  /** Called last, when no further outcome will be written. */
  default void close() {}
}
