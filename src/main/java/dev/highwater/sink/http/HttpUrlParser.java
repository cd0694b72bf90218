package dev.highwater.sink.http;

import static dev.highwater.sink.SinkSettingsBinder.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.highwater.sink.UrlHost;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.util.regex.Pattern;
import org.apache.hc.core5.http.HttpHost;

/** Parses URL settings. Errors never quote the URL, whose path and query may be secrets. */
public final class HttpUrlParser {
  private static final Pattern BEYOND_ASCII = Pattern.compile("\\P{ASCII}+");

  private HttpUrlParser() {}

  /**
   * Keeps the text's escapes as written; Spring's conversion would escape '%' again.
   *
   * @param key the setting, with which error messages start
   * @throws IllegalArgumentException unless it is an http or https URL without user info or
   *     fragment
   */
  static URI parse(String key, String url) {
    require(!url.isEmpty(), key + " is required");
    URI parsed;
    try {
      parsed = new URI(url);
    } catch (URISyntaxException e) {
      require(url.contains("://"), key + " must begin with http:// or https://");
      // The cause is omitted because it quotes the URL.
      boolean hasBadCharacter = e.getReason().startsWith("Illegal character") && e.getIndex() >= 0;
      throw new IllegalArgumentException(
          key
              + " is not a URL"
              + (hasBadCharacter
                  ? "; character " + (e.getIndex() + 1) + " must be percent-encoded"
                  : ""));
    }
    String scheme = parsed.getScheme();
    require(
        "http".equalsIgnoreCase(scheme) || "https".equalsIgnoreCase(scheme),
        key + " must begin with http:// or https://");
    String authority = parsed.getRawAuthority();
    require(
        authority == null || !authority.contains("@"),
        key + " must not contain a user or password; use the separate settings");
    UrlHost.parse(key, parsed);
    require(parsed.getRawFragment() == null, key + " must not contain a fragment (#)");
    require(UTF_8.newEncoder().canEncode(url), key + " is not valid Unicode");
    // As a browser sends them. URI.toASCIIString would also normalize them, to another path.
    return URI.create(
        BEYOND_ASCII.matcher(url).replaceAll(run -> URLEncoder.encode(run.group(), UTF_8)));
  }

  /** Where to connect for a URL that {@link #parse} returned. */
  public static HttpHost host(URI url) {
    UrlHost host = UrlHost.of(url);
    return new HttpHost(url.getScheme(), host.name(), host.portOr(isTls(url) ? 443 : 80));
  }

  public static boolean isTls(URI url) {
    return "https".equalsIgnoreCase(url.getScheme());
  }
}
