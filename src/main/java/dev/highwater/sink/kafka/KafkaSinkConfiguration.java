package dev.highwater.sink.kafka;

import dev.highwater.net.OutboundProxy;
import dev.highwater.sink.SinkFactory;
import dev.highwater.sink.egress.EgressPolicySelector;
import java.time.InstantSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Registers the {@code kafka} sink type. */
@Configuration(proxyBeanMethods = false)
class KafkaSinkConfiguration {

  @Bean
  SinkFactory kafkaSinkFactory(
      EgressPolicySelector egress, OutboundProxy proxy, InstantSource wallClock) {
    return new KafkaSinkFactory(egress, proxy, wallClock);
  }
}
