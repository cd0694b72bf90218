package dev.highwater.sink;

/**
 * A reference sent in place of a body that is too large for a message.
 *
 * @param url where the consumer fetches the body; it grants access, so it is never logged
 * @param sha256 the body's digest in lower-case hex
 */
public record ClaimCheckReference(String url, String sha256) {
  /** The URL's last segment, which opens the exact body to anyone. */
  public String token() {
    return url.substring(url.lastIndexOf('/') + 1);
  }

  /** Omits the URL, which is a secret. */
  @Override
  public String toString() {
    return "claim of " + sha256;
  }
}
