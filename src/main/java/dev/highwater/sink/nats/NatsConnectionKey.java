package dev.highwater.sink.nats;

import dev.highwater.sink.BrokerUrl;
import dev.highwater.sink.HostRotation;
import dev.highwater.sink.TlsBundles;
import dev.highwater.sink.egress.EgressPolicy;
import org.jspecify.annotations.Nullable;

/**
 * The key by which NATS sinks share a connection. At most one login method is set.
 *
 * @param servers at least one, all of one cluster
 * @param credentials the contents of a credentials file
 */
record NatsConnectionKey(
    HostRotation<BrokerUrl> servers,
    @Nullable String username,
    @Nullable String password,
    @Nullable String token,
    @Nullable String credentials,
    TlsBundles.@Nullable Bundle bundle,
    EgressPolicy egress) {
  /** Omits the credentials. */
  @Override
  public String toString() {
    return servers.toString();
  }

  NatsConnectionKey with(HostRotation<BrokerUrl> reordered) {
    return new NatsConnectionKey(reordered, username, password, token, credentials, bundle, egress);
  }
}
