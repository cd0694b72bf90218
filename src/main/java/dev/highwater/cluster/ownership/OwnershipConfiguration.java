package dev.highwater.cluster.ownership;

import dev.highwater.cluster.ConditionalOnCluster;
import dev.highwater.cluster.database.Database;
import dev.highwater.cluster.member.ClusterDeliveryGate;
import dev.highwater.cluster.member.MemberSession;
import dev.highwater.cluster.member.PollingTask;
import dev.highwater.cluster.member.ReplicatedState;
import dev.highwater.cluster.rows.HookTable;
import dev.highwater.cluster.rows.InstalledSinks;
import dev.highwater.cluster.rows.LocalCopyUpdate;
import dev.highwater.cluster.rows.LocalSinkNames;
import dev.highwater.dispatch.DispatchProperties;
import dev.highwater.queue.UnsyncedWriter;
import dev.highwater.queue.WriteQueueStatusReader;
import dev.highwater.queue.admission.DrainGate;
import dev.highwater.store.Store;
import dev.highwater.store.StoreException;
import java.time.Duration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;

/** Wires the outbox, takeover and reconciliation. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnCluster
class OwnershipConfiguration {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  @Bean
  @Primary
  UnsyncedWriter outboxWriter(@Qualifier("repeatableWrites") UnsyncedWriter writes, Store store)
      throws StoreException {
    return new OutboxWriter(writes, store);
  }

  @Bean
  OutboxFlusher outboxFlusher(MemberSession session, Store store, LocalSinkNames names) {
    return new OutboxFlusher(session, store, names);
  }

  @Bean
  OwnershipCoordinator ownershipCoordinator(
      MemberSession session,
      Database database,
      Store store,
      WriteQueueStatusReader queue,
      HookTable hooks,
      InstalledSinks sinks,
      LocalCopyUpdate.Factory updates,
      ClusterDeliveryGate gate,
      DrainGate drain,
      DispatchProperties limits,
      OutboxFlusher outbox,
      ObjectProvider<ReplicatedState> states) {
    var uploader = new HookUploader(session, store, queue, hooks, sinks, updates);
    return new OwnershipCoordinator(
        new StoreReconciler.Factory(session, database, store, queue, uploader, updates),
        gate,
        () -> states.orderedStream().toList(),
        outbox,
        new DeliveryHandover(
            session, database, sinks, gate, () -> drain.drain() == null && store.hasFreeSpace()),
        new LocalCopyReleaser(session, database, store, updates),
        new DeliveryClaimer(session, hooks, sinks, updates, limits, store));
  }

  @Bean
  ClusterJoinLifecycle clusterJoinLifecycle(
      MemberSession session, OwnershipCoordinator coordinator, OutboxFlusher outbox) {
    return new ClusterJoinLifecycle(session, coordinator, outbox);
  }

  @Bean
  PollingTask ownershipTask(OwnershipCoordinator coordinator) {
    return new PollingTask("ownership", POLL_INTERVAL, coordinator::step);
  }

  @Bean
  PollingTask outboxTask(OutboxFlusher outbox) {
    return new PollingTask("outbox", POLL_INTERVAL, outbox::flush);
  }
}
