package dev.highwater.sink.kafka;

import dev.highwater.net.OutboundProxy;
import dev.highwater.sink.MessageClass;
import dev.highwater.sink.SharedConnections;
import dev.highwater.sink.Sink;
import dev.highwater.sink.SinkFactory;
import dev.highwater.sink.SinkFactoryInput;
import dev.highwater.sink.SinkSettingsBinder;
import dev.highwater.sink.egress.EgressPolicy;
import dev.highwater.sink.egress.EgressPolicySelector;
import java.time.Duration;
import java.time.InstantSource;
import org.apache.kafka.clients.producer.KafkaProducer;

/**
 * Creates sinks of type {@code kafka}.
 *
 * <p>No member's erased signature may name a Kafka class: Spring reflects on them at startup and
 * would load the client even when it is unused.
 */
final class KafkaSinkFactory implements SinkFactory {
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

  private final EgressPolicySelector egress;
  private final OutboundProxy proxy;
  private final InstantSource clock;
  private final SharedConnections<ProducerSpec, KafkaProducer<byte[], byte[]>> producers;

  /** Apart, so that what they keep closes no producer of small records. */
  private final SharedConnections<ProducerSpec, KafkaProducer<byte[], byte[]>> largeProducers;

  KafkaSinkFactory(EgressPolicySelector egress, OutboundProxy proxy, InstantSource clock) {
    this(egress, proxy, clock, IDLE_TIMEOUT);
  }

  KafkaSinkFactory(
      EgressPolicySelector egress, OutboundProxy proxy, InstantSource clock, Duration idle) {
    this.clock = clock;
    this.proxy = proxy;
    this.egress = egress;
    this.producers = new SharedConnections<>("kafka", idle, new ProducerConnector());
    this.largeProducers = new SharedConnections<>("kafka-large", idle, new ProducerConnector());
  }

  @Override
  public String type() {
    return "kafka";
  }

  @Override
  public Sink create(SinkFactoryInput spec) {
    KafkaSinkSettings settings = SinkSettingsBinder.bind(KafkaSinkSettings.class, spec.settings());
    if (egress.isOperatorDefined(spec.owner())
        && !egress.policyFor(spec.owner()).equals(EgressPolicy.ANY)) {
      throw new IllegalArgumentException(
          "type kafka cannot enforce highwater.egress.configured-sources: its client "
              + "connects to any broker the cluster advertises; set others: all and no allow or"
              + " deny list there");
    }
    if (!egress.isOperatorDefined(spec.owner())) {
      // The client offers no way to check an advertised address before it connects.
      throw new IllegalArgumentException(
          "type kafka is only for sources of the configuration file: its client connects "
              + "to any broker the cluster advertises, bypassing the egress policy");
    }
    ProducerSpec cluster = settings.producerSpec(proxy);
    ProducerPropertyAllowList.check(cluster.properties());
    return new KafkaSink(
        settings,
        cluster,
        new KafkaRecordBuilder(spec, settings, clock),
        size -> size == MessageClass.SMALL ? producers : largeProducers);
  }
}
