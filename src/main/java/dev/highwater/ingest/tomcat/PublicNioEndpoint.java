package dev.highwater.ingest.tomcat;

import static java.util.Objects.requireNonNull;

import dev.highwater.ingest.ServerRefusals;
import java.io.IOException;
import java.nio.channels.NetworkChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.coyote.Processor;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.NioEndpoint;
import org.apache.tomcat.util.net.SSLHostConfig;
import org.apache.tomcat.util.net.SSLHostConfig.CertificateVerification;
import org.apache.tomcat.util.net.SocketBufferHandler;
import org.apache.tomcat.util.net.SocketProcessorBase;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.jspecify.annotations.Nullable;

/**
 * Tomcat's endpoint, fed from a {@link PerClientConnectionQueue} instead of directly from the
 * listening socket. This applies the per-client limit, and lets the socket close while Tomcat keeps
 * serving.
 *
 * <p>Tomcat's acceptor thread calls {@link #serverSocketAccept}; any thread may call the rest.
 */
final class PublicNioEndpoint extends NioEndpoint {
  /** A connection that had a response more recently is likely to be in use again. */
  private static final long MIN_IDLE_NANOS = Duration.ofSeconds(1).toNanos();

  private static final Duration IDLE_SCAN_INTERVAL = Duration.ofMillis(100);

  /** One scan of a full port closes at most this fraction of its connections, and one more. */
  private static final int EVICTION_DIVISOR = 32;

  /** Open connections that have had a response, with the time of the last one. */
  private final Map<SocketChannel, Long> keptAlive = new ConcurrentHashMap<>();

  /** Acceptor thread only. */
  private long lastIdleScan = System.nanoTime();

  /** The acceptor thread, while it waits for a free connection. */
  private volatile @Nullable Thread waitingAcceptor;

  private final Http2ShutdownGate http2Gate = new Http2ShutdownGate();
  private volatile @Nullable Executor paced;
  private volatile boolean hasStreams;
  private volatile long headerTimeoutNanos;
  private volatile @Nullable ClientConnectionLimiter limits;
  private volatile @Nullable ListeningSocket listener;
  private volatile @Nullable InheritedSocket inherited;
  private volatile @Nullable ServerRefusals refusals;

  PublicNioEndpoint() {
    // Tomcat has no callback for a closed connection, but removes each one from this map.
    connections =
        new ConcurrentHashMap<>() {
          @Override
          public @Nullable SocketWrapperBase<NioChannel> remove(Object socket) {
            forget((SocketChannel) socket);
            return super.remove(socket);
          }
        };
  }

  /** Must be called before the endpoint starts. */
  void configure(
      Duration headerTimeout, ClientConnectionLimiter limits, @Nullable InheritedSocket inherited) {
    this.inherited = inherited;
    this.headerTimeoutNanos = headerTimeout.toNanos();
    this.limits = limits;
  }

  /** Call once the port has its TLS settings, and before it starts. */
  void reportRefusedCertificates(ServerRefusals to) {
    if (Stream.of(findSslHostConfigs())
        .anyMatch(host -> host.getCertificateVerification() != CertificateVerification.NONE)) {
      refusals = to;
      setSslImplementationName(ReportingTrustManager.Implementation.class.getName());
    }
  }

  /**
   * Spring calls this when a bundle is reloaded. With several host names, each has its own trust.
   */
  @Override
  public void addSslHostConfig(SSLHostConfig host, boolean replace) {
    super.addSslHostConfig(host, replace);
    if (isRunning()
        && findSslHostConfigs().length == 1
        && getSslImplementation() instanceof ReportingTrustManager.Implementation tls) {
      tls.trustOf(host).ifPresent(trust -> DistrustedConnections.close(getConnections(), trust));
    }
  }

  /** For a port with HTTP/2. Call once it has its executor, if Spring gives it one. */
  void paceStreams() {
    hasStreams = true;
    Executor threads = super.getExecutor();
    paced =
        threads == null
            ? null
            : new StreamPacingExecutor(threads, SocketProcessorBase.class::isInstance);
  }

