package dev.highwater.sink.nats;

import dev.highwater.net.TlsErrors;
import dev.highwater.sink.BrokerUrl;
import dev.highwater.sink.ConnectionErrors;
import dev.highwater.sink.egress.EgressDialer;
import io.nats.client.AuthenticationException;
import io.nats.client.Connection;
import io.nats.client.ErrorListener;
import java.io.IOException;
import java.net.Socket;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * Collects a NATS connection's errors and fails the requests they concern. It also carries the TLS
 * host name to {@link NatsSocketDataPort}, which finds it in the client's options.
 *
 * <p>Callbacks run on the client's threads.
 */
final class NatsErrorListener implements ErrorListener {
  private static final String FORBIDDEN = "permissions violation";
  private static final String SUBSCRIBE_FORBIDDEN = "permissions violation for subscription";

  private final EgressDialer dialer;
  private final BrokerUrl server;
  private final boolean expectsGreeting;
  private final Set<PendingRequest> waiting = ConcurrentHashMap.newKeySet();
  private volatile boolean isSubscribeDenied;

  /** The first known reason why connecting failed; the client says only that it cannot connect. */
  private final AtomicReference<@Nullable IOException> failure = new AtomicReference<>();

  private volatile boolean connected;
  private volatile boolean isAborted;

  /** A failure to connect, with a message that is safe to show. */
  static final class ExplainedException extends IOException {
    private ExplainedException(String message) {
      super(message);
    }
  }

  private record PendingRequest(String subject, CompletableFuture<?> reply) {}

  /** The server denied a permission. */
  static final class ForbiddenException extends IOException {
    private final String action;

    private ForbiddenException(String action) {
      super("forbidden");
      this.action = action;
    }

    String action() {
      return action;
    }
  }

  /** The server's plain greeting arrived after the handshake had begun. */
  static final class LateGreetingException extends IOException {
    private LateGreetingException(IOException cause) {
      super(cause);
    }
  }

  NatsErrorListener(EgressDialer dialer, BrokerUrl server, boolean expectsGreeting) {
    this.dialer = dialer;
    this.server = server;
    this.expectsGreeting = expectsGreeting;
  }

  /** Whether the server is known to greet before TLS, however late. */
  boolean expectsGreeting() {
    return expectsGreeting;
  }

  IOException tlsNotOffered() {
    var mismatch = new ExplainedException("the server does not offer TLS; use nats:// in url");
    failed(mismatch);
    return mismatch;
  }

  SSLSocket startTls(Socket plain, boolean beforeGreeting) throws IOException {
    try {
      return dialer.startTls(plain, server.host(), server.port());
    } catch (IOException e) {
      failed(beforeGreeting && TlsErrors.isPlainText(e) ? new LateGreetingException(e) : e);
      throw e;
    }
  }

  /** The client has returned from connecting, which it also does when {@link #abort} closed it. */
  void connected() throws IOException {
    connected = true;
    IOException cause = failure.get();
    if (isAborted && cause != null) {
      throw cause;
    }
  }

  void failed(IOException cause) {
    failure.compareAndSet(null, cause);
  }

  /** Returns the most specific known cause of a failed connect. */
  IOException reasonOf(IOException thrown) {
    return Objects.requireNonNullElse(failure.get(), thrown);
  }

  @Override
  public void exceptionOccurred(Connection connection, Exception e) {
    String message = String.valueOf(e.getMessage());
    if (message.contains("SSL required by server")) {
      failed(new ExplainedException("the server requires TLS; use tls:// in url"));
    } else if (!server.tls() && message.contains("Failed to read initial info")) {
      failed(
          new ExplainedException(
              "the server sent no greeting; if it has handshake_first, use tls:// in url"));
    } else if (ConnectionErrors.describeCause(e) != null) {
      failed(new IOException(e));
    }
  }

  /** A refused client waits out its connect timeout, which can be longer than the attempt's. */
  private void abort(Connection client, IOException cause) {
    failure.set(cause);
    isAborted = true;
    try {
      client.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Whether the user may not subscribe to reply subjects, so that no ack can arrive. */
  boolean isSubscribeDenied() {
    return isSubscribeDenied;
  }

  /** Fails the future as soon as the server denies publishing to the subject. */
  void watch(String subject, CompletableFuture<?> reply) {
    var entry = new PendingRequest(subject, reply);
    waiting.add(entry);
    var _ = reply.whenComplete((result, failure) -> waiting.remove(entry));
    if (isSubscribeDenied) {
      // The server reports this only once, possibly before this request.
      reply.completeExceptionally(subscribeDenied());
    }
  }

  /** A denied publish gets no reply, only this error, which names the subject. */
  @Override
  public void errorOccurred(Connection connection, String error) {
    String text = error.toLowerCase(Locale.ROOT);
    if (!connected
        && (text.contains("authorization violation")
            || text.contains("authentication expired")
            || text.contains("authentication revoked"))) {
      abort(connection, new AuthenticationException("credentials refused"));
    } else if (!connected && text.contains("connections exceeded")) {
      abort(
          connection,
          new ExplainedException("the connection limit of the server or account is reached"));
    } else if (text.contains(SUBSCRIBE_FORBIDDEN)) {
      // The reply inbox is the only subscription.
      isSubscribeDenied = true;
      waiting.forEach(each -> each.reply.completeExceptionally(subscribeDenied()));
    } else if (text.contains(FORBIDDEN)) {
      for (PendingRequest each : waiting) {
        if (error.contains('"' + each.subject + '"')) {
          each.reply.completeExceptionally(new ForbiddenException("publish to the subject"));
        }
      }
    }
  }

  private static ForbiddenException subscribeDenied() {
    return new ForbiddenException("subscribe to _INBOX.>, where acks arrive");
  }
}
