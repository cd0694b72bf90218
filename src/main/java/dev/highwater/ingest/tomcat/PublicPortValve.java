package dev.highwater.ingest.tomcat;

import dev.highwater.hook.IngestErrorCode;
import dev.highwater.ingest.IngestObserver;
import dev.highwater.ingest.ProblemResponse;
import dev.highwater.ingest.ServerRefusals;
import dev.highwater.net.Http2HostHeader;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.net.InetAddress;
import java.util.function.Supplier;
import org.apache.catalina.Context;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.apache.coyote.ActionCode;

/**
 * Wraps every request on the public port: applies the per-client limit, decides on keep-alive,
 * rejects ambiguous framing, and afterwards discards an unread body.
 */
final class PublicPortValve extends ValveBase {
  private final KeepAliveShutdownFlag shutdownFlag;
  private final Supplier<PublicNioEndpoint> endpoint;
  private final IngestObserver observer;
  private final ServerRefusals refusals;

  PublicPortValve(
      KeepAliveShutdownFlag shutdownFlag,
      Supplier<PublicNioEndpoint> endpoint,
      IngestObserver observer,
      ServerRefusals refusals) {
    super(true);
    this.shutdownFlag = shutdownFlag;
    this.endpoint = endpoint;
    this.observer = observer;
    this.refusals = refusals;
  }

  @Override
  public void invoke(Request request, Response response) throws IOException, ServletException {
    Http2ShutdownGate gate = endpoint.get().http2Gate();
    if (!isHttp2(request)) {
      serveWithinClientLimit(request, response);
    } else if (StreamPacingExecutor.isSurplusStream()) {
      refuseUnread(request, response, IngestErrorCode.OVERLOAD);
    } else if (gate.enter()) {
      try {
        serveWithinClientLimit(request, response);
        response.finishResponse();
      } finally {
        gate.leave();
      }
    } else {
      refuseUnread(request, response, IngestErrorCode.DRAINING);
    }
  }

  private void serveWithinClientLimit(Request request, Response response)
      throws IOException, ServletException {
    ClientConnectionLimiter limits = endpoint.get().limits();
    if (shutdownFlag.isSet() || limits.hasWaitingConnections(request)) {
      closeAfterResponse(request, response);
    }
    InetAddress client = limits.proxiedClient(request);
    if (client == null) {
      serve(request, response);
    } else if (limits.tryAcquire(client)) {
      try {
        serve(request, response);
      } finally {
        limits.release(client);
      }
    } else {
      refuseUnread(request, response, IngestErrorCode.OVERLOAD);
    }
  }

  /** Does not wait for the body, which would hold the connection that this is meant to free. */
  private void refuseUnread(Request request, Response response, IngestErrorCode code)
      throws IOException {
    closeAfterResponse(request, response);
    if (isHttp2(request)) {
      Http2Streams.tolerateUnreadBody(request.getCoyoteRequest());
    }
    if (StreamPacingExecutor.isSurplusStream()) {
      // A body could wait for a window update, which only this thread can read.
      ProblemResponse.of(code).writeHeadTo(response);
    } else {
      ProblemResponse.of(code).writeTo(response);
    }
    request.getCoyoteRequest().action(ActionCode.DISABLE_SWALLOW_INPUT, null);
    if (!refusals.recordHook(request, ProblemResponse.of(code))) {
      observer.responded(null, code.code(), 0, 0);
    }
  }

  private static boolean isHttp2(Request request) {
    String streamId = request.getProtocolRequestId();
    return streamId != null && !streamId.isEmpty();
  }

  private void serve(Request request, Response response) throws IOException, ServletException {
    RawRequestHeaders.remember(request);
    org.apache.coyote.Request raw = request.getCoyoteRequest();
    Http2HostHeader.addTo(raw);
    LenientQueryParser.escapeNonAscii(raw.queryString());
    if (RequestSmugglingCheck.isAmbiguous(raw)) {
      refuseFraming(request, response, IngestErrorCode.BAD_REQUEST);
    } else if (!response.isError() && UnframedBodyCheck.hasUnframedBody(raw)) {
      refuseFraming(request, response, IngestErrorCode.LENGTH_REQUIRED);
    } else {
      trimSlashesBeforeContextPath(request);
      ProbeRequests.adapt(request);
      getNext().invoke(request, response);
    }
    if (!request.isAsync()) {
      UnreadBodies.discard(request, response);
      VirtualThreadTimeSlice.of(raw).chargeRequest();
    }
  }

  private void refuseFraming(Request request, Response response, IngestErrorCode code)
      throws IOException {
    closeAfterResponse(request, response);
    ProblemResponse problem = ProblemResponse.of(code);
    refusals.recordHook(request, problem);
    problem.writeTo(response);
  }

  /** Tomcat maps {@code //hooks/…} to {@code /hooks}, but Spring then throws on the mismatch. */
  private static void trimSlashesBeforeContextPath(Request request) {
    Context context = request.getContext();
    if (context != null
        && !context.getPath().isEmpty()
        && request.getRequestURI().startsWith("//")) {
      request
          .getCoyoteRequest()
          .requestURI()
          .setString(request.getRequestURI().replaceFirst("/+", "/"));
    }
  }

  /** HTTP/2 forbids the header: a client would discard the response, even for a stored hook. */
  private static void closeAfterResponse(Request request, Response response) {
    if (!isHttp2(request)) {
      response.setHeader("Connection", "close");
    }
  }
}