  /** Without virtual threads, Tomcat makes its own pool at the start. */
  @Override
  public void createExecutor() {
    super.createExecutor();
    if (hasStreams) {
      paceStreams();
    }
  }

  @Override
  public Executor getExecutor() {
    Executor wrapper = paced;
    return wrapper == null ? super.getExecutor() : wrapper;
  }

  long headerTimeoutNanos() {
    return headerTimeoutNanos;
  }

  Http2ShutdownGate http2Gate() {
    return http2Gate;
  }

  ClientConnectionLimiter limits() {
    return requireNonNull(limits);
  }

  @Override
  protected NioChannel createChannel(SocketBufferHandler buffers) {
    return isSSLEnabled()
        ? new DeadlineTlsChannel(buffers, this, this::headerTimeoutNanos, refusals)
        : super.createChannel(buffers);
  }

  @Override
  protected void initServerSocket() throws Exception {
    // Tomcat's own useInheritedChannel would close the channel at the stop.
    if (!isSocketInherited()) {
      super.initServerSocket();
    }
    listener =
        new ListeningSocket((ServerSocketChannel) getServerSocket(), isSocketInherited(), limits());
  }

  @Override
  protected NetworkChannel getServerSocket() {
    InheritedSocket socket = inherited;
    return socket == null ? super.getServerSocket() : socket.channel();
  }

  boolean isSocketInherited() {
    return inherited != null;
  }

  /** Idle connections last for an hour, so on a full port they must make way for new ones. */
  @Override
  protected void countUpOrAwaitConnection() throws InterruptedException {
    waitingAcceptor = Thread.currentThread();
    while (isFull() && !isPaused() && !Thread.currentThread().isInterrupted()) {
      if (System.nanoTime() - lastIdleScan >= IDLE_SCAN_INTERVAL.toNanos()) {
        lastIdleScan = System.nanoTime();
        closeLongestIdle(1 + getMaxConnections() / EVICTION_DIVISOR);
      } else {
        LockSupport.parkNanos(IDLE_SCAN_INTERVAL.toNanos());
      }
    }
    waitingAcceptor = null;
    super.countUpOrAwaitConnection();
  }

  @Override
  protected long countDownConnection() {
    long count = super.countDownConnection();
    LockSupport.unpark(waitingAcceptor);
    return count;
  }

  private boolean isFull() {
    return getMaxConnections() > 0 && getConnectionCount() >= getMaxConnections();
  }

  private void closeLongestIdle(int count) {
    int left = count;
    for (var entry : keptAlive.entrySet().stream().sorted(Map.Entry.comparingByValue()).toList()) {
      if (closeIfIdle(entry.getKey()) && --left == 0) {
        return;
      }
    }
  }

  @Override
  protected SocketChannel serverSocketAccept() throws IOException {
    ListeningSocket current = requireNonNull(listener);
    PerClientConnectionQueue<SocketChannel> queue = limits().connections();
    while (!isPaused()) {
      if (queue.hasWaiting() && System.nanoTime() - lastIdleScan >= IDLE_SCAN_INTERVAL.toNanos()) {
        lastIdleScan = System.nanoTime();
        closeIdleConnections(queue::blocksAnother);
      }
      SocketChannel next = queue.poll();
      if (next != null) {
        return next;
      }
      if (!current.accept()) {
        current.await(queue.hasWaiting() ? IDLE_SCAN_INTERVAL.toMillis() : 0);
      }
    }
    // A paused acceptor discards its result, but would log an exception as an error.
    return SocketChannel.open();
  }

  @Override
  protected void unlockAccept() {
    ListeningSocket current = listener;
    if (current != null) {
      current.wakeUp();
    }
  }

  @Override
  protected void destroySocket(SocketChannel socket) {
    forget(socket);
    super.destroySocket(socket);
  }

