package dev.highwater.sink;

import dev.highwater.sink.egress.EgressDialer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The server of one connection, and whether it seems cut off from its cluster. Such a server still
 * lets clients log in, and then answers as if the queue were full or missing. Thread-safe.
 */
public final class ConnectedBroker {
  private final BrokerUrl url;
  private final Runnable passOver;
  private final AtomicBoolean hasDelivered = new AtomicBoolean();
  private final AtomicBoolean isPassedOver = new AtomicBoolean();

  public ConnectedBroker(
      HostRotation<BrokerUrl> servers, BrokerUrl url, EgressDialer dialer, InetAddress address) {
    this.url = url;
    this.passOver =
        () -> {
          servers.passOver(url);
          dialer.passOver(new InetSocketAddress(address, url.port()));
        };
  }

  /**
   * Takes the outcome of every answered message. The queue may really be full, so this is false
   * while other messages get through.
   *
   * @param isTypical whether a server without its cluster gives this outcome
   */
  public boolean seemsCutOffAfter(DeliveryOutcome outcome, boolean isTypical) {
    if (outcome instanceof DeliveryOutcome.Delivered) {
      hasDelivered.set(true);
    }
    return isTypical && !hasDelivered.getAndSet(false);
  }

  BrokerUrl url() {
    return url;
  }

  /** Acts only once, since later connections may have moved on further. */
  void passOver() {
    if (!isPassedOver.getAndSet(true)) {
      passOver.run();
    }
  }
}
