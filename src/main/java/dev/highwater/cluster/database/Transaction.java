package dev.highwater.cluster.database;

import dev.highwater.hook.HookId;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/**
 * Runs statements in one open transaction. Confined to one thread.
 *
 * <p>Parameters are what the driver takes, including primitive arrays, {@code String[]} and {@code
 * byte[][]}, and also {@link HookId}, {@code HookId[]} and {@code UUID[]}. Results are read into
 * memory, so every query must bound its rows and bytes.
 */
public final class Transaction {
  private final Connection connection;
  private String prefix = "";

  /** Reads the current row. */
  @FunctionalInterface
  public interface RowReader<T> {
    T read(ResultSet row) throws SQLException;
  }

  Transaction(Connection connection) {
    this.connection = connection;
  }

  /**
   * Sends these statements ahead of the next one, in the same round trip. They take no parameters.
   */
  void prepend(String statements) {
    prefix = statements + ";\n";
  }

  /** Leaves the statement at the result of the caller's SQL. */
  private void execute(PreparedStatement statement, @Nullable Object[] parameters)
      throws SQLException {
    long skipped = prefix.chars().filter(c -> c == ';').count();
    prefix = "";
    bind(statement, parameters);
    statement.execute();
    for (long i = 0; i < skipped; i++) {
      statement.getMoreResults();
    }
  }

  /** Returns the number of rows changed. */
  public int update(String sql, @Nullable Object... parameters) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(prefix + sql)) {
      execute(statement, parameters);
      return statement.getUpdateCount();
    }
  }

  public <T> List<T> query(String sql, RowReader<T> reader, @Nullable Object... parameters)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(prefix + sql)) {
      execute(statement, parameters);
      try (ResultSet rows = statement.getResultSet()) {
        List<T> result = new ArrayList<>();
        while (rows.next()) {
          result.add(reader.read(rows));
        }
        return result;
      }
    }
  }

  /** Returns the first row, if any. */
  public <T> Optional<T> first(String sql, RowReader<T> reader, @Nullable Object... parameters)
      throws SQLException {
    return query(sql, reader, parameters).stream().findFirst();
  }

  /** Whether the query has a row. */
  public boolean exists(String sql, @Nullable Object... parameters) throws SQLException {
    return !query(sql + " LIMIT 1", row -> true, parameters).isEmpty();
  }

  /** Reads a uuid column that is not null. */
  public static HookId hookId(ResultSet row, String column) throws SQLException {
    UUID id = row.getObject(column, UUID.class);
    return new HookId(id.getMostSignificantBits(), id.getLeastSignificantBits());
  }

  private void bind(PreparedStatement statement, @Nullable Object[] parameters)
      throws SQLException {
    for (int i = 0; i < parameters.length; i++) {
      switch (parameters[i]) {
        case HookId id -> statement.setObject(i + 1, new UUID(id.high(), id.low()));
        case HookId[] ids -> statement.setArray(i + 1, connection.createArrayOf("uuid", ids));
        case UUID[] ids -> statement.setArray(i + 1, connection.createArrayOf("uuid", ids));
        case byte[][] values ->
            statement.setArray(
                i + 1, connection.unwrap(PGConnection.class).createArrayOf("bytea", values));
        case null, default -> statement.setObject(i + 1, parameters[i]);
      }
    }
  }
}
