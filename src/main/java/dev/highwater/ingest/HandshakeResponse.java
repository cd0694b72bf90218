package dev.highwater.ingest;

import dev.highwater.hook.IngestErrorCode;
import dev.highwater.source.handshake.HandshakeOutcome;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The response to a provider's URL validation handshake. */
record HandshakeResponse(HandshakeOutcome.Response result) implements IngestResponse {
  /** For a HEAD request, with which some providers check that a URL exists. */
  static final IngestResponse PROBE =
      new HandshakeResponse(
          new HandshakeOutcome.Response(200, Map.of(), "text/plain", new byte[0]));

  /** The response for an outcome; null if the request is not a handshake. */
  static @Nullable IngestResponse to(HandshakeOutcome outcome) {
    return switch (outcome) {
      case HandshakeOutcome.NotHandshake() -> null;
      case HandshakeOutcome.Response answered -> new HandshakeResponse(answered);
      case HandshakeOutcome.Offered offered -> new HandshakeResponse(offered.response());
      case HandshakeOutcome.Refused() -> ProblemResponse.of(IngestErrorCode.HANDSHAKE_REFUSED);
      case HandshakeOutcome.Unavailable(var after) -> ProblemResponse.providerUnavailable(after);
      case HandshakeOutcome.Malformed() -> ProblemResponse.of(IngestErrorCode.INVALID_HANDSHAKE);
    };
  }

  @Override
  public String outcome() {
    return "handshake";
  }

  @Override
  public void writeTo(HttpServletResponse response) throws IOException {
    result.headers().forEach(response::setHeader);
    // Some providers require it even with an empty body.
    response.setContentType(result.contentType());
    IngestResponse.send(response, result.status(), result.contentType(), result.body());
  }
}
