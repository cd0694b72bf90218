package dev.highwater.sink.nats;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.highwater.net.BouncyCastle;
import dev.highwater.sink.BrokerUrl;
import dev.highwater.sink.ConnectedBroker;
import dev.highwater.sink.egress.EgressDialer;
import io.nats.client.Connection;
import io.nats.client.Message;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.impl.Headers;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a NATS server. The client's virtual threads do the I/O and end with it. It never
 * reconnects.
 */
final class NatsConnection {
  /** Covers TCP, TLS, the greeting and the login. Leaves a default attempt time for two servers. */
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(12);

  /** The client disconnects after two missed pings. */
  private static final Duration PING_INTERVAL = Duration.ofSeconds(10);

  private static final int MAX_PINGS_OUT = 2;

  /** Longer than any attempt. The client's default would cancel a request after five seconds. */
  private static final Duration REQUEST_TIMEOUT = Duration.ofHours(1);

  /** For the client's connect, read, write and callback tasks. */
  private static final int MAX_THREADS = 64;

  private final Connection connection;
  private final ConnectedBroker broker;
  private final NatsErrorListener peer;
  private final ThreadPoolExecutor executor;
  private final NatsSendBuffers.Buffer sendBuffer;

  private NatsConnection(
      Connection connection,
      NatsErrorListener peer,
      ThreadPoolExecutor executor,
      NatsSendBuffers.Buffer sendBuffer,
      ConnectedBroker broker) {
    this.broker = broker;
    this.sendBuffer = sendBuffer;
    this.connection = connection;
    this.peer = peer;
    this.executor = executor;
  }

  /** Connects to the first server address that accepts. */
  static NatsConnection open(
      NatsConnectionKey endpoint, EgressDialer dialer, NatsSendBuffers buffers) throws Exception {
    return endpoint
        .servers()
        .connect(server -> open(endpoint, server, dialer, buffers), NatsConnection::namesNoCause);
  }

  /** The client itself says only that it cannot connect. */
  private static boolean namesNoCause(Exception failure) {
    return failure.getClass() == IOException.class && failure.getCause() == null;
  }

  private static NatsConnection open(
      NatsConnectionKey endpoint, BrokerUrl server, EgressDialer dialer, NatsSendBuffers buffers)
      throws Exception {
    return dialer.open(
        server.host(),
        server.port(),
        endpoint.egress(),
        address -> open(endpoint, server, address, dialer, buffers),
        NatsConnection::namesNoCause);
  }

  private static NatsConnection open(
      NatsConnectionKey endpoint,
      BrokerUrl server,
      InetAddress address,
      EgressDialer dialer,
      NatsSendBuffers buffers)
      throws IOException, InterruptedException {
    var broker = new ConnectedBroker(endpoint.servers(), server, dialer, address);
    try {
      return open(
          endpoint, server, address, new NatsErrorListener(dialer, server, false), buffers, broker);
    } catch (NatsErrorListener.LateGreetingException e) {
      return open(
          endpoint, server, address, new NatsErrorListener(dialer, server, true), buffers, broker);
    }
  }

