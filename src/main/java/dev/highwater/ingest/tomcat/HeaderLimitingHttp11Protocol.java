package dev.highwater.ingest.tomcat;

import dev.highwater.config.HeapShares;
import dev.highwater.config.HeapShares.Use;
import java.io.IOException;
import org.apache.coyote.Adapter;
import org.apache.coyote.Processor;
import org.apache.coyote.Request;
import org.apache.tomcat.util.buf.MessageBytes;
import org.apache.tomcat.util.http.parser.HttpParser;
import org.apache.tomcat.util.net.AbstractEndpoint.Handler.SocketState;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.jspecify.annotations.Nullable;

/**
 * HTTP/1.1 with limits on the time and the memory that request headers may take. Tomcat limits only
 * the wait for each next byte, so a client that sends one now and then could hold its connection
 * for hours.
 *
 * <p>Public because Tomcat instantiates it by name.
 */
public final class HeaderLimitingHttp11Protocol extends LenientHostProtocol {
  private final PublicNioEndpoint endpoint;
  private final HeaderMemoryBudget headerBudget =
      new HeaderMemoryBudget(HeapShares.PROCESS.of(Use.EXTRA_HEADERS));

  /** Called by Tomcat. */
  public HeaderLimitingHttp11Protocol() {
    this(new PublicNioEndpoint());
  }

  private HeaderLimitingHttp11Protocol(PublicNioEndpoint endpoint) {
    super(endpoint);
    this.endpoint = endpoint;
    // With async I/O Tomcat may read HTTP/2 frames out of order, and then ends the connection.
    endpoint.setUseAsyncIO(false);
  }

  PublicNioEndpoint endpoint() {
    return endpoint;
  }

  /** Asked once for each new processor. */
  @Override
  public HttpParser getHttpParser() {
    return new LenientQueryParser(getRelaxedPathChars());
  }

  /** Asked each time before headers are parsed. */
  @Override
  public int getMaxHeaderCount() {
    return headerBudget.limit();
  }

  @Override
  protected Processor createProcessor() {
    return new BoundedProcessor();
  }

  /** Serves one connection at a time, on one thread at a time. */
  private final class BoundedProcessor extends LenientHostProcessor {
    private final VirtualThreadTimeSlice timeSlice = VirtualThreadTimeSlice.attachTo(request);
    private final Adapter callback = new ProcessorRecycleCallback(adapter, this::releaseHeaders);

    /** The most headers since the last recycling: Tomcat keeps their objects for reuse. */
    private int headersHeld;

    BoundedProcessor() {
      super(HeaderLimitingHttp11Protocol.this);
    }

    /**
     * Called when bytes arrive. A request that has already started is still in its headers, since a
     * body is read within one call. Until one starts, the TLS channel's deadline applies.
     */
    @Override
    public SocketState service(SocketWrapperBase<?> socket) throws IOException {
      timeSlice.reset();
      long start = request.getStartTimeNanos();
      boolean late =
          start == -1
              ? socket.getSocket() instanceof DeadlineTlsChannel tls && tls.isTimedOut()
              : System.nanoTime() - start > endpoint.headerTimeoutNanos();
      if (late) {
        return SocketState.CLOSED;
      }
      int served = request.getRequestProcessor().getRequestCount();
      SocketState state = super.service(socket);
      chargeHeaders();
      if (state == SocketState.OPEN && request.getRequestProcessor().getRequestCount() != served) {
        endpoint.markKeptAlive(socket);
      }
      return state;
    }

    /** Tomcat's last overridable step between parsing the headers and serving the request. */
    @Override
    protected void parseHost(@Nullable MessageBytes value) {
      chargeHeaders();
      super.parseHost(value);
    }

    private void chargeHeaders() {
      int held = Math.max(headersHeld, request.getMimeHeaders().size());
      headerBudget.update(headersHeld, held);
      headersHeld = held;
    }

    @Override
    public Adapter getAdapter() {
      return callback;
    }

    /** Called when the connection closes or goes idle. */
    private void releaseHeaders(Request recycled) {
      // After an upgrade, HTTP/2 streams use this adapter too.
      if (!recycled.equals(request)) {
        return;
      }
      request.getMimeHeaders().recycle();
      // Lowering the limit drops the surplus header objects.
      request.getMimeHeaders().setLimit(HeaderMemoryBudget.GUARANTEED);
      headerBudget.update(headersHeld, 0);
      headersHeld = 0;
    }
  }
}
