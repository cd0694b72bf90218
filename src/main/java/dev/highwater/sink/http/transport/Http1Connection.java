package dev.highwater.sink.http.transport;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.highwater.net.OutboundProxy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CodingErrorAction;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.hc.client5.http.impl.DefaultConnectionKeepAliveStrategy;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.ProtocolException;
import org.apache.hc.core5.http.config.CharCodingConfig;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.impl.nio.ClientHttp1IOEventHandler;
import org.apache.hc.core5.http.impl.nio.ClientHttp1StreamDuplexerFactory;
import org.apache.hc.core5.http.impl.nio.DefaultHttpResponseParserFactory;
import org.apache.hc.core5.http.impl.nio.HttpConnectionEventHandler;
import org.apache.hc.core5.http.message.BasicHeader;
import org.apache.hc.core5.http.message.BasicHttpRequest;
import org.apache.hc.core5.http.nio.DataStreamChannel;
import org.apache.hc.core5.http.nio.NHttpMessageParser;
import org.apache.hc.core5.http.nio.SessionInputBuffer;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.reactor.IOSession;
import org.apache.hc.core5.reactor.ProtocolIOSession;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP/1.1 connection, lent to one request at a time. It closes itself when idle, and when the
 * server sends anything between requests, such as a {@code 408}.
 *
 * <p>The I/O thread owns the fields that are not volatile.
 */
final class Http1Connection extends Connection {
  /** A request up to this size takes one write. */
  private static final int MAX_BUFFERED_BYTES = 16 * 1024;

  /** The JDK copies all that it is offered, whatever the socket then takes. */
  private static final int MAX_WRITE_BYTES = 64 * 1024;

  /** Every connection starts with three buffers, which HttpCore would give 32 KiB each. */
  private static final int INITIAL_BUFFER_BYTES = 8 * 1024;

  private static final Http1Config LIMITS =
      Http1Config.custom()
          .setBufferSize(INITIAL_BUFFER_BYTES)
          .setMaxLineLength(16 * 1024)
          .setMaxHeaderCount(128)
          .setChunkSizeHint(MAX_BUFFERED_BYTES)
          .build();

  /** Without a charset, the header bytes 0x80 to 0x9F are written as '?'. */
  private static final CharCodingConfig BYTE_FOR_BYTE =
      CharCodingConfig.custom()
          .setCharset(ISO_8859_1)
          .setUnmappableInputAction(CodingErrorAction.REPLACE)
          .build();

  private static final Header KEEP_ALIVE = new BasicHeader("Connection", "keep-alive");

  private final HttpConnectionEventHandler protocol;
  private final @Nullable OutboundProxy forwarder;
  private final Duration idleTimeout;

  /** For how long after the last response the connection may be reused; zero if it may not. */
  private volatile Duration keepAlive;

  private volatile long releasedNanos = System.nanoTime();
  private volatile boolean borrowed;
  private volatile boolean idledOut;
  private boolean awaitingResponse;
  private int interimResponses;
  private boolean justRead;

  /** Takes the proxy that forwards the requests; null if they reach the server as they are. */
  Http1Connection(
      ProtocolIOSession session,
      CompletableFuture<@Nullable Void> closed,
      @Nullable OutboundProxy forwarder,
      Duration idleTimeout) {
    super(session, closed);
    this.forwarder = forwarder;
    this.idleTimeout = idleTimeout;
    this.keepAlive = idleTimeout;
    this.protocol =
        new ClientHttp1IOEventHandler(
            new ClientHttp1StreamDuplexerFactory(
                    NO_INTERCEPTORS,
                    LIMITS,
                    BYTE_FOR_BYTE,
                    this::noteKeepAlive,
                    ResponseParser::new,
                    null,
                    null)
                .create(session));
    session.setSocketTimeout(Timeout.of(idleTimeout));
  }

  /** Whether it closed itself for lack of use. */
  boolean hasIdledOut() {
    return idledOut;
  }

  void borrow() {
    borrowed = true;
  }

  /** Ends the loan after a complete exchange. Returns whether the connection may be reused. */
  boolean release() {
    releasedNanos = System.nanoTime();
    borrowed = false;
    return isOpen();
  }

