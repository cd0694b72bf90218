package dev.highwater.cluster.recovery;

import dev.highwater.cluster.database.Database;
import dev.highwater.cluster.member.MemberSession;
import dev.highwater.cluster.member.ReplicatedState;
import dev.highwater.cluster.ownership.OwnershipCoordinator;
import dev.highwater.hook.ClusterClock;
import dev.highwater.queue.HookSubmitter;
import dev.highwater.queue.WriterService;
import dev.highwater.recovery.LocalRecoveryStore;
import dev.highwater.recovery.RecoveryStore;
import dev.highwater.store.Store;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/** Wires recovery for {@code wal: dual}. */
@Configuration(proxyBeanMethods = false)
class ClusterRecoveryConfiguration {
  @Bean
  @Lazy
  RecoveryStore clusterRecoveryStore(
      Database database,
      MemberSession session,
      Store store,
      WriterService writer,
      HookSubmitter intake,
      OwnershipCoordinator ownership) {
    return new ClusterRecoveryStore(
        database, session, new LocalRecoveryStore(store, writer, intake), ownership::awaitsUploads);
  }

  @Bean
  ReplicatedState erasedEventMarks(Store store, Database database, ClusterClock clock) {
    return _ -> RecoveryRowTransfer.uploadMarks(store, database, clock.millis());
  }
}
