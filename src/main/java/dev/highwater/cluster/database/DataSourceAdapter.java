package dev.highwater.cluster.database;

import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.postgresql.ds.PGSimpleDataSource;

/** Hands connections from a function to libraries that want a {@code DataSource}. */
final class DataSourceAdapter extends PGSimpleDataSource {
  private static final long serialVersionUID = 1L;

  private final transient ConnectionSupplier supplier;

  @FunctionalInterface
  interface ConnectionSupplier {
    Connection get() throws SQLException;
  }

  DataSourceAdapter(ConnectionSupplier supplier) {
    this.supplier = supplier;
  }

  @Override
  public Connection getConnection(@Nullable String user, @Nullable String password)
      throws SQLException {
    return supplier.get();
  }
}
