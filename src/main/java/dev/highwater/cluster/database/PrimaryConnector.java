package dev.highwater.cluster.database;

import dev.highwater.cluster.ClusterProperties;
import dev.highwater.net.PostgresTimeZone;
import dev.highwater.sink.PostgresUrl;
import java.lang.reflect.InvocationTargetException;
import java.net.InetAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.security.cert.CertificateException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.PGConnection;
import org.postgresql.jdbc.SslMode;
import org.postgresql.ssl.DefaultJavaSSLFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens connections to whichever host is the primary. Thread-safe.
 *
 * <p>Hosts are tried here because the driver reports only the last failure, which can hide a wrong
 * password, and one silent host can use up its timeout for all of them.
 */
final class PrimaryConnector {
  private static final Logger log = LoggerFactory.getLogger(PrimaryConnector.class);

  /** A standby lags, and heartbeats have gaps. */
  private static final long IN_USE_MARGIN_MILLIS = 5_000;

  private static final long NEVER_MILLIS = Long.MAX_VALUE / 4;

  /** The driver's default. */
  private static final int PREPARE_THRESHOLD = 5;

  /** PgBouncer, and the driver's own checks of TLS, report these with the state of an outage. */
  private static final Pattern REJECTION =
      Pattern.compile(
          "authentication failed|no such (database|user)|unsupported startup"
              + "|no authentication method is found|login rejected|SSL required|empty password"
              + "|hostname .* could not be verified|Could not open SSL root certificate");

  private static final Pattern TLS_FAILURE =
      Pattern.compile(
          "SSL error|does not support SSL|could not be verified|SSL root certificate file");

  private final DatabaseUrl url;
  private final Predicate<InetAddress> isPublic;
  private final Properties properties = new Properties();

  /** Null until the first connection. */
  private volatile @Nullable Primary last;

  private record Primary(int index, @Nullable Timeline timeline) {
    boolean isBefore(Primary other) {
      return index != other.index
          && timeline != null
          && other.timeline != null
          && timeline.isBefore(other.timeline);
    }
  }

  /**
   * Validates the settings without connecting.
   *
   * @throws IllegalArgumentException if they are invalid
   */
  PrimaryConnector(ClusterProperties settings) {
    this(settings, PostgresUrl.PUBLIC);
  }

  PrimaryConnector(ClusterProperties settings, Predicate<InetAddress> isPublic) {
    this.isPublic = isPublic;
    url = DatabaseUrl.parse(settings.resolvedUrl());
    // Longer than the server's timeouts, whose errors keep the connection and the outcome known.
    String seconds = Long.toString(settings.statementTimeout().toSeconds() + 1);
    properties.setProperty("socketTimeout", seconds);
    properties.setProperty("connectTimeout", seconds);
    properties.setProperty("socketFactory", WriteTimeoutSocketFactory.class.getName());
    properties.setProperty("ApplicationName", "highwater");
    properties.setProperty("prepareThreshold", "0");
    // The simple protocol writes parameters into the statement, which the driver does only for
    // text.
    if (!"simple".equals(url.parameters().get("preferQueryMode"))) {
      properties.setProperty("binaryTransferEnable", "UUID_ARRAY");
    }
    setUnlessEmpty("user", settings.username());
    setUnlessEmpty("password", settings.resolvedPassword());
    url.parameters().forEach(properties::setProperty);
    properties.setProperty("hostRecheckSeconds", "0");
    // The detail of an error quotes rows.
    properties.setProperty("logServerErrorDetail", "false");
  }

  ClientCertificateFiles clientCertificate() {
    return new ClientCertificateFiles(properties);
  }

  private void setUnlessEmpty(String name, @Nullable String value) {
    if (value != null && !value.isEmpty()) {
      properties.setProperty(name, value);
    }
  }

