package dev.highwater.sink.postgres;

import dev.highwater.net.PostgresTimeZone;
import dev.highwater.sink.PostgresUrl.Tls;
import dev.highwater.sink.UrlHost;
import dev.highwater.sink.egress.EgressDialer;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;
import org.postgresql.PGProperty;
import org.postgresql.jdbc.PgConnection;
import org.postgresql.ssl.NonValidatingFactory;
import org.postgresql.util.HostSpec;

/**
 * Logs in at the first host that takes writes. The driver gets a socket that is connected and
 * encrypted already, so it resolves no name and reads no certificate or key.
 *
 * <p>Runs on a virtual thread, where an interrupt ends any step and closes the socket.
 */
record PostgresDialer(EgressDialer dialer, PostgresEndpoint endpoint) {
  /** The protocol's SSLRequest. */
  private static final byte[] TLS_REQUEST = {0, 0, 0, 8, 4, (byte) 210, 22, 47};

  /**
   * Stands in for the host. The driver remembers failed logins by host for the whole process, and
   * the cluster's own connections would then avoid a server that a sink shares with them.
   */
  private static final HostSpec CONNECTED = new HostSpec("sink.invalid", 5432);

  BatchWriter connect() throws Exception {
    return endpoint.hosts().connect(this::connect, PostgresDialer::isStandby);
  }

  /** Goes only as far as the TLS handshake. */
  void shakeHands(UrlHost host) throws Exception {
    dialer.connect(
        host.name(),
        host.port(),
        endpoint.egress(),
        plain -> {
          try (plain) {
            plain.setSoTimeout((int) EgressDialer.CONNECT_TIMEOUT.toMillis());
            return encrypt(plain, host);
          }
        },
        _ -> false);
  }

  private static boolean isStandby(Exception failure) {
    return failure instanceof SQLException sql
        && PostgresErrors.READ_ONLY.equals(sql.getSQLState());
  }

  private BatchWriter connect(UrlHost host) throws Exception {
    return dialer.connect(
        host.name(),
        host.port(),
        endpoint.egress(),
        plain -> logIn(plain, host),
        PostgresDialer::isStandby);
  }

  private BatchWriter logIn(Socket plain, UrlHost host)
      throws IOException, SQLException, GeneralSecurityException {
    boolean isStarted = false;
    try {
      plain.setSoTimeout((int) EgressDialer.CONNECT_TIMEOUT.toMillis());
      var socket = new GuardedSocket(plain, encrypt(plain, host));
      PostgresTimeZone.useUtc();
      // Unlike Driver.connect, the constructor reads no .pgpass, service file or driver defaults.
      Connection connection = new PgConnection(new HostSpec[] {CONNECTED}, properties(socket), "");
      requireWritable(connection);
      // From here on, an attempt that times out has the connection closed.
      plain.setSoTimeout(0);
      BatchWriter writer =
          BatchWriter.start(
              new InboxTable(connection, endpoint.table()),
              socket,
              () -> endpoint.hosts().isInUse(host));
      isStarted = true;
      return writer;
    } finally {
      if (!isStarted) {
        plain.close();
      }
    }
  }

  private Socket encrypt(Socket plain, UrlHost host) throws IOException, GeneralSecurityException {
    Tls tls = endpoint.verifiedAt().test(plain.getInetAddress()) ? Tls.VERIFY_FULL : endpoint.tls();
    if (tls == Tls.NONE) {
      return plain;
    }
    plain.getOutputStream().write(TLS_REQUEST);
    // Unbuffered, so that nothing sent before the handshake can pass for encrypted data.
    int reply = plain.getInputStream().read();
    if (reply < 0) {
      throw new EOFException();
    }
    if (reply == 'N' && tls == Tls.IF_OFFERED) {
      return plain;
    }
    if (reply != 'S') {
      throw new ProtocolException(
          reply == 'N' ? "the server does not offer TLS" : "not a valid reply");
    }
    return switch (tls) {
      case VERIFY_FULL -> dialer.startTls(plain, host.name(), host.port());
      case VERIFY_CA -> dialer.startTlsWithAnyName(plain, host.name(), host.port());
      case NONE, IF_OFFERED, UNVERIFIED ->
          new NonValidatingFactory("").createSocket(plain, host.name(), host.port(), true);
    };
  }

  private Properties properties(GuardedSocket socket) {
    var properties = new Properties();
    PGProperty.PG_DBNAME.set(properties, endpoint.database());
    PGProperty.USER.set(properties, endpoint.user());
    PGProperty.PASSWORD.set(properties, endpoint.password());
    PGProperty.APPLICATION_NAME.set(properties, endpoint.applicationName());
    PGProperty.OPTIONS.set(properties, endpoint.options());
    PGProperty.SOCKET_FACTORY.set(properties, ConnectedSocketFactory.class.getName());
    properties.put(ConnectedSocketFactory.SOCKET, socket);
    PGProperty.SSL_MODE.set(properties, "disable");
    PGProperty.TCP_KEEP_ALIVE.set(properties, true);
    // The socket keeps its own timeout, but without this the driver ignores it and reads again.
    PGProperty.SOCKET_TIMEOUT.set(properties, (int) EgressDialer.CONNECT_TIMEOUT.toSeconds());
    // Kerberos would log in with the machine's own credentials.
    PGProperty.GSS_ENC_MODE.set(properties, "disable");
    PGProperty.REQUIRE_AUTH.set(properties, "!gss,!sspi");
    // For poolers: the application's name is part of the login, and no statement is kept.
    PGProperty.ASSUME_MIN_SERVER_VERSION.set(properties, "12");
    PGProperty.PREPARE_THRESHOLD.set(properties, 0);
    return properties;
  }

  private static void requireWritable(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery("SHOW transaction_read_only")) {
      if (!result.next() || !"off".equals(result.getString(1))) {
        connection.close();
        throw new SQLException("read-only", PostgresErrors.READ_ONLY);
      }
    }
  }
}
