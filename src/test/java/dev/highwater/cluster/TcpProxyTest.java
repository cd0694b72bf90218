package dev.highwater.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
class TcpProxyTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void cutsOnlyTheMatchingCommitOnTheChosenSide(boolean after) throws SQLException {
    TestDatabase database = TestPostgres.newDatabase();
    database.execute("CREATE TABLE numbers (n integer)");
    try (var proxy = new TcpProxy(database.address());
        var connection = database.via(proxy).connect();
        var statement = connection.createStatement()) {
      var fault = after ? proxy.cutAfterCommit("INSERT") : proxy.cutBeforeCommit("INSERT");
      connection.setAutoCommit(false);
      // By then the driver sends only the name of its prepared COMMIT.
      for (int i = 0; i < 10; i++) {
        statement.execute("SELECT 1");
        connection.commit();
      }
      statement.execute("INSERT INTO numbers VALUES (1)");

      assertThatThrownBy(connection::commit).isInstanceOf(SQLException.class);
      fault.awaitTriggered();
      assertThat(database.number("SELECT count(*) FROM numbers")).isEqualTo(after ? 1 : 0);
    }
  }
}
