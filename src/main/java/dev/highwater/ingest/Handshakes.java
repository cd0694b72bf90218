package dev.highwater.ingest;

import dev.highwater.hook.Headers;
import dev.highwater.ingest.IngestProgress.Result;
import dev.highwater.source.Source;
import dev.highwater.source.handshake.SecretOffers;
import dev.highwater.source.signature.RequestVerifier;
import dev.highwater.source.signature.UnverifiedRequest;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Responds to handshakes, the requests with which a provider checks a URL before it sends hooks
 * there. Depending on the provider, one is recognized by its headers, by its body or by its
 * verified body. The method for each of these steps returns null for any other request.
 *
 * <p>A handshake stores nothing, so it is answered even while hooks are refused.
 */
final class Handshakes {
  private Handshakes() {}

  /** Whether a request with this method may be a handshake, even if hooks have another method. */
  static boolean mayUse(Source source, String method) {
    return isProbe(source, method) || source.handshake().methods().contains(method);
  }

  private static boolean isProbe(Source source, String method) {
    return method.equals("HEAD") && !source.handshake().uses(method);
  }

  static @Nullable IngestResponse respondToHeaders(
      Source source, HttpServletRequest request, Headers headers) {
    String method = request.getMethod();
    return isProbe(source, method)
        ? HandshakeResponse.PROBE
        : HandshakeResponse.to(
            source.handshake().respondToUnsigned(method, request.getQueryString(), headers));
  }

  static @Nullable IngestResponse respondToUnverified(Source source, UnverifiedRequest received) {
    return HandshakeResponse.to(source.handshake().respondToUnverified(received));
  }

  static @Nullable IngestResponse respondToVerified(
      Source source, RequestVerifier.Verdict verdict) {
    SecretOffers offers = source.handshake().offers();
    if (offers != null) {
      offers.observe(verdict);
    }
    return verdict instanceof RequestVerifier.Verified(var verified)
        ? HandshakeResponse.to(source.handshake().respondToSigned(verified))
        : null;
  }

  /**
   * For a node that cannot take a hook: returns {@code refusal} unless the body is a handshake. It
   * is read only if it could be one, and verified only if it claims to be.
   */
  static Result respondOrRefuse(
      IncomingRequest incoming, BodyReader bodies, ProblemResponse refusal) throws IOException {
    if (!incoming.mayBeHandshake()) {
      return new Result(refusal);
    }
    Source source = incoming.source();
    HttpServletRequest request = incoming.request();
    long length = request.getContentLengthLong();
    try (var permit = new HandshakeBodyPermit()) {
      if (bodies.read(request.getInputStream(), length, length, permit)
          instanceof BodyReadResult.Complete(byte[] body)) {
        UnverifiedRequest received = incoming.with(body);
        IngestResponse reply = respondToUnverified(source, received);
        if (reply == null && source.handshake().looksLikeChallenge(received)) {
          reply = respondToVerified(source, source.verifier().verify(received));
        }
        return new Result(reply == null ? refusal : reply, body.length);
      }
      return new Result(refusal);
    }
  }
}
