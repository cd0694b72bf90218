package dev.highwater.cluster.database;

import dev.highwater.cluster.ClusterProperties;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreUnavailableException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;

/**
 * Runs transactions on the cluster's database. Thread-safe.
 *
 * <p>A pooler in transaction mode works. Timeouts are below {@code takeover-after}, so a frozen
 * node holds no lock for that long. Only a transaction that moves large hooks asks for more.
 */
public final class Database implements AutoCloseable {
  /** The {@code application_name} of the sessions that run these transactions. */
  public static final String TRANSACTION_NAME = "highwater transaction";

  /** The name of one that moves large hooks, followed by its timeout in milliseconds. */
  public static final String TRANSFER_NAME = "highwater transfer ";

  private static final int MAX_CONNECTIONS = 8;
  private static final int MAX_READERS = MAX_CONNECTIONS / 2;
  private static final Duration READER_WAIT = Duration.ofSeconds(5);

  /** The slowest link that large hooks are given time for. */
  private static final long MIN_BYTES_PER_SECOND = 256 * 1024;

  private final PrimaryConnector connector;
  private final ConnectionPool shared;
  private final ConnectionPool reserved;
  private final SessionSettings settings;
  private final Semaphore readers = new Semaphore(MAX_READERS, true);
  private final Semaphore downloads = new Semaphore(MAX_READERS - 1, true);

  /** When each borrowed connection's transaction began; bounded by the pools. */
  private final Map<Connection, Long> inUse = new ConcurrentHashMap<>();

  private volatile boolean abandoned;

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
    settings = new SessionSettings(timeout);
    shared =
        new ConnectionPool(
            "highwater-database", MAX_CONNECTIONS, connector, settings, borrowTimeout);
    reserved = new ConnectionPool("highwater-member", 1, connector, settings, borrowTimeout);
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
   * Reads the chain with which the node logs in, its own certificate first. Empty if it has none.
   */
  public List<X509Certificate> clientCertificates() throws CertificateException {
    return connector.clientCertificate().chain();
  }

  /** The time to allow for that many bytes to cross the link. */
  public static Duration transferTime(long bytes) {
    return Duration.ofMillis(bytes * 1000 / MIN_BYTES_PER_SECOND);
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

  /**
   * The same for a read that a caller of the API waits for. Such reads share half of the pool, so
   * that many of them cannot fail large hooks or the quarantine.
   */
  public <T> T read(Work<T> work) throws StoreException {
    acquire(readers);
    try {
      return run(shared, work);
    } finally {
      readers.release();
    }
  }

  /** A read of a whole body. Those leave one of the readers' connections to the others. */
  public <T> T download(Work<T> work) throws StoreException {
    acquire(downloads);
    try {
      return read(work);
    } finally {
      downloads.release();
    }
  }

  private static void acquire(Semaphore permits) throws StoreUnavailableException {
    try {
      if (!permits.tryAcquire(READER_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new StoreUnavailableException("other reads are using the database's connections");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StoreUnavailableException("the request was interrupted");
    }
  }

  private <T> T run(ConnectionPool pool, Work<T> work) throws StoreException {
    Connection borrowed;
    try {
      borrowed = pool.borrow();
    } catch (SQLException e) {
      throw new DatabaseException(e, false);
    }
    var transaction = new Transaction(borrowed);
    inUse.put(borrowed, System.nanoTime());
    try (Connection connection = borrowed) {
      if (abandoned) {
        throw ConnectionPool.stopping();
      }
      settings.applyToTransaction(connection, transaction);
      T result = work.run(transaction);
      if (!transaction.isCommitSent()) {
        transaction.commit();
      }
      transaction.runAfterCommit();
      return result;
    } catch (SQLException e) {
      var failure = new DatabaseException(e, transaction.isCommitSent() && !wasRejected(e));
      if (failure.isOutcomeUnknown()) {
        transaction.runAfterCommit();
      }
      if (failure.isServerLost()) {
        // Otherwise each idle connection would cost a timeout, or stay with a former primary.
        pool.evictAll();
      }
      throw failure;
    } finally {
      inUse.remove(borrowed);
    }
  }

  public boolean hasTransactionOlderThan(Duration age) {
    long now = System.nanoTime();
    return inUse.values().stream().anyMatch(began -> now - began > age.toNanos());
  }

  /** Fails all running and later transactions at once, as a lost connection would. */
  public void abandon() {
    abandoned = true;
    shared.closeInBackground();
    reserved.closeInBackground();
    for (Connection connection : inUse.keySet()) {
      try {
        // Closing a TLS socket can block.
        connection.abort(Thread::startVirtualThread);
      } catch (SQLException _) {
        // Its transaction has ended.
      }
    }
  }

  public boolean isAbandoned() {
    return abandoned;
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

  static void requireNoWarning(@Nullable SQLWarning warning) throws SQLException {
    if (warning != null) {
      // A cancelled wait for the synchronous standby succeeds with only a warning.
      throw new SQLException(warning.getMessage(), DatabaseException.CANCELLED, warning);
    }
  }

  /**
   * Asks the hosts of the URL which of them take writes, which takes seconds if one is silent.
   *
   * @return nothing unless there are several; then their names, the one in use first
   */
  public List<String> rivalPrimaries() {
    return connector.rivalPrimaries();
  }

  /** Opens a connection outside the pools. */
  Connection connect() throws SQLException {
    return connector.connect();
  }

  /**
   * Runs a long statement outside a transaction, on a connection of its own. Behind a pooler the
   * timeouts of the role and the database stay, because other clients would inherit the session.
   */
  public void executeWithoutTimeout(String sql) throws StoreException {
    try (Connection connection = connect();
        var statement = connection.createStatement()) {
      connection.setAutoCommit(true);
      connection.setNetworkTimeout(Runnable::run, 0);
      if (PrimaryConnector.isDirect(connection)) {
        statement.execute("SET statement_timeout = 0; SET lock_timeout = 0");
      }
      statement.execute(sql);
    } catch (SQLException e) {
      throw new DatabaseException(e, false);
    }
  }

  @Override
  public void close() {
    shared.close();
    reserved.close();
  }
}
