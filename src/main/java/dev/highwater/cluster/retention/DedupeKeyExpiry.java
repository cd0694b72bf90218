package dev.highwater.cluster.retention;

import dev.highwater.cluster.database.Transaction;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the dedupe keys whose window is over. After the database's clock was set back, a key
 * whose hook is dated in the future expires by the time that the clock would have shown. Any other
 * key from before is older than the step, so it lasts at most twice its window. Thread-safe.
 */
final class DedupeKeyExpiry {
  private static final int MAX_ROWS = 1_000;

  /** An id starts with its time. The margin covers the error of a node's view of the clock. */
  private static final String DELETE =
      """
      DELETE FROM hw_dedupe_key WHERE digest = ANY (ARRAY(
        SELECT digest FROM hw_dedupe_key
        WHERE expires_at <= hw_now() + ? AND (expires_at <= hw_now()
          OR hook_id > rpad(lpad(to_hex(hw_now() + 1000), 12, '0'), 32, '0')::uuid)
        ORDER BY expires_at LIMIT ? FOR UPDATE SKIP LOCKED))""";

  private final Supplier<@Nullable Long> secondsAhead;

  /** The size of the step, which is the lead of the timestamps before that began to shrink. */
  private final AtomicLong stepSeconds = new AtomicLong();

  /** Takes how far this node's timestamps are ahead of the database's clock, or null. */
  DedupeKeyExpiry(Supplier<@Nullable Long> secondsAhead) {
    this.secondsAhead = secondsAhead;
  }

  /** Returns whether more keys may have expired. */
  boolean expire(Transaction transaction) throws SQLException {
    Long ahead = secondsAhead.get();
    long step = stepSeconds.updateAndGet(seen -> ahead == null ? 0 : Math.max(seen, ahead));
    return transaction.update(DELETE, TimeUnit.SECONDS.toMillis(step), MAX_ROWS) == MAX_ROWS;
  }
}
