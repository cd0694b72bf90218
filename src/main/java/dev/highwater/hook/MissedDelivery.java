package dev.highwater.hook;

import org.jspecify.annotations.Nullable;

/**
 * An event that a provider failed to deliver, and how far its recovery has come.
 *
 * @param eventId Stripe's event id or GitHub's {@value #EVENT_ID_HEADER}, which redeliveries keep
 * @param deliveryId GitHub's id of the first attempt; for Stripe, a hash of the event id
 * @param failure why the latest attempt or request failed
 * @param attempts how often it was requested
 * @param changedAt the time of the last request or change of state
 * @param hookId the hook that it became, if known
 */
public record MissedDelivery(
    String eventId,
    long deliveryId,
    long sentAt,
    String eventType,
    String failure,
    State state,
    int attempts,
    long changedAt,
    @Nullable HookId hookId) {
  public static final String EVENT_ID_HEADER = "X-GitHub-Delivery";

  /** Stored by name. */
  public enum State {
    PENDING,
    RECOVERED,
    ABANDONED
  }

  public boolean isPending() {
    return state == State.PENDING;
  }

  public boolean isAbandoned() {
    return state == State.ABANDONED;
  }

  /** Whether it was given up before an operator's dismissal at that time. */
  public boolean isDismissedBy(long dismissedAt) {
    return isAbandoned() && changedAt <= dismissedAt;
  }

  public boolean isMissing() {
    return state != State.RECOVERED;
  }

  public MissedDelivery requested(long now) {
    return with(state, attempts + 1, now, hookId);
  }

  public MissedDelivery recovered(long now, @Nullable HookId hook) {
    return with(State.RECOVERED, attempts, now, hook);
  }

  public MissedDelivery abandoned(long now) {
    return with(State.ABANDONED, attempts, now, null);
  }

  public MissedDelivery reopened(long now) {
    return with(State.PENDING, 0, now, null);
  }

  public MissedDelivery redated(long now) {
    return with(state, attempts, now, hookId);
  }

  public MissedDelivery failedWith(String reason) {
    return new MissedDelivery(
        eventId, deliveryId, sentAt, eventType, reason, state, attempts, changedAt, hookId);
  }

  private MissedDelivery with(State next, int requests, long now, @Nullable HookId hook) {
    return new MissedDelivery(
        eventId, deliveryId, sentAt, eventType, failure, next, requests, now, hook);
  }
}
