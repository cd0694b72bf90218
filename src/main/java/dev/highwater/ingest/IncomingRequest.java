package dev.highwater.ingest;

import dev.highwater.hook.Headers;
import dev.highwater.hook.HookId;
import dev.highwater.source.Source;
import dev.highwater.source.signature.UnverifiedRequest;
import jakarta.servlet.http.HttpServletRequest;
import java.net.InetAddress;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A request whose headers passed the checks and whose body is unread.
 *
 * @param sourceIsCurrent false once the source has been deleted or re-created
 * @param isAtClosedUrl whether it came to a usual URL that catch URLs have replaced
 * @param client null if unknown or not needed
 */
record IncomingRequest(
    Source source,
    BooleanSupplier sourceIsCurrent,
    Supplier<HookId> id,
    long receivedAt,
    boolean isAtClosedUrl,
    HttpServletRequest request,
    Headers headers,
    @Nullable InetAddress client) {

  UnverifiedRequest with(byte[] body) {
    String query = request.getQueryString();
    String target = query == null ? request.getRequestURI() : request.getRequestURI() + "?" + query;
    return new UnverifiedRequest(
        request.getMethod(),
        target,
        headers,
        body,
        receivedAt,
        ClientCertificateReader.of(request));
  }

  /**
   * Whether the body may be a handshake. Such a body is short, and takes no intake capacity until
   * it turns out to be a hook, so that handshakes work on a node that has none left.
   */
  boolean mayBeHandshake() {
    long length = request.getContentLengthLong();
    return source.handshake().isSigned() && length >= 0 && length <= HandshakeBodyPermit.MAX_BYTES;
  }

  String address() {
    return client == null ? request.getRemoteAddr() : client.getHostAddress();
  }
}
