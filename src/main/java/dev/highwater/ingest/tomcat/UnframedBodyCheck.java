package dev.highwater.ingest.tomcat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.coyote.Request;
import org.apache.coyote.http11.Http11InputBuffer;

/**
 * Detects a body that is sent with neither a length nor chunks, as hand-written clients do. By RFC
 * 9112, 6.3 such a request is empty, so its hook would be acknowledged without its body.
 */
final class UnframedBodyCheck {
  private static final Set<String> METHODS = Set.of("POST", "PUT", "PATCH");
  private static final int MAX_PEEKED_BYTES = 16;

  /** What may follow an empty request and blank lines: the start of a pipelined request. */
  private static final Pattern NEXT_REQUEST =
      Pattern.compile("(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS|TRACE) (/|\\*|http)");

  private UnframedBodyCheck() {}

  /** Sees only what arrived with the headers, because a request that is empty must not wait. */
  @SuppressWarnings("JdkObsolete") // hitEnd is for streams, and the next request may be incomplete.
  static boolean hasUnframedBody(Request request) {
    if (request.getMimeHeaders().getValue("content-length") != null
        || request.getMimeHeaders().getValue("transfer-encoding") != null
        || request.getMethod() == null
        || !METHODS.contains(request.getMethod())
        || !(request.getInputBuffer() instanceof Http11InputBuffer input)) {
      return false;
    }
    ByteBuffer unread = input.getByteBuffer().duplicate();
    while (unread.hasRemaining() && Byte.toUnsignedInt(unread.get(unread.position())) <= ' ') {
      unread.get();
    }
    ByteBuffer start =
        unread.slice(unread.position(), Math.min(unread.remaining(), MAX_PEEKED_BYTES));
    Matcher next = NEXT_REQUEST.matcher(StandardCharsets.ISO_8859_1.decode(start));
    return !next.lookingAt() && !next.hitEnd();
  }
}
