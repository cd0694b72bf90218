package dev.highwater.sink.postgres;

import dev.highwater.sink.HostRotation;
import dev.highwater.sink.PostgresUrl;
import dev.highwater.sink.TlsBundles;
import dev.highwater.sink.UrlHost;
import dev.highwater.sink.egress.EgressPolicy;
import org.jspecify.annotations.Nullable;

/**
 * Sinks with equal endpoints share a connection and its batches.
 *
 * @param password empty if there is none
 */
record PostgresEndpoint(
    HostRotation<UrlHost> hosts,
    String database,
    String user,
    String password,
    String applicationName,
    @Nullable String options,
    PostgresUrl.Tls tls,
    TlsBundles.@Nullable Bundle bundle,
    EgressPolicy egress,
    TableName table) {

  /** Omits the login. */
  @Override
  public String toString() {
    return table.sql() + " at " + hosts;
  }
}
