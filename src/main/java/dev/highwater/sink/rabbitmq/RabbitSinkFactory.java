package dev.highwater.sink.rabbitmq;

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
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Creates sinks of type {@code rabbitmq}. */
public final class RabbitSinkFactory implements SinkFactory {
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

  private final EgressPolicySelector egress;
  private final TlsBundles bundles;
  private final SharedConnections<RabbitConnectionKey, RabbitConnection> connections;

  public RabbitSinkFactory(EgressPolicySelector egress, TlsBundles bundles) {
    this(egress, bundles, EgressDialer.systemDefault("rabbitmq"), IDLE_TIMEOUT);
  }

  RabbitSinkFactory(
      EgressPolicySelector egress, TlsBundles bundles, EgressDialer dialer, Duration idle) {
    this.bundles = bundles;
    this.egress = egress;
    this.connections =
        new SharedConnections<>(
            "rabbitmq",
            idle,
            new SharedConnections.Connector<>() {
              // An entry lasts while a sink has its key.
              private final Map<RabbitConnectionKey, AtomicInteger> channelLimits =
                  Collections.synchronizedMap(new WeakHashMap<>());

              @Override
              public RabbitConnection connect(RabbitConnectionKey endpoint) throws Exception {
                return RabbitConnection.open(
                    endpoint,
                    dialer.using(endpoint.bundle()),
                    channelLimits.computeIfAbsent(endpoint, _ -> new AtomicInteger()));
              }

              @Override
              public boolean isOpen(RabbitConnection connection) {
                return connection.isOpen();
              }

              @Override
              public void close(RabbitConnection connection) throws Exception {
                connection.close();
              }
            });
  }

  @Override
  public String type() {
    return "rabbitmq";
  }

  @Override
  public Sink create(SinkFactoryInput spec) {
    RabbitSinkSettings settings =
        SinkSettingsBinder.bind(RabbitSinkSettings.class, spec.settings());
    RabbitConnectionKey key =
        settings.endpoint(
            egress.policyFor(spec.owner()), bundles.optional(spec.owner(), settings.sslBundle()));
    return new RabbitSink(
        spec,
        settings,
        new BrokerFailover<RabbitConnectionKey, RabbitConnection>(
            key.servers(), servers -> connections.join(key.with(servers))));
  }
}
