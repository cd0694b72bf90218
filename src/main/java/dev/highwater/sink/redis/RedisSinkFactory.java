package dev.highwater.sink.redis;

import dev.highwater.sink.SharedConnections;
import dev.highwater.sink.Sink;
import dev.highwater.sink.SinkFactory;
import dev.highwater.sink.SinkFactoryInput;
import dev.highwater.sink.SinkSettingsBinder;
import dev.highwater.sink.TlsBundles;
import dev.highwater.sink.egress.EgressDialer;
import dev.highwater.sink.egress.EgressPolicySelector;
import java.time.Duration;

/** Creates sinks of type {@code redis}. */
public final class RedisSinkFactory implements SinkFactory {
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

  private final EgressPolicySelector egress;
  private final TlsBundles bundles;
  private final SharedConnections<RedisConnectionKey, RedisPrimary> connections;

  public RedisSinkFactory(EgressPolicySelector egress, TlsBundles bundles) {
    this(egress, bundles, EgressDialer.systemDefault("redis"), IDLE_TIMEOUT);
  }

  RedisSinkFactory(
      EgressPolicySelector egress, TlsBundles bundles, EgressDialer dialer, Duration idle) {
    this.bundles = bundles;
    this.egress = egress;
    this.connections = new SharedConnections<>("redis", idle, new RedisConnector(dialer));
  }

  @Override
  public String type() {
    return "redis";
  }

  @Override
  public Sink create(SinkFactoryInput spec) {
    RedisSinkSettings settings = SinkSettingsBinder.bind(RedisSinkSettings.class, spec.settings());
    RedisConnectionKey endpoint =
        settings.endpoint(
            egress.policyFor(spec.owner()), bundles.optional(spec.owner(), settings.sslBundle()));
    return new RedisSink(spec, settings, endpoint.hasFailover(), connections.join(endpoint));
  }
}
