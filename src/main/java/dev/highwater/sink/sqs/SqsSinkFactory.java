package dev.highwater.sink.sqs;

import dev.highwater.config.HeapShares;
import dev.highwater.net.OutboundProxy;
import dev.highwater.sink.SharedConnections;
import dev.highwater.sink.Sink;
import dev.highwater.sink.SinkFactory;
import dev.highwater.sink.SinkFactoryInput;
import dev.highwater.sink.SinkSettingsBinder;
import dev.highwater.sink.egress.EgressPolicy;
import dev.highwater.sink.egress.EgressPolicySelector;
import dev.highwater.sink.egress.EgressResolver;
import java.net.InetAddress;
import java.time.Duration;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * Creates sinks of type {@code sqs}.
 *
 * <p>No member's erased signature may name an SDK class: Spring reflects on them at startup and
 * would load the SDK even when it is unused.
 */
final class SqsSinkFactory implements SinkFactory {
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

  private final EgressPolicySelector egress;
  private final EncodingMemory memory = new EncodingMemory(HeapShares.PROCESS.heapBytes());
  private final SharedConnections<SqsClientSpec, SqsClient> clients;

  SqsSinkFactory(EgressPolicySelector egress, OutboundProxy proxy) {
    this(egress, proxy, InetAddress::getAllByName, IDLE_TIMEOUT);
  }

  SqsSinkFactory(
      EgressPolicySelector egress,
      OutboundProxy proxy,
      EgressResolver.Lookup lookup,
      Duration idle) {
    this.egress = egress;
    this.clients =
        new SharedConnections<>(
            "sqs", idle, new SqsConnector(new EgressResolver(lookup, "sqs"), proxy));
  }

  @Override
  public String type() {
    return "sqs";
  }

  @Override
  public Sink create(SinkFactoryInput spec) {
    SqsSinkSettings settings = SinkSettingsBinder.bind(SqsSinkSettings.class, spec.settings());
    EgressPolicy policy = egress.policyFor(spec.owner());
    if (!egress.isOperatorDefined(spec.owner())) {
      settings.checkForStoredSource();
    }
    return new SqsSink(
        spec,
        settings,
        new SqsMessageBuilder(spec),
        clients.join(settings.clientSpec(policy)),
        memory);
  }
}
