package dev.highwater.sink;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The host and port of a URL. {@link URI} reports neither when the host has an underscore, as the
 * service names of Docker Compose do.
 *
 * @param name a name or a literal address, an IPv6 one in brackets
 * @param port 1 to 65535, or -1 if the URL has none
 */
public record UrlHost(String name, int port) {
  private static final Pattern WITH_UNDERSCORE =
      Pattern.compile("(?=.*_)(?!.*\\.\\.)(\\w[\\w.-]{0,253})(?::([0-9]{1,9})?)?");
  private static final Pattern HOST_HEADER =
      Pattern.compile("([\\w.-]{1,254}|\\[[\\p{XDigit}:.]+])(:[0-9]{1,5})?");

  /** Takes a URL that has already passed {@link #parse}. */
  public static UrlHost of(URI url) {
    return parse("url", url);
  }

  /**
   * Reads and checks host and port.
   *
   * @param key the setting, with which an error message begins
   * @throws IllegalArgumentException if one of them is invalid; the message does not quote the URL
   */
  public static UrlHost parse(String key, URI url) {
    String name = url.getHost();
    int port = url.getPort();
    if (name == null) {
      var authority =
          WITH_UNDERSCORE.matcher(Objects.requireNonNullElse(url.getRawAuthority(), ""));
      if (!authority.matches()) {
        throw new IllegalArgumentException(key + " has no valid host name");
      }
      name = authority.group(1);
      port = authority.group(2) == null ? -1 : Integer.parseInt(authority.group(2));
    }
    if (port == 0 || port > 65_535) {
      throw new IllegalArgumentException(key + " must have a port of 1 to 65535");
    }
    return new UrlHost(name, port);
  }

  /**
   * The host and port in an HTTP sink's {@code Host} header; null if it has none.
   *
   * @throws IllegalArgumentException if the value is anything else
   */
  public static @Nullable UrlHost fixedIn(Map<String, String> headers) {
    for (var header : headers.entrySet()) {
      if (header.getKey().equalsIgnoreCase("host")) {
        String key = "headers." + header.getKey();
        String value = header.getValue().strip();
        if (!HOST_HEADER.matcher(value).matches()) {
          throw new IllegalArgumentException(
              key + " must be a host with an optional port, such as shop.example.com");
        }
        try {
          return parse(key, new URI("//" + value));
        } catch (URISyntaxException _) {
          throw new IllegalArgumentException(key + " has no valid host name");
        }
      }
    }
    return null;
  }

  public int portOr(int fallback) {
    return port < 0 ? fallback : port;
  }
}
