package dev.highwater.cluster.database;

import dev.highwater.store.StoreException;
import java.sql.SQLException;
import java.util.Objects;
import java.util.stream.Stream;

/** A transaction failed. The message never holds row values or credentials. */
public final class DatabaseException extends StoreException {
  private static final long serialVersionUID = 1L;

  private final String sqlState;
  private final boolean outcomeUnknown;

  DatabaseException(SQLException cause, boolean outcomeUnknown) {
    super("database: " + String.valueOf(rootOf(cause).getMessage()).replaceAll("\\s+", " "), cause);
    this.sqlState = Objects.requireNonNullElse(rootOf(cause).getSQLState(), "08000");
    this.outcomeUnknown = outcomeUnknown;
  }

  /** The pool wraps the driver's reason in a timeout. */
  private static SQLException rootOf(SQLException failure) {
    return failure.getCause() instanceof SQLException cause ? cause : failure;
  }

  public String sqlState() {
    return sqlState;
  }

  /** Whether {@code COMMIT} may have been sent. Otherwise nothing changed. */
  public boolean isOutcomeUnknown() {
    return outcomeUnknown;
  }

  /** Whether it lost to another transaction or a timeout, while the server is up. */
  public boolean isContention() {
    return sqlState.startsWith("40") || sqlState.equals("55P03") || sqlState.equals("57014");
  }

  /**
   * Whether the connection failed, or the server is starting, stopping, overloaded or a standby.
   */
  public boolean isUnreachable() {
    return Stream.of("08", "53", "57P", "25006", "25P03").anyMatch(sqlState::startsWith);
  }

  /** Whether the tables are gone, as in an emptied database. */
  public boolean isSchemaMissing() {
    return sqlState.equals("42P01") || sqlState.equals("42883");
  }
}
