package dev.highwater.ingest.tomcat;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import org.apache.catalina.Valve;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.apache.coyote.ActionCode;
import org.apache.coyote.Request;

/** Notices that a client has gone while its request waits, which the servlet API cannot. */
public final class ClientDisconnects {
  private ClientDisconnects() {}

  /** Makes {@link #isGone} work on another port than the public one. */
  public static Valve valve() {
    return new ValveBase(/* asyncSupported= */ true) {
      @Override
      public void invoke(org.apache.catalina.connector.Request request, Response response)
          throws IOException, ServletException {
        RawRequestHeaders.remember(request);
        getNext().invoke(request, response);
      }
    };
  }

  /**
   * Whether the client has closed its connection, or reset its HTTP/2 stream. Does not block. Call
   * on the request's thread, once its body has been read.
   */
  public static boolean isGone(HttpServletRequest request) {
    Request raw = (Request) request.getAttribute(RawRequestHeaders.ATTRIBUTE);
    if (Http2Streams.isStream(raw)) {
      return Http2Streams.isReset(raw);
    }
    raw.action(ActionCode.AVAILABLE, true);
    // Tomcat reports the end of the stream as one byte. A pipelined request has more.
    return raw.getAvailable() == 1;
  }
}
