package dev.highwater.sink.rabbitmq;

import dev.highwater.sink.BrokerUrl;
import dev.highwater.sink.HostRotation;
import dev.highwater.sink.TlsBundles;
import dev.highwater.sink.egress.EgressPolicy;
import org.jspecify.annotations.Nullable;

/**
 * The key by which RabbitMQ sinks share a connection.
 *
 * @param servers at least one, all of one cluster
 */
record RabbitConnectionKey(
    HostRotation<BrokerUrl> servers,
    String virtualHost,
    String username,
    String password,
    TlsBundles.@Nullable Bundle bundle,
    EgressPolicy egress) {
  /** The default user name and password. */
  static final String GUEST = "guest";

  boolean hasDefaultLogin() {
    return username.equals(GUEST) && password.equals(GUEST);
  }

  /** Omits the credentials. */
  @Override
  public String toString() {
    return servers + " " + virtualHost;
  }

  RabbitConnectionKey with(HostRotation<BrokerUrl> reordered) {
    return new RabbitConnectionKey(reordered, virtualHost, username, password, bundle, egress);
  }
}