  /**
   * Tries each host once, starting with the last known primary. A former primary that was not
   * demoted takes writes too, and nodes that used it would split the cluster.
   */
  Connection connect() throws SQLException {
    Set<String> reasons = new TreeSet<>();
    String state = DatabaseException.CANNOT_CONNECT;
    Primary known = last;
    int first = known == null ? 0 : known.index();
    for (int i = 0; i < url.hosts().size(); i++) {
      int index = (first + i) % url.hosts().size();
      String host = url.hosts().get(index);
      try {
        Connection connection = connectTo(host);
        Primary found = primaryAt(index, connection, known);
        Primary chosen = known == null ? chooseAmongLaterHosts(found, connection) : found;
        if (chosen.index() != index) {
          connection.close();
          last = chosen;
          return connect();
        }
        if (known == null || !found.isBefore(known)) {
          prepare(connection);
          last = found;
          return connection;
        }
        connection.close();
        reasons.add(host + " (a former primary; restart this node if it is the right one again)");
      } catch (SQLException e) {
        reasons.add(host + " (" + reason(e) + clientCertificate().hintFor(e) + ")");
        if (isRejection(e)) {
          state = DatabaseException.REJECTED;
        }
      }
    }
    throw new SQLException("cannot connect to " + String.join(" or ", reasons), state);
  }

  private Primary primaryAt(int index, Connection connection, @Nullable Primary known) {
    Timeline timeline = url.hosts().size() > 1 ? Timeline.of(connection) : null;
    return timeline == null && known != null && known.index() == index
        ? known
        : new Primary(index, timeline);
  }

  /**
   * Of two primaries this takes the one that was promoted later, unless the members have gone on
   * using the other.
   */
  private Primary chooseAmongLaterHosts(Primary found, Connection own) {
    if (found.timeline() == null) {
      return found;
    }
    Primary chosen = found;
    long chosenAt = lastUseOf(own);
    for (int index = found.index() + 1; index < url.hosts().size(); index++) {
      try (Connection connection = connectTo(url.hosts().get(index))) {
        var other = new Primary(index, Timeline.of(connection));
        boolean isLater = chosen.isBefore(other);
        if (isLater || other.isBefore(chosen)) {
          long otherAt = lastUseOf(connection);
          boolean isBetter =
              isLater
                  ? otherAt + IN_USE_MARGIN_MILLIS >= chosenAt
                  : otherAt > chosenAt + IN_USE_MARGIN_MILLIS;
          log.warn(
              "The database has two primaries. This node uses {}; stop {} or make it a standby",
              url.hosts().get(isBetter ? index : chosen.index()),
              url.hosts().get(isBetter ? chosen.index() : index));
          chosen = isBetter ? other : chosen;
          chosenAt = isBetter ? otherAt : chosenAt;
        }
      } catch (SQLException _) {
        // A standby, or down.
      }
    }
    return chosen;
  }

  /** See {@link Database#rivalPrimaries}. */
  List<String> rivalPrimaries() {
    Primary used = last;
    if (used == null) {
      return List.of();
    }
    String own = url.hosts().get(used.index());
    List<String> primaries = new ArrayList<>(List.of(own));
    for (String host : url.hosts()) {
      String other = host.equals(own) ? null : startTimeOf(host);
      // The one in use is asked second, so that a failover in between is not taken for two.
      String ownStart = other == null ? null : startTimeOf(own);
      if (ownStart != null && !ownStart.equals(other)) {
        primaries.add(host);
      }
    }
    return primaries.size() > 1 ? primaries : List.of();
  }

  /**
   * Tells two servers from two names of one, also if both were promoted to the same timeline. Null
   * if the host is a standby, or down.
   */
  private @Nullable String startTimeOf(String host) {
    try (Connection connection = connectTo(host)) {
      return new Transaction(connection)
          .first("SELECT extract(epoch FROM pg_postmaster_start_time())", row -> row.getString(1))
          .orElse(null);
    } catch (SQLException _) {
      return null;
    }
  }

