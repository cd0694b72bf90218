package dev.highwater.cluster.retention;

import dev.highwater.cluster.database.Transaction;
import java.sql.SQLException;

/**
 * Deletes the dedupe keys whose window is over. After the database's clock was set back, the window
 * of a key that was claimed in the future begins again. Any other key from before is older than the
 * step, so every key lasts at most twice its window. The step is read from the rows, since no
 * member that saw it may be left. Used by one sweep at a time.
 */
final class DedupeKeyExpiry {
  private static final int MAX_ROWS = 1_000;

  /** Covers the error of a node's view of the clock. */
  private static final long MARGIN_MILLIS = 1_000;

  /** A transaction that has waited would take the keys claimed since for ones from the future. */
  private static final String NOW =
      "(hw_now() + (extract(epoch FROM statement_timestamp() - now()) * 1000)::bigint)";

  private static final String DELETE_EXPIRED =
      """
      DELETE FROM hw_dedupe_key WHERE digest = ANY (ARRAY(
        SELECT digest FROM hw_dedupe_key WHERE expires_at <= hw_now()
        ORDER BY expires_at LIMIT ? FOR UPDATE SKIP LOCKED))""";

  /** Only a reason to look, because a member of release 1.0.0 dates ids by its own clock. */
  private static final String LEAD_OF_NEWEST_HOOK =
      """
      SELECT greatest(purged_before, (SELECT received_at FROM hw_hook ORDER BY id DESC LIMIT 1)) - %s
      FROM hw_cluster WHERE singleton"""
          .formatted(NOW);

  private static final String END_OF_SLICE =
      """
      SELECT max(expires_at), count(*) FROM (
        SELECT expires_at FROM hw_dedupe_key WHERE expires_at > ? ORDER BY expires_at LIMIT ?) slice
      HAVING count(*) > 0""";

  private static final String RESTART_WINDOWS =
      """
      UPDATE hw_dedupe_key SET expires_at = %1$s + expires_at - claimed_at, claimed_at = %1$s
      WHERE digest = ANY (ARRAY(
        SELECT digest FROM hw_dedupe_key
        WHERE expires_at > ? AND expires_at <= ? AND claimed_at > %1$s + ?
        FOR UPDATE SKIP LOCKED))"""
          .formatted(NOW);

  private record Slice(long end, int rows) {}

  /** How far the newest hook was dated ahead at the last sweep. Only a further step raises it. */
  private volatile long lastLead;

  /** Keys that expire up to here have been checked for this step, and need no second look. */
  private volatile long checkedUpTo;

  /** Returns whether more keys may have expired. */
  boolean expire(Transaction transaction) throws SQLException {
    boolean more = transaction.update(DELETE_EXPIRED, MAX_ROWS) == MAX_ROWS;
    long lead = transaction.first(LEAD_OF_NEWEST_HOOK, row -> row.getLong(1)).orElse(0L);
    if (lead > lastLead + MARGIN_MILLIS || lead <= MARGIN_MILLIS) {
      checkedUpTo = 0;
    }
    lastLead = lead;
    return (lead > MARGIN_MILLIS && restartNextSlice(transaction)) || more;
  }

  private boolean restartNextSlice(Transaction transaction) throws SQLException {
    Slice slice =
        transaction
            .first(
                END_OF_SLICE,
                row -> new Slice(row.getLong(1), row.getInt(2)),
                checkedUpTo,
                MAX_ROWS)
            .orElse(null);
    if (slice == null) {
      return false;
    }
    transaction.update(RESTART_WINDOWS, checkedUpTo, slice.end(), MARGIN_MILLIS);
    checkedUpTo = slice.end();
    return slice.rows() == MAX_ROWS;
  }
}
