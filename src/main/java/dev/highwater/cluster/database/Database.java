package dev.highwater.cluster.database;

import dev.highwater.cluster.ClusterProperties;
import dev.highwater.store.StoreException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;

/**
 * Runs transactions on the cluster's database. Thread-safe.
 *
 * <p>Every setting is local to its transaction, so a pooler in transaction mode works. All timeouts
 * are below {@code takeover-after}, so a frozen node holds no lock for that long.
 */
public final class Database implements AutoCloseable {
  /** The {@code application_name} of a session while it is in one of these transactions. */
  public static final String TRANSACTION_NAME = "highwater transaction";

  private static final int MAX_CONNECTIONS = 8;

  private final PrimaryConnector connector;
  private final ConnectionPool shared;
  private final ConnectionPool reserved;
  private final String settings;

  /** The statements of one transaction. */
  @FunctionalInterface
  public interface Work<T> {
    T run(Transaction transaction) throws SQLException, StoreException;
  }

  /** Creates the pools without connecting. */
  public Database(ClusterProperties properties) {
    long timeout = properties.statementTimeout().toMillis();
    Duration borrowTimeout = Duration.ofMillis(Math.min(timeout, 2_000));
    connector = new PrimaryConnector(properties);
    shared = new ConnectionPool("highwater-database", MAX_CONNECTIONS, connector, borrowTimeout);
    reserved = new ConnectionPool("highwater-member", 1, connector, borrowTimeout);
    // A server's defaults could change the isolation or hide the warning that commit() looks for.
    // Queue tables change size faster than their statistics, and a plan that scans is then kept.
    settings =
        """
        SELECT set_config('statement_timeout', '%1$d', true), set_config('lock_timeout', '%2$d', true),
          set_config('idle_in_transaction_session_timeout', '%1$d', true),
          set_config('synchronous_commit', 'on', true), set_config('application_name', '%3$s', true),
          set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
          set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
          set_config('max_parallel_workers_per_gather', '0', true),
          set_config('jit', 'off', true), set_config('client_min_messages', 'warning', true)"""
            .formatted(timeout, timeout / 2, TRANSACTION_NAME);
  }

  /**
   * Checks the settings without connecting.
   *
   * @throws IllegalArgumentException if they are invalid
   */
  public static void validate(ClusterProperties properties) {
    var _ = new PrimaryConnector(properties);
  }

  /**
   * Runs the work and commits, or rolls back if it throws.
   *
   * @throws DatabaseException if the database fails; it says whether the commit may have happened
   */
  public <T> T transaction(Work<T> work) throws StoreException {
    return run(shared, work);
  }

  /** The same on the connection of the write path and heartbeat, which others cannot exhaust. */
  public <T> T reservedTransaction(Work<T> work) throws StoreException {
    return run(reserved, work);
  }

  private <T> T run(ConnectionPool pool, Work<T> work) throws StoreException {
    Connection borrowed;
    try {
      borrowed = pool.borrow();
    } catch (SQLException e) {
      throw new DatabaseException(e, false);
    }
    boolean committing = false;
    try (Connection connection = borrowed) {
      var transaction = new Transaction(connection);
      transaction.defer("SET TRANSACTION ISOLATION LEVEL READ COMMITTED");
      transaction.defer(settings);
      T result = work.run(transaction);
      committing = true;
      if (transaction.hasDeferred()) {
        requireNoWarning(transaction.commit());
      }
      commit(connection);
      return result;
    } catch (SQLException e) {
      var failure = new DatabaseException(e, committing && !wasRejected(e));
      if (failure.isServerLost()) {
        // Otherwise each idle connection would cost a timeout, or stay with a former primary.
        pool.evictAll();
      }
      throw failure;
    }
  }

  static void commit(Connection connection) throws SQLException {
    connection.clearWarnings();
    connection.commit();
    requireNoWarning(connection.getWarnings());
  }

  /** An error that leaves the session alive has aborted the transaction. */
  private static boolean wasRejected(SQLException failure) {
    var message = failure instanceof PSQLException server ? server.getServerErrorMessage() : null;
    // Except for a pooler that lost its server, or a cancellation that arrived after the commit.
    return message != null
        && "ERROR".equals(message.getSeverity())
        && !String.valueOf(message.getSQLState()).matches("(08|57).*");
  }

  private static void requireNoWarning(@Nullable SQLWarning warning) throws SQLException {
    if (warning != null) {
      // A cancelled wait for the synchronous standby succeeds with only a warning.
      throw new SQLException(warning.getMessage(), DatabaseException.CANCELLED, warning);
    }
  }

  /** Opens a connection outside the pools. */
  Connection connect() throws SQLException {
    return connector.connect();
  }

  @Override
  public void close() {
    shared.close();
    reserved.close();
  }
}
