package dev.highwater.sink.nats;

import dev.highwater.config.HeapShares;
import dev.highwater.config.HeapShares.Use;
import dev.highwater.sink.BrokerFailover;
import dev.highwater.sink.SharedConnections;
import dev.highwater.sink.Sink;
import dev.highwater.sink.SinkFactory;
import dev.highwater.sink.SinkFactoryInput;
import dev.highwater.sink.SinkSettingsBinder;
import dev.highwater.sink.TlsBundles;
import dev.highwater.sink.egress.EgressDialer;
import dev.highwater.sink.egress.EgressPolicySelector;
import java.time.Duration;

/** Creates sinks of type {@code nats}. */
public final class NatsSinkFactory implements SinkFactory {
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

  private final EgressPolicySelector egress;
  private final TlsBundles bundles;
  private final SharedConnections<NatsConnectionKey, NatsConnection> connections;

  public NatsSinkFactory(EgressPolicySelector egress, TlsBundles bundles) {
    this(egress, bundles, EgressDialer.systemDefault("nats"), IDLE_TIMEOUT);
  }

  NatsSinkFactory(
      EgressPolicySelector egress, TlsBundles bundles, EgressDialer dialer, Duration idle) {
    this(
        egress,
        bundles,
        dialer,
        idle,
        new NatsSendBuffers(HeapShares.PROCESS.of(Use.NATS_BUFFERS)));
  }

  NatsSinkFactory(
      EgressPolicySelector egress,
      TlsBundles bundles,
      EgressDialer dialer,
      Duration idle,
      NatsSendBuffers buffers) {
    this.bundles = bundles;
    this.egress = egress;
    this.connections =
        new SharedConnections<>(
            "nats",
            idle,
            new SharedConnections.Connector<>() {
              @Override
              public NatsConnection connect(NatsConnectionKey endpoint) throws Exception {
                return NatsConnection.open(endpoint, dialer.using(endpoint.bundle()), buffers);
              }

              @Override
              public boolean isOpen(NatsConnection connection) {
                return connection.isOpen();
              }

              @Override
              public void close(NatsConnection connection) throws Exception {
                connection.close();
              }
            });
  }

  @Override
  public String type() {
    return "nats";
  }

  @Override
  public Sink create(SinkFactoryInput spec) {
    NatsSinkSettings settings = SinkSettingsBinder.bind(NatsSinkSettings.class, spec.settings());
    NatsConnectionKey key =
        settings.endpoint(
            egress.policyFor(spec.owner()), bundles.optional(spec.owner(), settings.sslBundle()));
    return new NatsSink(
        spec,
        settings,
        new BrokerFailover<NatsConnectionKey, NatsConnection>(
            key.servers(), servers -> connections.join(key.with(servers))));
  }
}
