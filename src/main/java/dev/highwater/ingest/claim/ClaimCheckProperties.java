package dev.highwater.ingest.claim;

import dev.highwater.config.HeapShares;
import dev.highwater.config.HeapShares.Use;
import java.net.URI;
import java.net.URISyntaxException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Settings for claim checks, which let consumers download bodies too large for a message.
 *
 * @param externalUrl enables claim checks: the public port as consumers reach it, such as {@code
 *     https://hooks.example.com}
 * @param maxBytes total size of concurrent downloads, at least 1 MB, capped at 1.2% of the heap; a
 *     larger body needs all of it, and small ones have a quarter more
 */
@ConfigurationProperties("highwater.claims")
public record ClaimCheckProperties(
    @Nullable String externalUrl, @DefaultValue("64MB") DataSize maxBytes) {
  private static final int MAX_URL_LENGTH = 500;
  private static final int MIN_BYTES = 1 << 20;

  public ClaimCheckProperties {
    if (externalUrl != null) {
      check(
          isBaseUrl(externalUrl),
          "highwater.claims.external-url must be the address of the public port as consumers see it,"
              + " such as https://hooks.example.com, without a query and of at most "
              + MAX_URL_LENGTH
              + " characters");
      externalUrl = externalUrl.replaceAll("/+$", "");
    }
    check(
        maxBytes.toBytes() >= MIN_BYTES,
        "highwater.claims.max-bytes must be at least 1MB, not " + maxBytes);
  }

  private static boolean isBaseUrl(String text) {
    try {
      var url = new URI(text);
      return ("https".equalsIgnoreCase(url.getScheme()) || "http".equalsIgnoreCase(url.getScheme()))
          && hasHost(url)
          && url.getRawUserInfo() == null
          && url.getRawQuery() == null
          && url.getRawFragment() == null
          && text.length() <= MAX_URL_LENGTH
          && text.equals(url.toASCIIString());
    } catch (URISyntaxException e) {
      return false;
    }
  }

  /** {@link URI} finds no host in a name with an underscore, such as a Compose service. */
  private static boolean hasHost(URI url) {
    String authority = url.getRawAuthority();
    return url.getHost() != null
        || (authority != null && authority.matches("[\\w.-]+(:\\d{1,5})?"));
  }

  /** The external URL, with {@code basePath} added unless it has a path of its own. */
  @Nullable String externalUrlUnder(String basePath) {
    return externalUrl != null && URI.create(externalUrl).getRawPath().isEmpty()
        ? externalUrl + basePath
        : externalUrl;
  }

  /** These settings with {@code maxBytes} capped for a heap of that many bytes. */
  public ClaimCheckProperties within(long heap) {
    // Small downloads have a quarter more.
    long max = Math.max(new HeapShares(heap).of(Use.CLAIM_DOWNLOADS) * 4 / 5, MIN_BYTES);
    return maxBytes.toBytes() <= max
        ? this
        : new ClaimCheckProperties(externalUrl, DataSize.ofBytes(max));
  }

  private static void check(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }
}
