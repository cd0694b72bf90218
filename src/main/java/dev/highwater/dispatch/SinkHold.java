package dev.highwater.dispatch;

import dev.highwater.hook.HookId;
import java.time.Instant;

/** What the store says about why a sink's deliveries wait. */
public sealed interface SinkHold {
  /** An operator paused the sink. */
  record Paused(Instant since) implements SinkHold {}

  /** A pull sink has that many deliveries behind others of their keys that have not failed. */
  record Queued(long waiting) implements SinkHold {}

  /**
   * A key's first delivery waits longer than the sink's settings now would, and others behind it.
   *
   * @param hook the one with the most behind it
   * @param waiting the deliveries behind all such hooks
   */
  record FormerWait(HookId hook, Instant until, long waiting) implements SinkHold {}

  /**
   * An ordered sink has failing deliveries, which block their keys.
   *
   * @param hook the one that has blocked others longest
   * @param since when that one first failed
   * @param error its last error, which holds no body or secret
   * @param keys how many keys are blocked
   * @param waiting the deliveries behind them
   */
  record Blocked(HookId hook, Instant since, String error, int keys, long waiting)
      implements SinkHold {}
}
