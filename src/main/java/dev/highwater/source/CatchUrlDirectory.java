package dev.highwater.source;

import dev.highwater.hook.Headers;
import dev.highwater.hook.SourceRef;
import dev.highwater.source.signature.RequestVerifier;
import dev.highwater.source.signature.UnverifiedRequest;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Maps catch URL tokens to sources. Thread-safe; looking up an unknown token retains no memory. */
@FunctionalInterface
public interface CatchUrlDirectory {
  /** Has no catch URLs. */
  CatchUrlDirectory NONE = token -> null;

  /**
   * Returns the token's source, which may no longer exist, or null for an unknown token.
   *
   * @param token as sent; a secret that must not be logged
   */
  @Nullable SourceRef sourceOf(String token);

  /** The sources that have a catch URL, or whose usual URL one has closed. They may be gone. */
  default Set<SourceRef> sources() {
    return Set.of();
  }

  /** Whether requests to the source's usual URL go to the quarantine. */
  default boolean closesUsualUrl(Source source) {
    return false;
  }

  /** The secret token of the URL for the source's test hooks; null if they use the usual URL. */
  default @Nullable String testTokenOf(Source source) {
    return null;
  }

  /** Whether the source accepts a request without any proof, so that only its URL protects it. */
  static boolean isUnverified(Source source) {
    // A source of type none may still require a client certificate.
    return !source.secretLocations().verifies()
        && source
                .verifier()
                .strict()
                .verify(new UnverifiedRequest("POST", "/", Headers.none(), new byte[0], 0))
            instanceof RequestVerifier.Verified;
  }
}
