package dev.highwater.cluster;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** One database of a {@link TestPostgres}. Each helper opens its own connection. */
public record TestDatabase(InetSocketAddress address, String name) {
  /** The JDBC URL, without credentials. */
  public String url() {
    return "jdbc:postgresql://%s:%d/%s".formatted(address.getHostString(), address.getPort(), name);
  }

  /** The same database, reached through a proxy. */
  public TestDatabase via(TcpProxy proxy) {
    return new TestDatabase(
        new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), proxy.port()), name);
  }

  public Connection connect() throws SQLException {
    return DriverManager.getConnection(
        url() + "?socketTimeout=120", TestPostgres.USER, TestPostgres.PASSWORD);
  }

  public void execute(String sql, Object... parameters) {
    strings(sql, parameters);
  }

  /** The first value of the result. */
  public long number(String sql, Object... parameters) {
    return Long.parseLong(strings(sql, parameters).getFirst());
  }

  /** The first column of the result as text; NULL becomes "null". */
  public List<String> strings(String sql, Object... parameters) {
    try (Connection connection = connect();
        PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      List<String> values = new ArrayList<>();
      if (statement.execute()) {
        ResultSet rows = statement.getResultSet();
        while (rows.next()) {
          values.add(String.valueOf(rows.getString(1)));
        }
      }
      return values;
    } catch (SQLException e) {
      throw new IllegalStateException(sql, e);
    }
  }

  /** Ends all sessions and replaces the database with one that has no schema. */
  public void empty() {
    var admin = new TestDatabase(address, "postgres");
    admin.execute("DROP DATABASE " + name + " WITH (FORCE)");
    admin.execute("CREATE DATABASE " + name);
  }
}
