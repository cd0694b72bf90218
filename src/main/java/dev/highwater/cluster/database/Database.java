package dev.highwater.cluster.database;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.highwater.cluster.ClusterProperties;
import dev.highwater.store.StoreException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import javax.sql.DataSource;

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

  private final HikariDataSource shared;
  private final HikariDataSource reserved;
  private final String settings;

  /** The statements of one transaction. */
  @FunctionalInterface
  public interface Work<T> {
    T run(Transaction transaction) throws SQLException, StoreException;
  }

  /** Creates the pools without connecting. */
  public Database(ClusterProperties properties) {
    long timeout = Math.min(properties.takeoverAfter().toMillis() / 2, 5_000);
    shared = pool("highwater-database", MAX_CONNECTIONS, properties, timeout);
    reserved = pool("highwater-member", 1, properties, timeout);
    // Queue tables change size faster than their statistics, and a plan that scans is then kept.
    settings =
        """
        SELECT set_config('statement_timeout', '%1$d', true), set_config('lock_timeout', '%2$d', true),
          set_config('idle_in_transaction_session_timeout', '%1$d', true),
          set_config('synchronous_commit', 'on', true), set_config('application_name', '%3$s', true),
          set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
          set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
          set_config('jit', 'off', true)"""
            .formatted(timeout, timeout / 2, TRANSACTION_NAME);
  }

  private static HikariDataSource pool(
      String name, int size, ClusterProperties properties, long timeout) {
    var config = new HikariConfig();
    config.setPoolName(name);
    config.setJdbcUrl(properties.url());
    config.setUsername(properties.username());
    config.setPassword(properties.password());
    config.setMaximumPoolSize(size);
    config.setMinimumIdle(0);
    config.setAutoCommit(false);
    config.setInitializationFailTimeout(-1);
    config.setConnectionTimeout(Math.min(timeout, 2_000));
    config.setValidationTimeout(Math.min(timeout, 1_000));
    config.addDataSourceProperty("socketTimeout", Long.toString(timeout / 1000 + 1));
    config.addDataSourceProperty("targetServerType", "primary");
    config.addDataSourceProperty("ApplicationName", "highwater");
    config.addDataSourceProperty("logServerErrorDetail", "false");
    return new HikariDataSource(config);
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

  private <T> T run(DataSource pool, Work<T> work) throws StoreException {
    boolean committing = false;
    // The pool rolls back a connection that is returned uncommitted.
    try (Connection connection = pool.getConnection()) {
      var transaction = new Transaction(connection);
      transaction.update(settings);
      T result = work.run(transaction);
      connection.clearWarnings();
      committing = true;
      connection.commit();
      SQLWarning warning = connection.getWarnings();
      if (warning != null) {
        // A cancelled wait for the synchronous standby succeeds with only a warning.
        throw warning;
      }
      return result;
    } catch (SQLException e) {
      throw new DatabaseException(e, committing);
    }
  }

  DataSource dataSource() {
    return shared;
  }

  @Override
  public void close() {
    shared.close();
    reserved.close();
  }
}
