package dev.highwater.ingest.claim;

import dev.highwater.config.HeapShares;
import dev.highwater.hook.BasePath;
import dev.highwater.queue.WriteQueueStatusReader;
import dev.highwater.queue.WriterService;
import dev.highwater.queue.admission.MultiTenantFlag;
import dev.highwater.store.Store;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Wires claim checks. Requires the store and the queue. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ClaimCheckProperties.class)
class ClaimCheckConfiguration {
  @Bean
  ClaimSigningKey claimKey(Store store, WriteQueueStatusReader queue, WriterService writer) {
    return new ClaimSigningKey(store, queue::marks, writer::execute);
  }

  @Bean
  ClaimUrlFactory claimUrls(
      ClaimCheckProperties properties, ClaimSigningKey key, Environment environment) {
    return new ClaimUrlFactory(
        properties.externalUrlUnder(BasePath.of(environment::getProperty)), key);
  }

  @Bean
  StoreClaimCheckReader claimedBodies(
      ClaimCheckProperties properties,
      ClaimSigningKey key,
      MultiTenantFlag tenancy,
      ClaimCheckHookLookup hooks) {
    long bytes = properties.within(HeapShares.PROCESS.heapBytes()).maxBytes().toBytes();
    return new StoreClaimCheckReader(key, new ClaimDownloadBudget(bytes, tenancy), hooks);
  }

  @Bean
  LateClaimLog lateClaims(StoreClaimCheckReader reader) {
    return reader.lateClaims();
  }
}
