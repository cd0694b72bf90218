package dev.highwater.source.signature;

import dev.highwater.hook.SignatureRenewer;
import dev.highwater.hook.VerificationStatus;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Requires an accepted client certificate, then delegates to the signature verifier. If that checks
 * nothing, the certificate alone verifies the request.
 */
final class ClientCertificateVerifier implements RequestVerifier {
  private final List<ClientCertificateRule> accepted;
  private final RequestVerifier signature;

  ClientCertificateVerifier(List<ClientCertificateRule> accepted, RequestVerifier signature) {
    this.accepted = List.copyOf(accepted);
    this.signature = signature;
  }

  @Override
  public SecretHeadersAndParameters secretLocations() {
    return signature.secretLocations();
  }

  @Override
  public @Nullable UnverifiedRequest signAsIs(
      UnverifiedRequest request, String id, @Nullable OwnSecret own) {
    return signature.signAsIs(request, id, own);
  }

  @Override
  public SignatureRenewer renewer() {
    return signature.renewer();
  }

  @Override
  public Verdict verify(UnverifiedRequest request) {
    X509Certificate certificate = request.certificate();
    if (certificate == null) {
      return new Failed(VerificationFailure.MISSING_SIGNATURE);
    }
    if (isExpired(certificate, request.receivedAt()) || !expects(certificate)) {
      return new Failed(VerificationFailure.NO_MATCH);
    }
    return switch (signature.verify(request)) {
      case Verified(VerifiedRequest(var _, var verification, var _))
          when verification == VerificationStatus.NOT_CHECKED ->
          new Verified(new VerifiedRequest(request, VerificationStatus.VERIFIED));
      case Verified verified -> verified;
      case Failed failed -> failed;
      case Flagged flagged -> flagged;
      case Quarantined quarantined -> quarantined;
      case Unavailable unavailable -> unavailable;
    };
  }

  @Override
  public @Nullable String explain(UnverifiedRequest request, VerificationFailure reason) {
    X509Certificate certificate = request.certificate();
    if (certificate == null) {
      return "The request has no client certificate. TLS must end at Highwater, not at a proxy.";
    }
    if (isExpired(certificate, request.receivedAt())) {
      return "The client certificate has expired.";
    }
    return expects(certificate)
        ? signature.explain(request, reason)
        : "The client certificate is not one that this source accepts.";
  }

  /** Checked per request, because a connection or TLS session can outlive its certificate. */
  private static boolean isExpired(X509Certificate certificate, long now) {
    return certificate.getNotAfter().toInstant().isBefore(Instant.ofEpochMilli(now));
  }

  @Override
  public boolean expects(X509Certificate certificate) {
    for (ClientCertificateRule rule : accepted) {
      if (rule.accepts(certificate)) {
        return true;
      }
    }
    return false;
  }
}
