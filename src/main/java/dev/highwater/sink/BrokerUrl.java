package dev.highwater.sink;

import static dev.highwater.sink.SinkSettingsBinder.require;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * A broker server's address, parsed from the {@code url} setting.
 *
 * @param host a name or a literal address, IPv6 in brackets
 * @param path decoded, without the leading slash; may be empty
 */
public record BrokerUrl(String host, int port, boolean tls, String path) {
  /**
   * A password may have a slash, and a virtual host an at sign, but only the latter follows a port.
   */
  private static final Pattern LOGIN =
      Pattern.compile("^[^/]*+//(?:[^/]*@|[^/:\\[]*+:(?!\\d*+/).*@)");

  /** A broker's plaintext and TLS schemes, with their default ports. */
  public record Schemes(String plain, int port, String secure, int securePort) {}

  /**
   * Parses one URL.
   *
   * @throws IllegalArgumentException if it is invalid; the message starts with {@code url} and does
   *     not quote the value
   */
  public static BrokerUrl parse(Schemes schemes, String text) {
    require(!text.isBlank(), "url is required");
    require(
        !LOGIN.matcher(text).find(),
        "url must not contain a user or password; use the separate settings");
    URI parsed;
    try {
      parsed = new URI(text.strip());
    } catch (URISyntaxException e) {
      // The cause is omitted because it quotes the URL.
      throw new IllegalArgumentException("url is not a URL");
    }
    boolean tls = schemes.secure.equalsIgnoreCase(parsed.getScheme());
    require(
        tls || schemes.plain.equalsIgnoreCase(parsed.getScheme()),
        "url must begin with " + schemes.plain + ":// or " + schemes.secure + "://");

    UrlHost host = UrlHost.parse("url", parsed);
    require(
        parsed.getRawQuery() == null && parsed.getRawFragment() == null,
        "url must not contain a query or fragment");
    String path = Objects.requireNonNullElse(parsed.getPath(), "");
    return new BrokerUrl(
        host.name(),
        host.portOr(tls ? schemes.securePort : schemes.port),
        tls,
        path.isEmpty() ? "" : path.substring(1));
  }

  /**
   * Parses the URLs of one broker's servers.
   *
   * @throws IllegalArgumentException unless they are valid and differ only in host and port
   */
  public static List<BrokerUrl> parseAll(Schemes schemes, List<String> texts) {
    List<BrokerUrl> urls = new ArrayList<>();
    for (String text : texts) {
      BrokerUrl url = parse(schemes, text);
      require(
          urls.isEmpty()
              || (url.tls == urls.getFirst().tls && url.path.equals(urls.getFirst().path)),
          "url entries may differ only in host and port");
      urls.add(url);
    }
    return List.copyOf(urls);
  }
}
