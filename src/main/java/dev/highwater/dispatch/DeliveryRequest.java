package dev.highwater.dispatch;

import dev.highwater.hook.HookId;
import org.jspecify.annotations.Nullable;

/**
 * An operator's request about one pending delivery. Only the dispatch thread changes such a
 * delivery, because it may be attempting it at any moment.
 *
 * @param seq the hook's seq in this node's store
 * @param replay the job that asks for a retry, or null
 */
public record DeliveryRequest(Action action, int sinkId, long seq, @Nullable HookId replay) {
  /** What to do with the delivery. */
  public enum Action {
    /**
     * Restarts its attempts and makes the first now, even behind an open breaker. It keeps its
     * place in its order key, and obeys a pause and a rate limit. On a debounced key, it ends the
     * burst, whose newest hook is then attempted.
     */
    RETRY,
    /** Makes it a dead letter, which frees its order key. */
    GIVE_UP
  }

  /** What became of a request. */
  public enum Result {
    /** The change is written, though not synced. Also if the same replay has already made it. */
    DONE,
    /** An attempt is running. The delivery is given up if that fails. */
    AFTER_ATTEMPT,
    /** The delivery is finished, dead, erased or another node's. */
    NOT_PENDING,
    /** No retry is needed, because an attempt is running. */
    RUNNING,
    /** No retry is needed, because the delivery is due and no breaker holds it. */
    QUEUED,
    /** An earlier delivery of its order key must finish first. */
    BEHIND,
    /** The store is unavailable, the sink is not installed or too many requests wait. */
    UNAVAILABLE
  }
}