  /** In milliseconds of the monotonic clock, since asking another host can take seconds. */
  private static long lastUseOf(Connection connection) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime())
        - Math.min(Timeline.unusedMillis(connection), NEVER_MILLIS);
  }

  /**
   * Asks the server whether it takes writes. The driver's {@code targetServerType} believes the
   * login's {@code in_hot_standby}, which PgBouncer goes on reporting after a promotion.
   */
  private Connection connectTo(String host) throws SQLException {
    PostgresTimeZone.useUtc();
    Connection connection = logIn(host);
    try {
      if (new Transaction(connection)
          .exists("SELECT WHERE current_setting('transaction_read_only') = 'on'")) {
        throw new SQLException("a standby or read-only", DatabaseException.CANNOT_CONNECT);
      }
      return connection;
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
  }

  private Connection logIn(String host) throws SQLException {
    var driver = (Properties) properties.clone();
    boolean verifiesByDefault =
        !driver.containsKey("sslmode") && !driver.containsKey("ssl") && hasPublicAddress(host);
    if (verifiesByDefault) {
      driver.setProperty("sslmode", "verify-full");
    }
    // The driver's own factory knows no authorities but those in sslrootcert or its default file,
    // but only it can present a client's key that is not PEM.
    if (SslMode.of(driver) == SslMode.VERIFY_FULL
        && !driver.containsKey("sslrootcert")
        && (!driver.containsKey("sslkey") || new ClientCertificateFiles(driver).hasPemKey())
        && !Files.exists(PemKeySslFactory.defaultRootFile())) {
      driver.putIfAbsent("sslfactory", DefaultJavaSSLFactory.class.getName());
    }
    try {
      return Objects.requireNonNull(
          new Driver()
              .connect("jdbc:postgresql://" + host + "/", PemKeySslFactory.applyTo(driver)));
    } catch (SQLException e) {
      if (verifiesByDefault && TLS_FAILURE.matcher(String.valueOf(e.getMessage())).find()) {
        throw new SQLException(
            reason(e)
                + "; a public address without sslmode gets verify-full, so add sslrootcert=FILE to"
                + " highwater.cluster.url for a private authority, or state an sslmode",
            e.getSQLState(),
            e.getCause());
      }
      throw e;
    }
  }

  private boolean hasPublicAddress(String host) throws SQLException {
    try {
      return Stream.of(InetAddress.getAllByName(host.substring(0, host.lastIndexOf(':'))))
          .anyMatch(isPublic);
    } catch (UnknownHostException e) {
      throw new SQLException("unknown host", DatabaseException.CANNOT_CONNECT, e);
    }
  }

  private void prepare(Connection connection) throws SQLException {
    try {
      // Prepared statements are session state.
      PGConnection session = connection.unwrap(PGConnection.class);
      if (!url.parameters().containsKey("prepareThreshold") && isDirect(connection)) {
        session.setPrepareThreshold(PREPARE_THRESHOLD);
      }
      connection.setAutoCommit(false);
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
  }

  /** A pooler shows itself by a made-up process id. */
  static boolean isDirect(Connection connection) throws SQLException {
    return new Transaction(connection)
        .exists(
            "SELECT WHERE pg_backend_pid() = ?",
            connection.unwrap(PGConnection.class).getBackendPID());
  }

  /** Whether the settings are wrong, or the database has changed since they were right. */
  private static boolean isRejection(SQLException failure) {
    return String.valueOf(failure.getSQLState()).matches("(22|28|3D|42)...|08004")
        || REJECTION.matcher(String.valueOf(failure.getMessage())).find()
        || Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
            .anyMatch(CertificateException.class::isInstance);
  }

  private static String reason(SQLException failure) {
    String message = String.valueOf(failure.getMessage());
    return switch (failure.getCause()) {
      case UnknownHostException _ -> "unknown host";
      case SocketTimeoutException _ -> "timed out";
      case SocketException cause -> String.valueOf(cause.getMessage());
      case InvocationTargetException factory
          when factory.getCause() instanceof CertificateException cause ->
          String.valueOf(cause.getMessage());
      case null, default -> message.replace("FATAL: ", "");
    };
  }
}
