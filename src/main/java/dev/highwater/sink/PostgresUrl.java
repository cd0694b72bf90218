package dev.highwater.sink;

import static dev.highwater.sink.SinkSettingsBinder.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.highwater.sink.egress.EgressPolicy;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code url} of a postgres sink, in the form of libpq or of JDBC. The driver never sees it,
 * because its parameters can load classes and read files.
 *
 * @param hosts in the order in which they are tried, each with its port
 * @param database null for the one that is named after the user
 * @param tls null if the URL does not say
 * @param schema for a table whose name has none
 * @param options for the server or its pooler, sent with the login
 */
public record PostgresUrl(
    List<UrlHost> hosts,
    @Nullable String database,
    @Nullable String user,
    @Nullable String password,
    @Nullable Tls tls,
    @Nullable String schema,
    @Nullable String options,
    String applicationName) {

  /** The addresses at which a URL without {@code sslmode} means {@code verify-full}. */
  public static final Predicate<InetAddress> PUBLIC = EgressPolicy.PUBLIC_ONLY::allows;

  private static final int DEFAULT_PORT = 5432;
  private static final int MAX_HOSTS = 16;
  private static final Pattern FORM =
      Pattern.compile(
          "(?i)(jdbc:)?postgres(?:ql)?(?:\\+\\w+)?://(?:([^/?#]*)@)?([^/?#@]*)(?:/([^/?#@]*))?(?:\\?([^#]*))?");
  private static final Pattern SCHEME = Pattern.compile("(?i)(jdbc:)?postgres(ql)?(\\+\\w+)?://");
  private static final String ENCODE = "percent-encode / ? # & and % in a password";

  /** From Supabase, Prisma, node-postgres, pgx, Rails, Doctrine and libpq. */
  private static final Pattern FOR_OTHER_CLIENTS =
      Pattern.compile(
          "(?i)pgbouncer|supa|workaround|connection_limit|pool(_\\w+)?|socket_timeout"
              + "|statement_cache_size|max_(idle_)?connection_lifetime|uselibpqcompat"
              + "|prepared_statements|reconnect|serverversion|charset|(client_)?encoding"
              + "|keepalives\\w*|tcp_user_timeout|fallback_application_name|sslcompression|load_balance_hosts");

  private static final String UNVERIFYING_FACTORY = "org.postgresql.ssl.NonValidatingFactory";

  /** How a connection is protected. */
  public enum Tls {
    NONE,
    /** Encrypts if the server offers it, and verifies nothing. */
    IF_OFFERED,
    /** Always encrypts, and verifies nothing. */
    UNVERIFIED,
    VERIFY_CA,
    VERIFY_FULL
  }

  /**
   * Parses a URL.
   *
   * @throws IllegalArgumentException if it is invalid; the message starts with {@code url} and
   *     quotes nothing of it, since any part may belong to a password that was not encoded
   */
  public static PostgresUrl parse(String text) {
    require(!text.isBlank(), "url is required");
    require(
        hasItsScheme(text), "url must begin with postgres://, postgresql:// or jdbc:postgresql://");
    Matcher url = FORM.matcher(text.strip());
    require(url.matches(), "url is not of the form postgres://user:password@host/name; " + ENCODE);
    String database = decode(Objects.requireNonNullElse(url.group(4), ""), false);
    // Otherwise the start of a password with a question mark could pass for a port.
    require(
        !database.isEmpty() || url.group(5) == null || !url.group(5).contains("@"),
        "url must name a database after the host; " + ENCODE);
    Map<String, String> parameters = parameters(url.group(5), url.group(1) != null);
    if (url.group(2) != null) {
      String[] login = url.group(2).split(":", 2);
      parameters.putIfAbsent("user", decode(login[0], false));
      parameters.putIfAbsent("password", login.length > 1 ? decode(login[1], false) : "");
    }
    parameters.values().removeIf(String::isEmpty);
    return new PostgresUrl(
        hosts(url.group(3)),
        database.isEmpty() ? null : database,
        parameters.get("user"),
        parameters.get("password"),
        tls(parameters),
        parameters.get("schema"),
        parameters.get("options"),
        parameters.getOrDefault("application_name", "highwater"));
  }

  public static boolean hasItsScheme(String text) {
    return SCHEME.matcher(text.strip()).lookingAt();
  }

  /** Whether the parameter only tunes another client, so that a pasted URL works without it. */
  public static boolean isForOtherClients(String parameter) {
    return FOR_OTHER_CLIENTS.matcher(parameter).matches();
  }

  private static List<UrlHost> hosts(String list) {
    List<UrlHost> hosts = Stream.of(list.split(",", -1)).map(PostgresUrl::host).toList();
    require(hosts.size() <= MAX_HOSTS, "url may have at most " + MAX_HOSTS + " hosts");
    return hosts;
  }

  private static UrlHost host(String text) {
    try {
      UrlHost host = UrlHost.parse("url", new URI("postgres://" + text));
      return new UrlHost(host.name(), host.portOr(DEFAULT_PORT));
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException("url has no valid host name");
    }
  }

  private static Map<String, String> parameters(@Nullable String query, boolean isJdbc) {
    Map<String, String> parameters = new HashMap<>();
    for (String pair : Objects.requireNonNullElse(query, "").split("&", -1)) {
      if (!pair.isEmpty()) {
        String[] parts = pair.split("=", 2);
        String value = parts.length > 1 ? decode(parts[1], isJdbc) : "true";
        String name = nameOf(parts[0].toLowerCase(Locale.ROOT), value);
        require(
            name == null || parameters.put(name, value) == null,
            "url has the parameter " + name + " twice");
      }
    }
    return parameters;
  }

  /** Returns null for what platforms add to a URL and the sink does anyway. */
  private static @Nullable String nameOf(String name, String value) {
    if (isForOtherClients(name)) {
      return null;
    }
    return switch (name) {
      case "user", "password", "sslmode", "ssl", "sslaccept", "options" -> name;
      case "schema", "currentschema" -> "schema";
      case "application_name", "applicationname" -> "application_name";
      case "channel_binding", "channelbinding" -> "channel_binding";
      case "preparethreshold",
          "connect_timeout",
          "connecttimeout",
          "logintimeout",
          "sockettimeout",
          "tcpkeepalive",
          "rewritebatchedinserts",
          "stringtype",
          "sslnegotiation" ->
          null;
      case "gssencmode" -> {
        require(!value.equalsIgnoreCase("require"), "url must not require Kerberos");
        yield null;
      }
      case "sslfactory" -> {
        require(
            value.equals(UNVERIFYING_FACTORY),
            "url must not have sslfactory, which loads a class; use sslmode and ssl-bundle");
        yield name;
      }
      case "target_session_attrs", "targetservertype" -> {
        require(
            value.matches("any|read-write|primary|master"),
            "url must not ask for a standby: the sink writes");
        yield null;
      }
      case "sslrootcert", "sslcert", "sslkey" -> {
        require(
            name.equals("sslrootcert") && value.equals("system"),
            "url must not have " + name + ", which reads a file; use ssl-bundle");
        yield name;
      }
      default ->
          throw new IllegalArgumentException(
              "url has a parameter that is not allowed; keep only sslmode, user, password, options, schema"
                  + " and application_name");
    };
  }

  private static @Nullable Tls tls(Map<String, String> parameters) {
    String mode = parameters.getOrDefault("sslmode", parameters.get("ssl"));
    Tls tls =
        switch (mode == null ? "" : mode.toLowerCase(Locale.ROOT)) {
          case "" -> null;
          case "disable", "false" -> Tls.NONE;
          case "allow", "prefer" -> Tls.IF_OFFERED;
          case "verify-ca" -> Tls.VERIFY_CA;
          case "require", "no-verify" -> Tls.UNVERIFIED;
          case "true" -> parameters.containsKey("sslfactory") ? Tls.UNVERIFIED : Tls.VERIFY_FULL;
          case "verify-full" -> Tls.VERIFY_FULL;
          default ->
              throw new IllegalArgumentException(
                  "url has an unknown sslmode; use disable, prefer, require, verify-ca or"
                      + " verify-full");
        };
    // Prisma verifies if the value is misspelt, so ignoring it would weaken the connection.
    require(
        parameters.getOrDefault("sslaccept", "strict").matches("(?i)strict|accept_invalid_certs"),
        "url has an unknown sslaccept; use strict or accept_invalid_certs");
    // All ask for proof of the server's identity, which the certificate gives.
    if ("require".equalsIgnoreCase(parameters.get("channel_binding"))
        || "strict".equalsIgnoreCase(parameters.get("sslaccept"))
        || parameters.containsKey("sslrootcert")) {
      require(
          tls != Tls.NONE, "url has channel_binding, sslaccept or sslrootcert but disables TLS");
      return tls == Tls.VERIFY_CA ? tls : Tls.VERIFY_FULL;
    }
    return tls;
  }

  private static String decode(String text, boolean plusIsSpace) {
    String decoded;
    try {
      decoded = URLDecoder.decode(plusIsSpace ? text : text.replace("+", "%2B"), UTF_8);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("url has a % that encodes nothing; " + ENCODE);
    }
    // It would end one field of the login message and start another.
    require(decoded.indexOf(0) < 0, "url must not contain a NUL character");
    return decoded;
  }

  /** Omits the login. */
  @Override
  public String toString() {
    return "a database at " + hosts;
  }
}
