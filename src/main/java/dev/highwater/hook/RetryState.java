package dev.highwater.hook;

/**
 * What a failed attempt leaves for the next one, besides the attempt count and the due time. Times
 * are on the clock of {@link Delivery#due}.
 *
 * @param uncounted scheduled attempts since the last counted one, which failed while the sink's
 *     breaker was open. They advance the retry delays but use no attempt
 * @param uncountedSince when the first of them was due, or 0
 * @param notBefore the end of the consumer's {@code Retry-After}, or 0
 * @param isCaughtUp whether, since its last scheduled attempt, the delivery has also failed right
 *     after the consumer recovered, so that the hook itself is the likely cause
 * @param extraAttempts attempts outside the schedule that may have reached the application, up to
 *     {@value #MAX_EXTRA_ATTEMPTS}
 * @param isScheduleOnly whether those are used up, and the last attempt may have reached it too
 */
public record RetryState(
    int uncounted,
    long uncountedSince,
    long notBefore,
    boolean isCaughtUp,
    int extraAttempts,
    boolean isScheduleOnly) {
  /** A consumer may do a hook's work and fail afterwards, so each attempt can repeat that work. */
  public static final int MAX_EXTRA_ATTEMPTS = 3;

  public static final RetryState NONE = new RetryState(0, 0, 0, false, 0, false);

  RetryState shifted(long millis) {
    return new RetryState(
        uncounted,
        uncountedSince == 0 ? 0 : uncountedSince + millis,
        notBefore == 0 ? 0 : notBefore + millis,
        isCaughtUp,
        extraAttempts,
        isScheduleOnly);
  }
}