  private void forget(SocketChannel socket) {
    keptAlive.remove(socket);
    if (limits().connections().remove(socket)) {
      unlockAccept();
    }
  }

  void markKeptAlive(SocketWrapperBase<?> connection) {
    SocketChannel socket = ((NioChannel) connection.getSocket()).getIOChannel();
    // The poller may have closed it meanwhile.
    if (socket != null
        && keptAlive.put(socket, System.nanoTime()) == null
        && connection.isClosed()) {
      keptAlive.remove(socket);
    }
  }

  /** Takes no new connections; see {@link ListeningSocket#close} for those in the accept queue. */
  void closeListener() throws IOException {
    if (!isSocketInherited()) {
      http2Gate.close();
    }
    // Linux queues one more than the backlog, and more arrive meanwhile.
    requireNonNull(listener).close(2 * getAcceptCount());
  }

  /** Refuses new HTTP/2 requests. Sends GOAWAY, once per connection, if none is in progress. */
  void endIdleHttp2Connections() {
    http2Gate.close();
    if (http2Gate.isIdle()) {
      getHandler().pause();
      // Neither Tomcat nor every client closes after GOAWAY, and new senders are waiting by now.
      if (isSocketInherited() && http2Gate.hasBeenIdleFor(MIN_IDLE_NANOS)) {
        connections.values().forEach(PublicNioEndpoint::closeIfHttp2);
      }
    }
  }

  private static void closeIfHttp2(SocketWrapperBase<?> connection) {
    if (connection.getLock().tryLock()) {
      try {
        if (isHttp2(connection)) {
          connection.close();
        }
      } finally {
        connection.getLock().unlock();
      }
    }
  }

  /** False while a worker is reading from the connection. */
  private static boolean isHttp2(SocketWrapperBase<?> connection) {
    return connection.getCurrentProcessor() instanceof Processor p && p.isUpgrade();
  }

  int openConnections() {
    return limits().connections().size();
  }

  int openConnectionsExcept(Set<SocketChannel> ignored) {
    return limits().connections().sizeWithout(ignored);
  }

  /** The connections being served, except those that have switched to HTTP/2. */
  Set<SocketChannel> http1Connections() {
    return connections.entrySet().stream()
        .filter(e -> !isHttp2(e.getValue()))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** A worker holds an HTTP/1.1 connection's lock from a request's headers to its response. */
  boolean isBeingServed(SocketChannel socket) {
    SocketWrapperBase<NioChannel> connection = connections.get(socket);
    return connection != null && connection.getLock().isLocked();
  }

  /** Closes keep-alive connections on which no byte of a next request has arrived. */
  void closeIdleConnections(Predicate<SocketChannel> eligible) {
    for (SocketChannel socket : keptAlive.keySet()) {
      if (eligible.test(socket)) {
        closeIfIdle(socket);
      }
    }
  }

  private boolean closeIfIdle(SocketChannel socket) {
    SocketWrapperBase<NioChannel> connection = connections.get(socket);
    // A worker holds the lock while it reads or responds, and leaves its processor attached
    // when a request is incomplete.
    if (connection == null || !connection.getLock().tryLock()) {
      return false;
    }
    try {
      long now = System.nanoTime();
      boolean idle =
          now - keptAlive.getOrDefault(socket, now) >= MIN_IDLE_NANOS
              && connection.getCurrentProcessor() == null
              && !hasUnreadBytes(socket);
      if (idle) {
        connection.close();
      }
      return idle;
    } finally {
      connection.getLock().unlock();
    }
  }

  private static boolean hasUnreadBytes(SocketChannel socket) {
    try {
      return socket.socket().getInputStream().available() > 0;
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  protected void doCloseServerSocket() throws IOException {
    ListeningSocket current = listener;
    if (current != null) {
      current.close(0);
    }
    super.doCloseServerSocket();
  }

  @Override
  public void unbind() throws Exception {
    super.unbind();
    for (SocketChannel unserved : limits().connections().clear()) {
      unserved.close();
    }
  }
}
