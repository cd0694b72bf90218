package dev.highwater.cluster.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.highwater.sink.PostgresUrl;
import java.net.URL;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGProperty;

/**
 * A parsed JDBC URL or {@code postgres://} URI. The driver quotes URLs in its errors, so it is
 * given only the parts. No message here quotes the input, which may hold a password.
 *
 * @param hosts each as host:port
 * @param parameters by the driver's names, including the database and any credentials
 */
record DatabaseUrl(List<String> hosts, Map<String, String> parameters) {
  private static final Pattern URL =
      Pattern.compile(
          "(?i)(?<jdbc>jdbc:)?postgres(?:ql)?(?:\\+\\w+)?://(?:(?<user>[^:/?]*)(?::(?<password>[^/?]*))?@)?"
              + "(?<hosts>[^/?@]*)(?:/(?<database>[^/?@]*)/?)?(?:\\?(?<query>.*))?");
  private static final Pattern HOST = Pattern.compile("([\\w.-]+|\\[[\\w:.%]+])(?::(\\d{1,5}))?");
  private static final Map<String, String> LIBPQ_NAMES =
      Map.of(
          "dbname", "PGDBNAME",
          "application_name", "ApplicationName",
          "connect_timeout", "connectTimeout",
          "channel_binding", "channelBinding",
          "gssencmode", "gssEncMode",
          "sslnegotiation", "sslNegotiation",
          "schema", "currentSchema");

  /** Common in hosting providers' URIs, and decided here anyway. */
  private static final Pattern IGNORED = Pattern.compile("|target_session_attrs|targetServerType");

  /**
   * Parses the value of {@code highwater.cluster.url}.
   *
   * @throws IllegalArgumentException if it is invalid
   */
  static DatabaseUrl parse(String text) {
    Matcher url = URL.matcher(text.strip());
    if (!url.matches()) {
      throw malformed();
    }
    List<String> hosts =
        Stream.of(url.group("hosts").split(",", -1)).map(DatabaseUrl::withPort).toList();
    boolean jdbc = url.group("jdbc") != null;
    Map<String, String> parameters = new HashMap<>();
    parameters.put("user", decode(url.group("user"), false));
    parameters.put("password", decode(url.group("password"), false));
    parameters.put("PGDBNAME", decode(url.group("database"), jdbc));
    parameters.values().removeIf(String::isEmpty);
    for (String pair : Objects.requireNonNullElse(url.group("query"), "").split("&", -1)) {
      String[] parts = pair.split("=", 2);
      String name = LIBPQ_NAMES.getOrDefault(parts[0], parts[0]);
      if (IGNORED.matcher(name).matches() || PostgresUrl.isForOtherClients(name)) {
        continue;
      }
      // The driver would ignore a misspelt sslmode and connect without TLS.
      if (PGProperty.forName(name) == null && !name.equals("sslaccept")) {
        boolean safeToQuote = parts.length == 2 && name.matches("[A-Za-z_-]{1,40}");
        throw invalid(
            "has a parameter that the PostgreSQL JDBC driver does not know"
                + (safeToQuote ? ": " + name : ""));
      }
      parameters.put(name, parts.length == 2 ? decode(parts[1], jdbc) : "");
    }
    translateTlsOfOtherClients(parameters);
    if (parameters.remove("sslrootcert", "system")) {
      parameters.putIfAbsent("sslfactory", "org.postgresql.ssl.DefaultJavaSSLFactory");
      parameters.putIfAbsent("sslmode", "verify-full");
      if (!"verify-full".equalsIgnoreCase(parameters.get("sslmode"))) {
        throw invalid("must have sslmode=verify-full with sslrootcert=system");
      }
    } else if (!jdbc
        && !parameters.getOrDefault("sslrootcert", "").isEmpty()
        && "require".equalsIgnoreCase(parameters.get("sslmode"))) {
      // As libpq does. The driver would ignore the certificate.
      parameters.put("sslmode", "verify-ca");
    }
    if (!parameters
        .getOrDefault("sslmode", "prefer")
        .matches("(?i)disable|allow|prefer|require|verify-ca|verify-full")) {
      throw invalid("must have sslmode disable, allow, prefer, require, verify-ca or verify-full");
    }
    return new DatabaseUrl(hosts, Map.copyOf(parameters));
  }

  private static void translateTlsOfOtherClients(Map<String, String> parameters) {
    // asyncpg's name for sslmode. The driver would read it as false.
    if (parameters.getOrDefault("ssl", "").matches("require|verify-ca|verify-full")) {
      parameters.putIfAbsent("sslmode", Objects.requireNonNull(parameters.remove("ssl")));
    }
    // node-postgres
    parameters.replace("sslmode", "no-verify", "require");
    // Prisma, which also verifies if the value is misspelt.
    String accept = parameters.remove("sslaccept");
    if ("strict".equalsIgnoreCase(accept)) {
      parameters.put("sslmode", "verify-full");
      parameters.putIfAbsent("sslrootcert", "system");
    } else if (accept != null && !accept.equalsIgnoreCase("accept_invalid_certs")) {
      throw invalid("must have sslaccept strict or accept_invalid_certs");
    }
  }

  private static String withPort(String address) {
    Matcher host = HOST.matcher(address.strip());
    if (!host.matches()) {
      throw malformed();
    }
    int port = host.group(2) == null ? 5432 : Integer.parseInt(host.group(2));
    if (port < 1 || port > 65_535) {
      throw invalid("must have a port from 1 to 65535");
    }
    return host.group(1) + ":" + port;
  }

  @SuppressWarnings("UnusedException") // The cause quotes the input.
  private static String decode(@Nullable String text, boolean plusIsSpace) {
    try {
      return text == null
          ? ""
          : URLDecoder.decode(plusIsSpace ? text : text.replace("+", "%2B"), UTF_8);
    } catch (IllegalArgumentException e) {
      throw invalid("has a % that starts no escape; write it as %25");
    }
  }

  private static IllegalArgumentException malformed() {
    return invalid(
        "must be like jdbc:postgresql://host:5432/database or"
            + " postgres://user:password@host/database, with / ? and % in a password percent-encoded");
  }

  private static IllegalArgumentException invalid(String problem) {
    return new IllegalArgumentException("highwater.cluster.url " + problem);
  }

  /** Omits the parameters. */
  @Override
  public String toString() {
    return String.join(",", hosts);
  }
}
