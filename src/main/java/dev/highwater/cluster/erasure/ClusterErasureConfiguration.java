package dev.highwater.cluster.erasure;

import dev.highwater.cluster.ConditionalOnCluster;
import dev.highwater.cluster.database.Database;
import dev.highwater.cluster.member.JoinCheck;
import dev.highwater.cluster.member.MemberSession;
import dev.highwater.cluster.member.PollingTask;
import dev.highwater.cluster.rows.ErasureFilter;
import dev.highwater.cluster.rows.HookTable;
import dev.highwater.quarantine.QuarantineService;
import dev.highwater.queue.WriterService;
import dev.highwater.queue.admission.QuarantineQuota;
import dev.highwater.retention.ErasureService;
import dev.highwater.retention.HookEraser;
import dev.highwater.store.Store;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;

/** Wires erasure and tombstones. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnCluster
class ClusterErasureConfiguration {
  @Bean
  ErasureFilter erasureFilter() {
    return new TombstoneErasureFilter();
  }

  @Bean
  DatabaseHookEraser databaseHookEraser(Database database, HookTable hooks) {
    return new DatabaseHookEraser(database, hooks);
  }

  @Bean
  LocalCopyEraser localCopyEraser(
      Store store,
      WriterService writer,
      HookEraser hooks,
      QuarantineService quarantine,
      QuarantineQuota quota) {
    return new LocalCopyEraser(store, writer, hooks, quarantine, quota);
  }

  @Bean
  TombstoneSynchronizer tombstoneSynchronizer(
      Database database,
      MemberSession session,
      DatabaseHookEraser hooks,
      Store store,
      WriterService writer,
      LocalCopyEraser copies) {
    return new TombstoneSynchronizer(
        database, session, hooks, new LocalTombstoneStore(store, writer), copies);
  }

  @Bean
  @Primary
  ErasureService clusterErasureService(
      Database database,
      MemberSession session,
      DatabaseHookEraser hooks,
      LocalCopyEraser copies,
      TombstoneSynchronizer tombstones) {
    return new ClusterErasureService(database, session, hooks, copies, tombstones);
  }

  @Bean
  PollingTask tombstoneTask(MemberSession session, TombstoneSynchronizer tombstones) {
    return new PollingTask(
        "tombstones", Duration.ofMillis(250), () -> tombstones.step(session.require()));
  }

  @Bean
  PollingTask tombstoneExpiryTask(TombstoneSynchronizer tombstones) {
    return new PollingTask("tombstone-expiry", Duration.ofMinutes(10), tombstones::expire);
  }

  @Bean
  JoinCheck erasedTenantJoinCheck(Store store) {
    return new ErasedTenantJoinCheck(store);
  }
}
