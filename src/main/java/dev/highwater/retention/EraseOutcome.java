package dev.highwater.retention;

import dev.highwater.hook.IntakeResult;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The result of an erasure request. */
public sealed interface EraseOutcome {
  /**
   * The hooks are durably erased.
   *
   * @param next the seq at which the next call continues; empty if the scan is complete
   * @param unconfirmed the cluster members that may still hold a copy; null on a single node and
   *     before the last batch
   */
  record Done(int hooks, OptionalLong next, @Nullable List<String> unconfirmed)
      implements EraseOutcome {
    public Done(int hooks, OptionalLong next) {
      this(hooks, next, null);
    }
  }

  /** The queue could not make the erasure durable; retry it. */
  record Refused(IntakeResult.Refused refusal) implements EraseOutcome {}
}
