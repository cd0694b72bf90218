package dev.highwater.hook;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The result of submitting a hook to the write path. {@link Accepted} is returned only once the
 * hook is durable; a {@link Refused} hook was never written or is rolled back.
 */
public sealed interface IntakeResult {

  /** The hook is safe on disk: the provider may forget it. */
  sealed interface Accepted extends IntakeResult {
    /** The id for the response. */
    HookId id();
  }

  /** Stored as a new hook. */
  record Stored(HookId id) implements Accepted {}

  /**
   * A duplicate of a durable hook.
   *
   * @param id the original's id
   */
  record Duplicate(HookId id) implements Accepted {}

  /**
   * Failed verification and is held until an operator releases it.
   *
   * @param id the entry's id, which the hook keeps on release
   */
  record Quarantined(HookId id) implements Accepted {}

  /**
   * Not stored.
   *
   * @param retryAfter when the provider should retry; at least one second
   * @param exceededLimit the quarantine's limit in bytes, if the request alone is larger than that
   * @param cause what failed, for operators only
   */
  record Refused(
      IngestErrorCode code,
      Duration retryAfter,
      @Nullable Long exceededLimit,
      @Nullable String cause)
      implements IntakeResult {
    public Refused(IngestErrorCode code, Duration retryAfter) {
      this(code, retryAfter, null, null);
    }

    public Refused(IngestErrorCode code) {
      this(code, Duration.ofSeconds(1));
    }

    /** Keeps the code of a full quarantine, since codes are stable API. */
    public static Refused tooLargeForQuarantine(long limitBytes) {
      return new Refused(IngestErrorCode.QUARANTINE_FULL, Duration.ofSeconds(1), limitBytes, null);
    }

    public Refused because(@Nullable String failure) {
      return new Refused(code, retryAfter, exceededLimit, failure);
    }
  }
}
