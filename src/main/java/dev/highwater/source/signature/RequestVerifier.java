package dev.highwater.source.signature;

import dev.highwater.hook.SignatureRenewer;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates the sender of a request. Thread-safe, linear in the input, and never throws. May
 * block for a few seconds to fetch a certificate.
 */
public interface RequestVerifier {
  Verdict verify(UnverifiedRequest request);

  /**
   * Tells an operator why {@link #verify} failed, or returns null. Runs for every forgery, so it
   * must be cheap. Quotes no secret and no text that a stranger chose.
   */
  default @Nullable String explain(UnverifiedRequest request, VerificationFailure reason) {
    return null;
  }

  /** Whether a request without a signature may be genuine, and comes again signed after a 503. */
  default boolean asksAgainIfUnsigned() {
    return false;
  }

  /** Whether a client certificate has a name or digest that it requires. It need not be valid. */
  default boolean expects(X509Certificate certificate) {
    return false;
  }

  /** Returns where requests carry the secret itself. */
  default SecretHeadersAndParameters secretLocations() {
    return SecretHeadersAndParameters.NONE;
  }

  /** Returns a verifier that accepts failed requests and marks them {@code FAILED}. */
  default RequestVerifier flagging() {
    return new FlaggingVerifier(this);
  }

  /** Returns a verifier that quarantines failed requests. */
  default RequestVerifier quarantining() {
    return new QuarantiningVerifier(this);
  }

  /** Returns a verifier that also requires a client certificate matching one of the rules. */
  default RequestVerifier requiring(List<ClientCertificateRule> accepted) {
    return new ClientCertificateVerifier(accepted, this);
  }

  /**
   * Creates a test hook that this verifier accepts.
   *
   * @param id unique; letters, digits and dashes
   * @param now Unix milliseconds
   * @return null if only the provider can sign
   */
  default @Nullable UnverifiedRequest sample(String target, String id, long now) {
    return null;
  }

  /** Signs a given test event; null if this verifier cannot. Call it on {@link #strict}. */
  default @Nullable UnverifiedRequest sign(SampleEvent event, String target, String id, long now) {
    return null;
  }

  /**
   * Signs a request for the time of its arrival, and leaves its body as it is. Call it on {@link
   * #strict}.
   *
   * @param id the value of any signed header that the request lacks
   * @param own null for the source's secret and URL
   * @return null if that takes a private key or a change of the body
   * @throws InvalidSecretException if {@code own} has the wrong format
   */
  default @Nullable UnverifiedRequest signAsIs(
      UnverifiedRequest request, String id, @Nullable OwnSecret own) {
    return null;
  }

  /** Returns what signs this source's hooks again for delivery. */
  default SignatureRenewer renewer() {
    return SignatureRenewer.none();
  }

  /** Returns this verifier without its {@code on-failure} policy. */
  default RequestVerifier strict() {
    return this;
  }

  /** The result of verification. */
  sealed interface Verdict permits Verified, Failed, Flagged, Quarantined, Unavailable {}

  /** The request is accepted. */
  record Verified(VerifiedRequest request) implements Verdict {}

  /** The request failed and is rejected. */
  record Failed(VerificationFailure reason) implements Verdict {}

  /** The request failed and is accepted, marked {@code FAILED}. */
  record Flagged(VerifiedRequest request, VerificationFailure reason) implements Verdict {}

  /** The request failed and goes to quarantine. */
  record Quarantined(UnverifiedRequest request, VerificationFailure reason) implements Verdict {}

  /**
   * Verification is temporarily impossible. Nothing is stored or quarantined; the response is 503.
   *
   * @param hint the cause, for the operator only
   */
  record Unavailable(Duration retryAfter, @Nullable String hint) implements Verdict {
    /** Used when the recovery time is unknown. */
    public static final Unavailable LATER = new Unavailable(Duration.ofSeconds(30));

    public Unavailable(Duration retryAfter) {
      this(retryAfter, null);
    }
  }
}
