package dev.highwater.operator.audit;

import dev.highwater.cluster.ConditionalOnCluster;
import dev.highwater.cluster.audit.ClusterAuditLog;
import dev.highwater.queue.WriterService;
import dev.highwater.store.Store;
import dev.highwater.store.StoreException;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;

/** Wires the audit log. Requires the store and the queue. */
@Configuration(proxyBeanMethods = false)
class AuditConfiguration {

  @Bean
  AuditLogStore auditLog(Store store, WriterService writer) throws StoreException {
    return new AuditLogStore(store, writer, AuditQuotas.DEFAULT);
  }

  @Bean
  @Primary
  @ConditionalOnCluster
  ReplicatedAuditLog replicatedAuditLog(AuditLogStore local, ClusterAuditLog cluster) {
    return new ReplicatedAuditLog(local, cluster);
  }
}