  @Override
  boolean isOpen() {
    return System.nanoTime() - releasedNanos < keepAlive.toNanos() && super.isOpen();
  }

  @Override
  HttpConnectionEventHandler protocol() {
    return protocol;
  }

  @Override
  void prepare(BasicHttpRequest request) {
    request.addHeader("Host", request.getAuthority());
    request.addHeader(KEEP_ALIVE);
    if (forwarder != null) {
      request.setAbsoluteRequestUri(true);
      OutboundProxy.Login login = forwarder.login();
      if (login != null) {
        request.addHeader("Proxy-Authorization", login.authorization());
      }
    }
  }

  @Override
  void onStart(Exchange exchange) {
    awaitingResponse = true;
    interimResponses = 0;
  }

  @Override
  boolean write(ByteBuffer rest, DataStreamChannel channel) throws IOException {
    int end = rest.limit();
    channel.write(rest.limit(rest.position() + Math.min(rest.remaining(), MAX_WRITE_BYTES)));
    if (rest.limit(end).hasRemaining()) {
      return false;
    }
    channel.endStream();
    return true;
  }

  @Override
  boolean mayHaveUnreadResponse() {
    return awaitingResponse;
  }

  @Override
  public void inputReady(IOSession current, @Nullable ByteBuffer decrypted) throws IOException {
    justRead = true;
    protocol.inputReady(current, decrypted);
  }

  @Override
  public void outputReady(IOSession current) throws IOException {
    if (justRead) {
      // Let the selector poll first, so that no request is sent after a close that has arrived.
      justRead = false;
      return;
    }
    boolean wasAwaiting = awaitingResponse;
    protocol.outputReady(current);
    if (awaitingResponse && !wasAwaiting) {
      // HttpCore has only buffered the new request.
      protocol.outputReady(current);
    }
  }

  @Override
  public void timeout(IOSession current, Timeout timeout) {
    if (borrowed) {
      return;
    }
    if (isClosing()) {
      abort();
    } else {
      idledOut = true;
      close();
    }
  }

  /**
   * Always tells HttpCore to keep the connection, which it would otherwise close under a body that
   * the server still reads after an early 2xx.
   */
  private boolean noteKeepAlive(HttpRequest request, HttpResponse response, HttpContext context) {
    if (!DefaultConnectionReuseStrategy.INSTANCE.keepAlive(request, response, context)) {
      keepAlive = Duration.ZERO;
    } else if (forwarder != null
        && !response.containsHeader("Connection")
        && !response.containsHeader("Proxy-Connection")) {
      // tinyproxy closes after every response without saying so, which would fail the next request.
      keepAlive = Duration.ZERO;
    } else if (response.containsHeader("Keep-Alive")) {
      TimeValue announced =
          DefaultConnectionKeepAliveStrategy.INSTANCE.getKeepAliveDuration(response, context);
      // A second less, so that we close first.
      long millis = Math.clamp(announced.toMilliseconds() - 1000, 1, idleTimeout.toMillis());
      keepAlive = Duration.ofMillis(millis);
      session.setSocketTimeout(Timeout.ofMilliseconds(millis));
    }
    return true;
  }

  /** Refuses bytes that answer no request, and limits 1xx responses. */
  private final class ResponseParser implements NHttpMessageParser<HttpResponse> {
    private final NHttpMessageParser<HttpResponse> parser =
        new DefaultHttpResponseParserFactory(LIMITS).create();

    @Override
    public @Nullable HttpResponse parse(SessionInputBuffer buffer, boolean endOfStream)
        throws IOException, HttpException {
      if (!awaitingResponse && buffer.hasData()) {
        throw new ProtocolException("unsolicited data");
      }
      HttpResponse response = parser.parse(buffer, endOfStream);
      if (response != null) {
        ResponseFraming.repair(response);
        awaitingResponse = response.getCode() < HttpStatus.SC_SUCCESS;
        if (awaitingResponse && ++interimResponses > Exchange.MAX_INTERIM_RESPONSES) {
          throw new ProtocolException("too many interim responses");
        }
      }
      return response;
    }

    @Override
    public void reset() {
      parser.reset();
    }
  }
}
