package dev.highwater.cluster.database;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.pool.HikariPool;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A HikariCP pool that fails fast during an outage and reconnects promptly after it. Thread-safe.
 *
 * <p>HikariCP backs off for up to 5 s after failed attempts, long enough to lose the membership. So
 * its connecting thread retries in this class instead, and publishes each failure to the borrowers.
 */
final class ConnectionPool implements AutoCloseable {
  private static final long RETRY_MILLIS = 200;
  private static final long POLL_MILLIS = 100;

  /** The first attempt loads the driver, and startup must tell a wrong password from an outage. */
  private static final Duration FIRST_ATTEMPT_TIMEOUT = Duration.ofSeconds(15);

  private final PrimaryConnector connector;
  private final SessionSettings settings;
  private final Duration borrowTimeout;
  private final HikariPool pool;
  private volatile @Nullable Attempt lastAttempt;
  private volatile boolean closed;

  private record Attempt(long startedAt, @Nullable SQLException failure) {}

  ConnectionPool(
      String name,
      int size,
      PrimaryConnector connector,
      SessionSettings settings,
      Duration borrowTimeout) {
    this.settings = settings;
    this.connector = connector;
    this.borrowTimeout = borrowTimeout;
    var config = new HikariConfig();
    config.setPoolName(name);
    config.setDataSource(new DataSourceAdapter(this::connectWithRetries));
    config.setMaximumPoolSize(size);
    config.setMinimumIdle(0);
    config.setAutoCommit(false);
    config.setInitializationFailTimeout(-1);
    // Here this only limits how long close() waits for the connecting thread.
    config.setConnectionTimeout(1_000);
    config.setValidationTimeout(1_000);
    config.validate();
    pool = new HikariPool(config);
  }

  private Connection connectWithRetries() throws SQLException {
    while (!closed) {
      long startedAt = System.nanoTime();
      try {
        Connection connection = connector.connect();
        settings.applyToSession(connection);
        if (closed) {
          connection.close();
          break;
        }
        lastAttempt = new Attempt(startedAt, null);
        return connection;
      } catch (SQLException e) {
        lastAttempt = new Attempt(startedAt, e);
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS));
      }
    }
    throw stopping();
  }

  /** Closing the connection returns it, and rolls back what is uncommitted. */
  Connection borrow() throws SQLException {
    long start = System.nanoTime();
    long deadline = start + borrowTimeout.toNanos();
    while (!closed) {
      try {
        return pool.getConnection(POLL_MILLIS);
      } catch (SQLTransientConnectionException e) {
        long now = System.nanoTime();
        Attempt attempt = lastAttempt;
        if (attempt == null && now - start < FIRST_ATTEMPT_TIMEOUT.toNanos()) {
          deadline = now + borrowTimeout.toNanos();
        }
        boolean expired = now - deadline >= 0;
        if (attempt != null
            && attempt.failure() != null
            && (expired || (attempt.startedAt() - start >= 0 && pool.getTotalConnections() == 0))) {
          throw attempt.failure();
        }
        if (expired) {
          // No attempt has failed, so the address may well be right.
          throw new SQLException(
              "no connection within " + borrowTimeout.toMillis() + " ms",
              DatabaseException.NO_CONNECTION_YET);
        }
      }
    }
    throw stopping();
  }

  static SQLException stopping() {
    return new SQLException("the node is stopping", DatabaseException.CANNOT_CONNECT);
  }

  /** Closes idle connections now, and the others when they are returned. */
  void evictAll() {
    pool.softEvictConnections();
  }

  /** Like {@link #close}, which would wait for a connection attempt that hangs. */
  void closeInBackground() {
    closed = true;
    Thread.ofVirtual().name("highwater-database-close").start(this::shutDown);
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      shutDown();
    }
  }

  private void shutDown() {
    try {
      pool.shutdown();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
