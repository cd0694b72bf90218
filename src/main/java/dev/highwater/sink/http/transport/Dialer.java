package dev.highwater.sink.http.transport;

import dev.highwater.net.HostNames;
import dev.highwater.net.OutboundProxy;
import dev.highwater.sink.ConnectionErrors;
import dev.highwater.sink.SharedConnections;
import dev.highwater.sink.egress.EgressPolicy;
import dev.highwater.sink.egress.EgressResolver;
import dev.highwater.sink.egress.EgressRoute;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.hc.client5.http.ConnectTimeoutException;
import org.apache.hc.core5.net.URIAuthority;
import org.apache.hc.core5.reactor.DefaultConnectingIOReactor;
import org.apache.hc.core5.reactor.IOReactorShutdownException;

/**
 * Opens connections to one destination. Each time it applies the egress policy, and connects to
 * exactly the checked addresses, directly or through the proxy. Thread-safe.
 */
final class Dialer implements AutoCloseable {
  private final Destination to;
  private final boolean http2;
  private final EgressResolver resolver;
  private final OutboundProxy proxy;
  private final SharedConnections<IoThreads, DefaultConnectingIOReactor>.Membership reactor;
  private final Duration idleTimeout;

  /** The index of the path to try first. Any dialing thread may move it. */
  private volatile int firstPath;

  Dialer(
      Destination to,
      boolean http2,
      EgressResolver resolver,
      OutboundProxy proxy,
      SharedConnections<IoThreads, DefaultConnectingIOReactor>.Membership reactor,
      Duration idleTimeout) {
    this.to = to;
    this.http2 = http2;
    this.resolver = resolver;
    this.proxy = proxy;
    this.reactor = reactor;
    this.idleTimeout = idleTimeout;
  }

  /** One way to reach the destination. */
  sealed interface Path {
    /** The address to connect to. */
    InetSocketAddress address();

    record Direct(InetSocketAddress address) implements Path {}

    /** The proxy forwards each request. */
    record Forwarded(InetSocketAddress address, OutboundProxy proxy) implements Path {}

    /** The proxy connects to {@code target}. */
    record Tunnel(InetSocketAddress address, OutboundProxy proxy, URIAuthority target)
        implements Path {}
  }

  /** Tries one address after the other. The lookup has no timeout, but is interruptible. */
  Connection open() throws IOException, InterruptedException {
    List<? extends Path> paths = paths();
    IOException failure = null;
    for (int tried = 0, first = firstPath; tried < paths.size(); tried++) {
      int index = (first + tried) % paths.size();
      try {
        return open(paths.get(index));
      } catch (InterruptedException e) {
        // A silent address can use up every attempt's time, so the next one starts behind it.
        firstPath = index + 1;
        throw e;
      } catch (IOException e) {
        if (e instanceof ConnectTimeoutException) {
          firstPath = index + 1;
        }
        failure = ConnectionErrors.moreTelling(failure, e);
      }
    }
    throw failure == null ? new UnknownHostException("no address") : failure;
  }

  private List<? extends Path> paths() throws IOException {
    String host = HostNames.toAscii(to.host().getHostName());
    int port = to.host().getPort();
    return switch (resolver.route(host, port, to.egress(), proxy)) {
      case EgressRoute.Direct direct ->
          direct.addresses().stream()
              .map(address -> new Path.Direct(new InetSocketAddress(address, port)))
              .toList();
      case EgressRoute.ProxyByName _ ->
          to.isTls() || http2
              ? tunnels(List.of(host))
              : proxyAddresses().stream().map(via -> new Path.Forwarded(via, proxy)).toList();
      case EgressRoute.ProxyByAddress checked ->
          tunnels(checked.addresses().stream().map(InetAddress::getHostAddress).toList());
    };
  }

  private List<Path> tunnels(List<String> hosts) throws IOException {
    List<Path> paths = new ArrayList<>();
    for (InetSocketAddress via : proxyAddresses()) {
      for (String host : hosts) {
        paths.add(new Path.Tunnel(via, proxy, new URIAuthority(host, to.host().getPort())));
      }
    }
    return paths;
  }

  private List<InetSocketAddress> proxyAddresses() throws IOException {
    try {
      return Stream.of(resolver.resolve(proxy.host(), EgressPolicy.ANY))
          .map(address -> new InetSocketAddress(address, proxy.port()))
          .toList();
    } catch (UnknownHostException e) {
      throw ProxyException.unreachable(e);
    }
  }

  private Connection open(Path path) throws IOException, InterruptedException {
    var loan = borrowReactor();
    var handshake = new Handshake(to, http2, path, idleTimeout);
    // The socket keeps the I/O thread running.
    handshake.whenClosed(loan::close);
    try {
      return handshake.run(loan.connection());
    } catch (IOReactorShutdownException e) {
      // An Error ended an I/O thread. The next connection starts another reactor.
      loan.discard();
      throw new IOException("the I/O thread has ended", e);
    }
  }

  private SharedConnections<IoThreads, DefaultConnectingIOReactor>.Loan borrowReactor()
      throws IOException, InterruptedException {
    try {
      // Starting a reactor waits for nothing, so the caller's interrupt is limit enough.
      return reactor.borrow(Duration.ofDays(1));
    } catch (TimeoutException | ExecutionException e) {
      throw new IOException("the I/O thread did not start", e);
    }
  }

  /** Open connections stay open. */
  @Override
  public void close() {
    reactor.close();
  }
}