  private static NatsConnection open(
      NatsConnectionKey endpoint,
      BrokerUrl server,
      InetAddress address,
      NatsErrorListener peer,
      NatsSendBuffers buffers,
      ConnectedBroker broker)
      throws IOException, InterruptedException {
    ThreadFactory threads = Thread.ofVirtual().name("highwater-nats").factory();
    var executor =
        new ThreadPoolExecutor(
            0, MAX_THREADS, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), threads);
    try {
      Options options = options(endpoint, server, address, peer, executor);
      Connection connection = Nats.connect(options);
      peer.connected();
      return new NatsConnection(connection, peer, executor, buffers.open(), broker);
    } catch (IOException e) {
      executor.shutdownNow();
      // The cause reaches the peer in a callback, which may still be running.
      executor.awaitTermination(1, TimeUnit.SECONDS);
      throw peer.reasonOf(e);
    } catch (InterruptedException | RuntimeException | Error e) {
      executor.shutdownNow();
      throw e;
    }
  }

  private static Options options(
      NatsConnectionKey endpoint,
      BrokerUrl server,
      InetAddress address,
      NatsErrorListener peer,
      ThreadPoolExecutor executor) {
    Options.Builder options =
        new Options.Builder()
            // Pass the checked address, so the client does not resolve the name again.
            .server((server.tls() ? "tls://" : "nats://") + literal(address) + ":" + server.port())
            .ignoreDiscoveredServers()
            .noReconnect()
            .connectionName("highwater")
            .connectionTimeout(CONNECT_TIMEOUT)
            .bufferSize(NatsSendBuffers.INITIAL_BYTES)
            .pingInterval(PING_INTERVAL)
            .maxPingsOut(MAX_PINGS_OUT)
            .dataPortType(NatsSocketDataPort.class.getName())
            .errorListener(peer)
            // Publishers must not wait for the writer thread.
            .dontForceFlushOnRequest()
            .reportNoResponders()
            // The client's default executors end only when garbage collected.
            .executor(executor)
            .connectExecutor(executor)
            .callbackExecutor(executor)
            .readerExecutor(executor)
            .writerExecutor(executor);
    if (server.tls()) {
      // NatsSocketDataPort finds out which comes first.
      options.tlsFirst();
    }
    if (endpoint.username() != null && endpoint.password() != null) {
      options.userInfo(endpoint.username().toCharArray(), endpoint.password().toCharArray());
    }
    if (endpoint.token() != null) {
      options.token(endpoint.token().toCharArray());
    }
    if (endpoint.credentials() != null) {
      // The client signs the login with Bouncy Castle.
      BouncyCastle.useJavaOnly();
      options.authHandler(Nats.staticCredentials(endpoint.credentials().getBytes(UTF_8)));
    }
    return options.build();
  }

  private static String literal(InetAddress address) {
    String text = address.getHostAddress();
    return address instanceof Inet6Address ? "[" + text + "]" : text;
  }

  boolean isOpen() {
    return connection.getStatus() == Connection.Status.CONNECTED && !peer.isSubscribeDenied();
  }

  /** The server's limit in bytes for headers and body together. */
  long maxMessageBytes() {
    // A server that announces no limit is treated as unlimited.
    long max = connection.getMaxPayload();
    return max > 0 ? max : Long.MAX_VALUE;
  }

  /** Whether the connection may stay open with a buffer for a message of this size. */
  boolean tryKeepBuffer(long messageBytes) {
    return sendBuffer.tryKeep(messageBytes);
  }

  /**
   * Publishes without blocking.
   *
   * @return the reply; fails with the client's {@link IllegalStateException} if there are no
   *     responders, and is cancelled when the connection ends
   */
  CompletableFuture<Message> request(String subject, Headers headers, byte[] body) {
    var reply = new CompletableFuture<Message>();
    // Register first: a permission error can arrive before the request call returns.
    peer.watch(subject, reply);
    try {
      CompletableFuture<Message> pending =
          connection.requestWithTimeout(subject, headers, body, REQUEST_TIMEOUT);
      var _ = pending.whenComplete((message, failure) -> complete(reply, message, failure));
      // Lets the client forget an abandoned request.
      var _ = reply.whenComplete((_, _) -> pending.cancel(true));
    } catch (IllegalStateException e) {
      // The connection has just closed.
      reply.cancel(false);
    }
    return reply;
  }

  private static void complete(
      CompletableFuture<Message> reply, @Nullable Message message, @Nullable Throwable failure) {
    if (failure != null) {
      reply.completeExceptionally(failure);
    } else if (message != null) {
      reply.complete(message);
    }
  }

  void close() throws InterruptedException {
    try {
      connection.close();
    } finally {
      sendBuffer.release();
      executor.shutdownNow();
    }
  }

  ConnectedBroker broker() {
    return broker;
  }
}
