package dev.highwater.source.signature;

import dev.highwater.body.LazyDecodedBody;
import dev.highwater.hook.Headers;
import dev.highwater.hook.Hook;
import dev.highwater.hook.OutgoingRequest;
import java.security.cert.X509Certificate;
import org.jspecify.annotations.Nullable;

/**
 * A received request before verification.
 *
 * @param target the raw path and query
 * @param body the raw bytes; shared and never modified
 * @param receivedAt wall-clock Unix milliseconds
 * @param certificate the client certificate that TLS validated, or null
 * @param view the decoded body, shared by all rules; confines the request to one thread
 */
public record UnverifiedRequest(
    String method,
    String target,
    Headers headers,
    byte[] body,
    long receivedAt,
    @Nullable X509Certificate certificate,
    LazyDecodedBody view) {

  public UnverifiedRequest(
      String method,
      String target,
      Headers headers,
      byte[] body,
      long receivedAt,
      @Nullable X509Certificate certificate) {
    this(
        method,
        target,
        headers,
        body,
        receivedAt,
        certificate,
        LazyDecodedBody.ofRequest(method, target, headers, body));
  }

  /** Creates a request without a client certificate. */
  public UnverifiedRequest(
      String method, String target, Headers headers, byte[] body, long receivedAt) {
    this(method, target, headers, body, receivedAt, null);
  }

  /** A stored hook as it arrived. Its client certificate is not stored. */
  public static UnverifiedRequest of(Hook.Content hook) {
    return new UnverifiedRequest(
        hook.method(), hook.target(), hook.headers(), hook.body(), hook.receivedAt());
  }

  /** A delivery as its consumer receives it. */
  public static UnverifiedRequest of(OutgoingRequest request, byte[] body) {
    return new UnverifiedRequest(
        request.method(), request.target(), request.headers(), body, request.at());
  }

  /** Returns a copy whose body is one decoded JSON item. */
  public UnverifiedRequest withBody(byte[] other) {
    return new UnverifiedRequest(
        method,
        target,
        headers,
        other,
        receivedAt,
        certificate,
        new LazyDecodedBody(Headers.none(), other));
  }

  /** Returns a copy whose target is another spelling of this one's. */
  public UnverifiedRequest withTarget(String other) {
    return new UnverifiedRequest(method, other, headers, body, receivedAt, certificate, view);
  }

  public UnverifiedRequest withHeaders(Headers other) {
    return new UnverifiedRequest(method, target, other, body, receivedAt, certificate);
  }

  /** Omits headers and body. */
  @Override
  public String toString() {
    return method + " with a body of " + body.length + " bytes";
  }
}
