package dev.highwater.source.signature;

import dev.highwater.hook.VerificationStatus;

/**
 * A request that a {@link RequestVerifier} allows to be stored: verified, not checked, or failed
 * and flagged.
 *
 * @param secret the position of the secret that verified it, if its source has secrets
 */
public record VerifiedRequest(
    UnverifiedRequest request, VerificationStatus verification, int secret) {
  public VerifiedRequest(UnverifiedRequest request, VerificationStatus verification) {
    this(request, verification, 0);
  }
}
