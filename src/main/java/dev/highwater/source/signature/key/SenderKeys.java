package dev.highwater.source.signature.key;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The keys that one source trusts. Thread-safe; never throws. */
@FunctionalInterface
public interface SenderKeys {
  /**
   * Checks a signature. May block a virtual thread for a few seconds to fetch keys.
   *
   * @param heldBytes body bytes that the caller holds while it waits
   */
  Result check(SignedBytes signed, int heldBytes);

  /** Tells an operator why a check was undecided; null if that is not known. */
  default @Nullable String whyUnavailable() {
    return null;
  }

  /** Returns fixed keys. All are tried, whichever the sender names. */
  static SenderKeys of(List<? extends SenderKey> keys) {
    return (signed, _) -> {
      for (int i = 0; i < keys.size(); i++) {
        if (keys.get(i).verifies(signed)) {
          return new Checked(true, i);
        }
      }
      return new Checked(false);
    };
  }

  /** The result of a check. */
  sealed interface Result {}

  /** The keys were at hand. Of fixed ones, {@code key} is the position of the one that fits. */
  record Checked(boolean valid, int key) implements Result {
    public Checked(boolean valid) {
      this(valid, 0);
    }
  }

  /** The keys cannot be fetched at the moment. */
  record Unavailable(Duration retryAfter) implements Result {}
}
