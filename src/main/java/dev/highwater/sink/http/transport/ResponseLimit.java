package dev.highwater.sink.http.transport;

import java.util.function.IntPredicate;

/**
 * How much of a response is read and kept.
 *
 * @param maxBytes reading stops at a longer body; one that is discarded may also echo the request
 * @param keptBytes how much of the body is returned
 * @param accepts whether a status can mean success; such a response counts only once the request is
 *     fully sent
 */
public record ResponseLimit(int maxBytes, int keptBytes, BodyUse bodyUse, IntPredicate accepts) {

  /** What the caller needs the body for. */
  public enum BodyUse {
    /**
     * The status decides: the body of a success is discarded, and an error's is awaited briefly.
     */
    ON_ERROR,
    /**
     * The body of an accepted status is awaited too. If it breaks off or stalls, its start is
     * returned.
     */
    JUDGED,
    /** Every body is needed; one that breaks off is a failure. */
    ALWAYS
  }

  /** For a caller that needs the body. */
  public static ResponseLimit wholeBody(int maxBytes) {
    return new ResponseLimit(maxBytes, maxBytes, BodyUse.ALWAYS, status -> status / 100 == 2);
  }
}
