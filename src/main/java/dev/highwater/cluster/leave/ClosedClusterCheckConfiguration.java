package dev.highwater.cluster.leave;

import dev.highwater.cluster.ConditionalOnCluster;
import dev.highwater.cluster.member.JoinCheck;
import dev.highwater.store.Store;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Keeps a node from joining a closed cluster. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnCluster
class ClosedClusterCheckConfiguration {

  @Bean
  JoinCheck closureCheck(Store store, ObjectProvider<LeavingDeliveryGate> leaving) {
    return leaving.getIfAvailable() != null
        ? _ -> {}
        : transaction -> ClusterClosure.reopen(transaction, StoredMembership.read(store));
  }
}
