package dev.highwater.cluster.retention;

import dev.highwater.cluster.database.Transaction;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the dedupe keys whose window is over. After the database's clock was set back, a key
 * whose hook is dated in the future expires by the time that the clock would have shown. Any other
 * key from before is older than the step, so it lasts at most twice its window. Used by one sweep
 * at a time.
 */
final class DedupeKeyExpiry {
  private static final int MAX_ROWS = 1_000;

  private static final String DELETE_EXPIRED =
      """
      DELETE FROM hw_dedupe_key WHERE digest = ANY (ARRAY(
        SELECT digest FROM hw_dedupe_key WHERE expires_at <= hw_now()
        ORDER BY expires_at LIMIT ? FOR UPDATE SKIP LOCKED))""";

  private static final String END_OF_SLICE =
      """
      SELECT max(expires_at), count(*) FROM (
        SELECT expires_at FROM hw_dedupe_key WHERE expires_at > ? AND expires_at <= hw_now() + ?
        ORDER BY expires_at LIMIT ?) slice
      HAVING count(*) > 0""";

  /**
   * An id starts with its time; the margin covers the error of a node's view of the clock. A key
   * that ends before its hook's time was claimed after the step, as in an upload.
   */
  private static final String DELETE_FROM_BEFORE_THE_STEP =
      """
      DELETE FROM hw_dedupe_key WHERE digest = ANY (ARRAY(
        SELECT digest FROM hw_dedupe_key WHERE expires_at > ? AND expires_at <= ?
          AND hook_id > rpad(lpad(to_hex(hw_now() + 1000), 12, '0'), 32, '0')::uuid
          AND hook_id < rpad(lpad(to_hex(expires_at), 12, '0'), 32, '0')::uuid
        FOR UPDATE SKIP LOCKED))""";

  private record Slice(long end, int rows) {}

  private final Supplier<@Nullable Long> secondsAhead;

  /** The size of the step, which is the lead of the timestamps before that began to shrink. */
  private volatile long stepSeconds;

  /** Keys that expire up to here have been checked for this step, and need no second look. */
  private volatile long checkedUpTo;

  /** Takes how far this node's timestamps are ahead of the database's clock, or null. */
  DedupeKeyExpiry(Supplier<@Nullable Long> secondsAhead) {
    this.secondsAhead = secondsAhead;
  }

  /** Returns whether more keys may have expired. */
  boolean expire(Transaction transaction) throws SQLException {
    boolean more = transaction.update(DELETE_EXPIRED, MAX_ROWS) == MAX_ROWS;
    Long ahead = secondsAhead.get();
    if (ahead == null || ahead > stepSeconds) {
      stepSeconds = ahead == null ? 0 : ahead;
      checkedUpTo = 0;
    }
    return (stepSeconds > 0 && expireNextSlice(transaction)) || more;
  }

  private boolean expireNextSlice(Transaction transaction) throws SQLException {
    Slice slice =
        transaction
            .first(
                END_OF_SLICE,
                row -> new Slice(row.getLong(1), row.getInt(2)),
                checkedUpTo,
                TimeUnit.SECONDS.toMillis(stepSeconds),
                MAX_ROWS)
            .orElse(null);
    if (slice == null) {
      return false;
    }
    transaction.update(DELETE_FROM_BEFORE_THE_STEP, checkedUpTo, slice.end());
    checkedUpTo = slice.end();
    return slice.rows() == MAX_ROWS;
  }
}
