package dev.highwater.sink.postgres;

import dev.highwater.sink.TlsBundles;
import dev.highwater.sink.egress.EgressPolicySelector;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Registers the {@code postgres} sink type. */
@Configuration(proxyBeanMethods = false)
class PostgresSinkConfiguration {

  @Bean
  PostgresSinkFactory postgresSinkFactory(EgressPolicySelector egress, TlsBundles bundles) {
    return new PostgresSinkFactory(egress, bundles);
  }
}
