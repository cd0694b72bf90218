package dev.highwater.source.signature;

import java.net.URI;

/**
 * What a developer's application verifies with, in place of the source's secret and URL.
 *
 * @param url without its query
 */
public record OwnSecret(String secret, URI url) {

  /** Omits the secret. */
  @Override
  public String toString() {
    return "a secret for " + url;
  }
}
