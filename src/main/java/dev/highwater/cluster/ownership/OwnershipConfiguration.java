package dev.highwater.cluster.ownership;

import dev.highwater.cluster.ClusterProperties;
import dev.highwater.cluster.clock.ClockCalibration;
import dev.highwater.cluster.database.Database;
import dev.highwater.cluster.member.ClusterDeliveryGate;
import dev.highwater.cluster.member.ClusterTasks;
import dev.highwater.cluster.member.IdleDetector;
import dev.highwater.cluster.member.MemberSession;
import dev.highwater.cluster.member.ReplicatedState;
import dev.highwater.cluster.rows.DeliveryTimes;
import dev.highwater.cluster.rows.ErasureFilter;
import dev.highwater.cluster.rows.HookTable;
import dev.highwater.cluster.rows.InstalledSinks;
import dev.highwater.cluster.rows.LocalCopyUpdate;
import dev.highwater.cluster.rows.LocalSinkNames;
import dev.highwater.dispatch.DispatchProperties;
import dev.highwater.queue.DurableMarks;
import dev.highwater.queue.FenceAwareUnsyncedWriter;
import dev.highwater.queue.UnsyncedWriter;
import dev.highwater.queue.WriteQueueStatusReader;
import dev.highwater.queue.admission.DrainGate;
import dev.highwater.queue.rows.SinkIds;
import dev.highwater.store.Store;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreSettings;
import dev.highwater.task.BackgroundTask;
import java.time.Duration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Wires the outbox, takeover, reconciliation, operators' requests and probe turns. */
@Configuration(proxyBeanMethods = false)
class OwnershipConfiguration {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  @Bean
  UnsyncedWriter outboxWriter(Store store, DurableMarks marks) throws StoreException {
    return new OutboxWriter(new FenceAwareUnsyncedWriter(store, marks), store);
  }

  @Bean
  OutboxFlusher outboxFlusher(
      MemberSession session, Store store, LocalSinkNames names, DeliveryTimes times) {
    return new OutboxFlusher(session, store, names, times);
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
      ClockCalibration clock,
      StoreSettings settings,
      ClusterProperties properties,
      ObjectProvider<ReplicatedState> states) {
    var uploader = new HookUploader(session, database, store, queue, hooks, sinks, updates, clock);
    return new OwnershipCoordinator(
        new StoreReconciler.Factory(session, database, store, queue, uploader, sinks, updates),
        gate,
        () -> states.orderedStream().toList(),
        outbox,
        new DeliveryHandover(
            session, database, sinks, gate, () -> drain.drain() == null && store.hasFreeSpace()),
        new LocalCopyReleaser(session, database, store, updates),
        new DeliveryClaimer(session, database, hooks, sinks, gate, updates, limits, store),
        new DeliveryRequestHandler(
            session, database, store, queue, updates.names(), updates.dispatcher(), outbox),
        new PeerUploadWait(
            database, settings.directory(), properties.takeoverAfter(), System::nanoTime),
        new TransferWatcher(session, database, store, hooks, updates),
        new LeaseRelease(database, updates.dispatcher(), outbox));
  }

  @Bean
  ClusterJoinLifecycle clusterJoinLifecycle(
      MemberSession session, OwnershipCoordinator coordinator, OutboxFlusher outbox) {
    return new ClusterJoinLifecycle(session, coordinator, outbox);
  }

  @Bean
  VersionDownloader versionDownloader(
      Database database,
      Store store,
      UnsyncedWriter writes,
      SinkIds sinkIds,
      InstalledSinks sinks,
      ClusterDeliveryGate gate,
      LocalCopyUpdate.Factory updates) {
    return new VersionDownloader(database, store, writes, sinkIds, sinks, gate, updates);
  }

  @Bean
  VersionUploader versionUploader(
      Database database,
      MemberSession session,
      Store store,
      LocalSinkNames names,
      DeliveryTimes times,
      ErasureFilter erasures) {
    return new VersionUploader(database, session, store, names, times, erasures);
  }

  @Bean
  BackgroundTask ownershipTask(
      IdleDetector idle,
      OwnershipCoordinator coordinator,
      VersionDownloader versions,
      InstalledSinks sinks,
      Database database,
      ClusterDeliveryGate gate) {
    var follower = new VersionFollower(database, sinks, gate, versions);
    IdleDetector.Pace followerPace = idle.newPace();
    var probeTurns = new ProbeTurnExchange(database, gate.probeTurns());
    IdleDetector.Pace pace = idle.newPace();
    return idle.waking(
        ClusterTasks.polling(
            "ownership",
            POLL_INTERVAL,
            () -> {
              if (coordinator.hasLocalWork()) {
                idle.wake();
              }
              boolean more = pace.run(coordinator::step);
              more |= versions.step();
              probeTurns.step();
              // Its backlog does not hurry the task.
              var _ = followerPace.run(follower::step);
              return more;
            }));
  }

  @Bean
  BackgroundTask outboxTask(OutboxFlusher outbox) {
    return ClusterTasks.polling("outbox", POLL_INTERVAL, outbox::flush);
  }
}
