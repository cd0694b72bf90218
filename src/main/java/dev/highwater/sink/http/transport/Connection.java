package dev.highwater.sink.http.transport;

import java.io.IOException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.impl.nio.HttpConnectionEventHandler;
import org.apache.hc.core5.http.message.BasicHttpRequest;
import org.apache.hc.core5.http.nio.DataStreamChannel;
import org.apache.hc.core5.http.nio.command.ShutdownCommand;
import org.apache.hc.core5.http.protocol.HttpProcessor;
import org.apache.hc.core5.http.protocol.HttpProcessorBuilder;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.reactor.Command;
import org.apache.hc.core5.reactor.IOEventHandler;
import org.apache.hc.core5.reactor.IOSession;
import org.apache.hc.core5.reactor.ProtocolIOSession;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

/**
 * An open socket. It passes I/O events to HttpCore's handler for the protocol.
 *
 * <p>The I/O thread calls the handler methods and those that an {@link Exchange} uses. Any thread
 * may call the others.
 */
abstract sealed class Connection implements IOEventHandler
    permits Http1Connection, Http2Connection {
  private static final Set<String> METHODS_WITH_BODY = Set.of("POST", "PUT", "PATCH");

  /** Bounds how long a DNS or certificate change goes unnoticed. */
  private static final Duration MAX_AGE = Duration.ofMinutes(5);

  /** Enough to empty the socket's buffer of small responses. */
  private static final int READS_AFTER_FAILURE = 8;

  /** Each protocol sets its few headers itself. */
  static final HttpProcessor NO_INTERCEPTORS = HttpProcessorBuilder.create().build();

  final ProtocolIOSession session;
  final CompletableFuture<@Nullable Void> closed;
  private final long createdNanos = System.nanoTime();
  private volatile @Nullable Exception failure;
  private volatile boolean closing;

  Connection(ProtocolIOSession session, CompletableFuture<@Nullable Void> closed) {
    this.session = session;
    this.closed = closed;
  }

  /** HttpCore's handler. */
  abstract HttpConnectionEventHandler protocol();

  /** Adds what the protocol requires to a copy of the caller's request. */
  abstract void prepare(BasicHttpRequest request);

  /** The exchange is about to send its headers. */
  abstract void onStart(Exchange exchange);

  /** The exchange has left the connection. May be called more than once, by any thread. */
  void onEnd(Exchange exchange) {}

  /** Writes part of a body. Returns whether that was the last part, and the request has ended. */
  abstract boolean write(ByteBuffer rest, DataStreamChannel channel) throws IOException;

  /** Whether to read on after the socket has failed. */
  abstract boolean mayHaveUnreadResponse();

  /** Takes over the socket's events. */
  final Connection start() throws IOException {
    session.upgrade(this);
    protocol().connected(session);
    return this;
  }

  /** Queues a request. The caller then waits with {@link Exchange#await}. */
  final Exchange submit(HttpRequest request, byte @Nullable [] body, ResponseLimit limit) {
    var copy =
        new BasicHttpRequest(
            request.getMethod(), request.getScheme(), request.getAuthority(), request.getPath());
    copy.setHeaders(request.getHeaders());
    // HTTP/2 needs no length, but without one a proxy sends chunks, which WSGI and PHP do not read.
    if (body != null || METHODS_WITH_BODY.contains(request.getMethod())) {
      copy.addHeader("Content-Length", body == null ? 0 : body.length);
    }
    prepare(copy);
    var exchange = new Exchange(this, copy, body, limit);
    try {
      session.enqueue(exchange.command(), Command.Priority.NORMAL);
    } catch (CancelledKeyException e) {
      // The socket closed just now.
      exchange.cancel();
    }
    return exchange;
  }

  /** Whether another request may begin. */
  boolean isOpen() {
    return !closing
        && session.isOpen()
        && protocol().isOpen()
        && System.nanoTime() - createdNanos < MAX_AGE.toNanos();
  }

  /** Lets no further request begin. */
  final void markClosing() {
    closing = true;
  }

  final boolean isClosing() {
    return closing;
  }

  /** What broke the connection, if anything did. */
  final @Nullable Exception failure() {
    return failure;
  }

  /** Closes once everything is written, without waiting for that. */
  final void close() {
    closing = true;
    try {
      session.enqueue(ShutdownCommand.GRACEFUL, Command.Priority.NORMAL);
    } catch (CancelledKeyException e) {
      // Closed already.
    }
  }

  /** Closes at once, failing all requests. */
  final void abort() {
    closing = true;
    session.close(CloseMode.IMMEDIATE);
  }

  @Override
  public void connected(IOSession current) {}

  @Override
  public void inputReady(IOSession current, @Nullable ByteBuffer decrypted) throws IOException {
    protocol().inputReady(current, decrypted);
  }

  @Override
  public void outputReady(IOSession current) throws IOException {
    protocol().outputReady(current);
  }

  @Override
  public void timeout(IOSession current, Timeout timeout) {}

  @Override
  public final void exception(IOSession current, Exception cause) {
    if (failure == null) {
      failure = cause;
      if (isSocketFailure(cause)) {
        readRemainingResponses(current);
      }
    }
    protocol().exception(current, cause);
    abort();
  }

  /** A server may respond and close without reading the request, which fails our next write. */
  private void readRemainingResponses(IOSession current) {
    try {
      for (int i = 0; i < READS_AFTER_FAILURE && mayHaveUnreadResponse(); i++) {
        // The outermost handler, which decrypts.
        current.getHandler().inputReady(current, null);
      }
    } catch (IOException | CancelledKeyException e) {
      // Nothing more can be read.
    }
  }

  /** A failed write on a channel throws a plain IOException. */
  static boolean isSocketFailure(@Nullable Exception e) {
    return e instanceof SocketException
        || e instanceof ClosedChannelException
        || (e != null && e.getClass() == IOException.class);
  }

  @Override
  public final void disconnected(IOSession current) {
    try {
      protocol().disconnected(current);
    } finally {
      closed.complete(null);
    }
  }
}
