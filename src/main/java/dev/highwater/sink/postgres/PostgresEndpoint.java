package dev.highwater.sink.postgres;

import dev.highwater.sink.HostRotation;
import dev.highwater.sink.PostgresUrl;
import dev.highwater.sink.TlsBundles;
import dev.highwater.sink.UrlHost;
import dev.highwater.sink.egress.EgressPolicy;
import java.net.InetAddress;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sinks with equal endpoints share a connection and its batches.
 *
 * @param password empty if there is none
 * @param verifiedAt the addresses at which {@code verify-full} takes the place of {@code tls}
 */
record PostgresEndpoint(
    HostRotation<UrlHost> hosts,
    String database,
    String user,
    String password,
    String applicationName,
    @Nullable String options,
    PostgresUrl.Tls tls,
    Predicate<InetAddress> verifiedAt,
    TlsBundles.@Nullable Bundle bundle,
    EgressPolicy egress,
    TableName table) {

  static final Predicate<InetAddress> NOWHERE = _ -> false;

  /** Omits the login. */
  @Override
  public String toString() {
    return table.sql() + " at " + hosts;
  }
}
