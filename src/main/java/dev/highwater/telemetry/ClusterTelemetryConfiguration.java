package dev.highwater.telemetry;

import dev.highwater.cluster.ConditionalOnCluster;
import dev.highwater.cluster.status.ClusterMonitor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Wires the health component and meters of {@code wal: dual}. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnCluster
class ClusterTelemetryConfiguration {
  @Bean
  ClusterHealthIndicator clusterHealthIndicator(ClusterMonitor monitor) {
    return new ClusterHealthIndicator(monitor);
  }

  @Bean
  ClusterMeters clusterMeters(ClusterMonitor monitor) {
    return new ClusterMeters(monitor);
  }
}
