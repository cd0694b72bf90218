package dev.highwater.source.handshake;

import java.time.Duration;
import java.util.Map;

/** The result of checking a request for a handshake. */
public sealed interface HandshakeOutcome {

  /** An ordinary request. */
  record NotHandshake() implements HandshakeOutcome {}

  /**
   * The response to a challenge.
   *
   * @param status 200 or 204
   * @param headers in addition to the usual ones
   * @param contentType set even for an empty body
   * @param body never modified
   */
  record Response(int status, Map<String, String> headers, String contentType, byte[] body)
      implements HandshakeOutcome {
    /** Omits the body. */
    @Override
    public String toString() {
      return status + " with a body of " + body.length + " bytes";
    }
  }

  /** A secret to keep, and the response for when it is durable. */
  record Offered(String secret, Response response) implements HandshakeOutcome {
    /** Omits the secret. */
    @Override
    public String toString() {
      return "an offered secret";
    }
  }

  /** The handshake failed transiently. */
  record Unavailable(Duration retryAfter) implements HandshakeOutcome {}

  /** The caller is not authorized, or the handshake is turned off. */
  record Refused() implements HandshakeOutcome {}

  /** The challenge is missing, repeated, too long or in the wrong format. */
  record Malformed() implements HandshakeOutcome {}
}
