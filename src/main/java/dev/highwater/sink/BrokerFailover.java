package dev.highwater.sink;

import dev.highwater.sink.egress.EgressDialer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Decides when a connection leaves its server. A server that is cut off from its cluster still lets
 * clients log in, and then answers as if the queue were full or missing. That may also be true, so
 * a connection stays while it gets other messages through.
 *
 * <p>Thread-safe. The attempts on one connection share one.
 */
public final class BrokerFailover {
  private final Runnable passOver;
  private final AtomicBoolean hasDelivered = new AtomicBoolean();
  private final AtomicBoolean hasLeft = new AtomicBoolean();

  public BrokerFailover(
      HostRotation<BrokerUrl> servers, BrokerUrl server, EgressDialer dialer, InetAddress address) {
    this.passOver =
        () -> {
          servers.passOver(server);
          dialer.passOver(new InetSocketAddress(address, server.port()));
        };
  }

  /**
   * Takes the outcome of every message that was answered.
   *
   * @param mayBeCutOff whether a server without its cluster gives this outcome
   */
  public void observe(
      DeliveryOutcome outcome, boolean mayBeCutOff, SharedConnections<?, ?>.Loan loan) {
    if (outcome instanceof DeliveryOutcome.Delivered) {
      hasDelivered.set(true);
    } else if (mayBeCutOff && !hasDelivered.getAndSet(false)) {
      leave(loan);
    }
  }

  /** Also helps with a single URL, behind which a load balancer may choose another server. */
  public void leave(SharedConnections<?, ?>.Loan loan) {
    // Only once, since later connections may have moved on further.
    if (!hasLeft.getAndSet(true)) {
      passOver.run();
    }
    loan.discard();
  }
}
