package dev.highwater.sink.http.transport;

import dev.highwater.config.HeapShares;
import dev.highwater.config.HeapShares.Use;
import dev.highwater.net.OpenFileLimit;
import dev.highwater.net.OutboundProxy;
import dev.highwater.sink.SharedConnections;
import dev.highwater.sink.egress.EgressResolver;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.apache.hc.core5.reactor.DefaultConnectingIOReactor;

/** Creates transports, which share I/O threads. Thread-safe. */
public final class HttpTransportFactory {
  /** The buffers of a connection with TLS. */
  private static final long BYTES_PER_CONNECTION = 75 * 1024;

  private final Semaphore idlePermits;
  private final EgressResolver.Lookup lookup;
  private final OutboundProxy proxy;
  private final Duration idleTimeout;
  private final SharedConnections<IoThreads, DefaultConnectingIOReactor> reactors;
  private final SharedConnections<Dialer, Connection> multiplexed;

  /** Takes the time after which an unused connection closes, and then an unused I/O thread. */
  public HttpTransportFactory(
      EgressResolver.Lookup lookup, OutboundProxy proxy, Duration idleTimeout) {
    this(
        lookup,
        proxy,
        idleTimeout,
        Math.min(
            OpenFileLimit.PROCESS.idleSinkConnections(),
            Math.clamp(
                HeapShares.PROCESS.of(Use.IDLE_HTTP_CONNECTIONS) / BYTES_PER_CONNECTION,
                1,
                Integer.MAX_VALUE)));
  }

  /** Also takes how many unused HTTP/1.1 connections all transports together may keep. */
  public HttpTransportFactory(
      EgressResolver.Lookup lookup, OutboundProxy proxy, Duration idleTimeout, int maxIdle) {
    this.idlePermits = new Semaphore(maxIdle);
    this.lookup = lookup;
    this.proxy = proxy;
    this.idleTimeout = idleTimeout;
    this.reactors = new SharedConnections<>("http-io", idleTimeout, IoThreads.CONNECTOR);
    this.multiplexed = new SharedConnections<>("h2", idleTimeout, Http2Transport.CONNECTOR);
  }

  /** Opens nothing before the first request. */
  public HttpTransport create(Destination to) {
    var resolver = new EgressResolver(lookup, to.label());
    var http1 =
        new Http1Transport(
            to,
            new Dialer(to, false, resolver, proxy, reactors.join(IoThreads.SHARED), idleTimeout),
            idlePermits);
    if (!to.http2()) {
      return http1;
    }
    var ownThread = reactors.join(new IoThreads("highwater-h2-" + to.label(), 1));
    var dialer = new Dialer(to, true, resolver, proxy, ownThread, idleTimeout);
    return new Http2Transport(to, dialer, multiplexed.join(dialer), http1);
  }
}
