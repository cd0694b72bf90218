package dev.highwater.operator.deadletter;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.highwater.hook.HookId;
import dev.highwater.operator.deadletter.FailedHookReader.FailedHook;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Deliveries to one sink with the same status, error, event type and pattern of message.
 *
 * @param latest the failure of the example
 * @param isMixed whether they are batches of several event types, which then have none
 * @param message the consumer's; its pattern if the deliveries' messages differ
 * @param since see {@link Failure#since}
 */
record FailureGroup(
    String id,
    Failure latest,
    HookId example,
    @Nullable String eventType,
    boolean isMixed,
    String message,
    String pattern,
    int count,
    long since) {

  /**
   * Ids reach the audit log, which no erasure cleans, so they hold too little to recover a text.
   */
  private static final int MESSAGE_DIGITS = 5;

  static FailureGroup of(FailureState state, Failure failure, FailedHook hook) {
    String type = hook.sharedType();
    String pattern = ConsumerMessage.patternOf(hook.message());
    String id =
        state.text()
            + "-"
            + digest(
                hook.isMixed() + "\n" + failure.status() + "\n" + failure.error() + "\n" + type, 12)
            + digest(pattern, MESSAGE_DIGITS);
    return new FailureGroup(
        id,
        failure,
        hook.id(),
        type,
        hook.isMixed(),
        ConsumerMessage.cut(hook.message()),
        ConsumerMessage.cut(pattern),
        1,
        failure.since());
  }

  /** Returns the state that an id names, or null if it is malformed. */
  static @Nullable FailureState stateOf(String id) {
    for (FailureState state : FailureState.values()) {
      if (id.matches(state.text() + "-[0-9a-f]{17}")) {
        return state;
      }
    }
    return null;
  }

  private static String digest(String text, int digits) {
    String hex = UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
    return hex.substring(hex.length() - digits);
  }

  FailureGroup plus(FailureGroup other) {
    FailureGroup later = other.latest.lastAt() > latest.lastAt() ? other : this;
    return new FailureGroup(
        id,
        later.latest,
        later.example,
        eventType,
        isMixed,
        message.equals(other.message) ? message : pattern,
        pattern,
        count + other.count,
        Math.min(since, other.since));
  }

  /** Omits the message. */
  @Override
  public String toString() {
    return count + " deliveries in " + id;
  }
}
