package dev.highwater.cluster.database;

import dev.highwater.store.StoreException;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Checks the server's settings and the user's privileges. Each failure is one line with its fix.
 */
final class DatabaseRequirements {
  private static final int MIN_VERSION = 15;

  private DatabaseRequirements() {}

  static void checkServer(Transaction transaction) throws SQLException, StoreException {
    refuseIfAny(
        transaction,
        "SELECT v FROM (SELECT current_setting('server_version_num')::int / 10000 AS v) s WHERE v < "
            + MIN_VERSION,
        version ->
            "the database is PostgreSQL "
                + version
                + "; wal: dual needs "
                + MIN_VERSION
                + " or newer");
    refuseIfAny(
        transaction,
        "SELECT v FROM current_setting('fsync') v WHERE v <> 'on'",
        _ -> "the database runs with fsync = off, so its commits are not durable; set fsync = on");
    refuseIfAny(
        transaction,
        "SELECT v FROM current_setting('server_encoding') v WHERE v NOT IN ('UTF8', 'SQL_ASCII')",
        encoding ->
            "the database has the encoding " + encoding + "; create it with ENCODING 'UTF8'");
  }

  static void checkTablePrivileges(Transaction transaction) throws SQLException, StoreException {
    refuseIfAny(
        transaction,
        """
        SELECT format('%I lacks %s on table %I', current_user, privilege, relname)
        FROM pg_class, unnest(ARRAY['SELECT', 'INSERT', 'UPDATE', 'DELETE']) privilege
        WHERE relname ~ '^hw_' AND relkind = 'r' AND pg_table_is_visible(oid)
          AND NOT has_table_privilege(oid, privilege) LIMIT 1""",
        lack -> "the database user " + lack + "; connect as the owner of the tables");
  }

  static void checkCreatePrivilege(Transaction transaction) throws SQLException, StoreException {
    refuseIfAny(
        transaction,
        "SELECT current_setting('search_path') WHERE current_schema() IS NULL",
        path ->
            "the database user can use no schema in the search path "
                + path
                + "; create one that it owns");
    refuseIfAny(
        transaction,
        """
        SELECT format('GRANT CREATE ON SCHEMA %I TO %I', current_schema(), current_user)
        WHERE NOT has_schema_privilege(current_schema(), 'CREATE')""",
        grant -> "the database user may not create tables; run " + grant);
  }

  private static void refuseIfAny(
      Transaction transaction, String query, UnaryOperator<String> message)
      throws SQLException, StoreException {
    Optional<String> found = transaction.first(query, row -> row.getString(1));
    if (found.isPresent()) {
      throw new StoreException(message.apply(found.get()));
    }
  }
}
