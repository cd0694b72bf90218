package dev.highwater.cluster.database;

import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * The history that a primary writes. A promotion starts a higher one, which tells the new primary
 * from a former one that has come back writable.
 *
 * @param system what a primary and its standbys have in common
 */
record Timeline(long system, long number) {

  /** Null if the server does not tell, as some managed ones do not. Needs auto-commit. */
  static @Nullable Timeline of(Connection connection) {
    try {
      return new Transaction(connection)
          .first(
              "SELECT system_identifier, left(pg_walfile_name(pg_current_wal_lsn()), 8) FROM pg_control_system()",
              row -> new Timeline(row.getLong(1), Long.parseLong(row.getString(2), 16)))
          .orElse(null);
    } catch (SQLException _) {
      return null;
    }
  }

  /** How long ago a member last wrote a heartbeat there; the maximum if none has. */
  static long unusedMillis(Connection connection) {
    try {
      return new Transaction(connection)
          .first(
              "SELECT hw_now() - seen_at FROM hw_member ORDER BY seen_at DESC LIMIT 1",
              row -> row.getLong(1))
          .orElse(Long.MAX_VALUE);
    } catch (SQLException _) {
      // There are no tables yet.
      return Long.MAX_VALUE;
    }
  }

  boolean isBefore(Timeline other) {
    return system == other.system && number < other.number;
  }
}
