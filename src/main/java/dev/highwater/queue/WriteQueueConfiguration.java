package dev.highwater.queue;

import dev.highwater.config.HeapShares;
import dev.highwater.queue.admission.BacklogLimit;
import dev.highwater.queue.admission.DrainGate;
import dev.highwater.queue.admission.LockFreeIntakeLimiter;
import dev.highwater.queue.admission.MultiTenantFlag;
import dev.highwater.queue.admission.QuarantineProperties;
import dev.highwater.queue.admission.QuarantineQuota;
import dev.highwater.queue.command.ErasureDispatchLock;
import dev.highwater.queue.command.RedeliveryRetentionGuard;
import dev.highwater.queue.rollback.DurableMarkPersister;
import dev.highwater.queue.rollback.FenceMarkerFile;
import dev.highwater.queue.rollback.StartupRollback;
import dev.highwater.queue.rows.ConfiguredSinks;
import dev.highwater.queue.rows.SinkIdTable;
import dev.highwater.store.DurableMarkFile;
import dev.highwater.store.Store;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreSettings;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ThreadPoolExecutor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Wires the write path. Creating the beans runs the startup rollback; {@link QueueLifecycle} then
 * starts the threads.
 *
 * <p>Requires an open {@link Store}, its {@link StoreSettings}, the {@link ConfiguredSinks}, a wall
 * clock and a {@link FatalErrorHandler}.
 */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({QueueProperties.class, QuarantineProperties.class})
class WriteQueueConfiguration {
  @Bean(destroyMethod = "shutdownNow")
  ThreadPoolExecutor writerExecutor() {
    return SingleThreadExecutors.named("highwater-writer", 1);
  }

  @Bean(destroyMethod = "shutdownNow")
  ThreadPoolExecutor syncerExecutor() {
    return SingleThreadExecutors.named("highwater-syncer", 1);
  }

  @Bean(destroyMethod = "shutdownNow")
  ThreadPoolExecutor fenceExecutor() {
    return SingleThreadExecutors.named("highwater-fence", 16);
  }

  @Bean
  FenceMarkerFile fenceMarker(StoreSettings store) {
    return new FenceMarkerFile(store.fenced());
  }

  @Bean
  StartupRollback.State rolledBackQueue(Store store, FenceMarkerFile marker, StoreSettings settings)
      throws StoreException {
    return StartupRollback.run(store, marker, settings.acceptLoss());
  }

  @Bean
  SinkIdTable sinkIds(Store store, ConfiguredSinks sinks, StartupRollback.State start)
      throws StoreException {
    // Depends on the rollback, which must write first.
    return SinkIdTable.of(store, sinks.names());
  }

  @Bean
  MonotonicWallClock stampClock(Timekeeper time, StartupRollback.State start) {
    return new MonotonicWallClock(time.source(), System::nanoTime, start.lastAt());
  }

  @Bean
  DurableMarks durableMarks(StartupRollback.State start) {
    return new DurableMarks(start.nextSeq() - 1, start.lastAt());
  }

  @Bean
  WriteFence fence(
      DurableMarks marks,
      FenceMarkerFile marker,
      Store store,
      @Qualifier("fenceExecutor") ThreadPoolExecutor fenceExecutor,
      InstantSource wallClock) {
    var fence = new WriteFence(marks, marker, store, fenceExecutor, wallClock);
    store.onWriteFailure(failure -> fence.latch(String.valueOf(failure.getMessage())));
    return fence;
  }

  @Bean
  MultiTenantFlag tenancy(ConfiguredSinks sinks) {
    return new MultiTenantFlag(sinks.severalTenants());
  }

  @Bean
  LockFreeIntakeLimiter intakeBudget(QueueProperties settings, MultiTenantFlag tenancy) {
    QueueProperties capped = settings.cappedToHeap(HeapShares.PROCESS.heapBytes());
    return new LockFreeIntakeLimiter(capped.maxRecords(), capped.maxBytes().toBytes(), tenancy);
  }

  @Bean
  QuarantineQuota quarantineQuota(
      QuarantineProperties quarantine,
      QueueProperties settings,
      MultiTenantFlag tenancy,
      Store store,
      StartupRollback.State start)
      throws StoreException {
    // Depends on the rollback, which deletes unacknowledged entries.
    QueueProperties capped = settings.cappedToHeap(HeapShares.PROCESS.heapBytes());
    var quota = new QuarantineQuota(quarantine, capped, tenancy);
    quota.loadUsage(store);
    return quota;
  }

  @Bean
  SyncerService syncerService(
      Store store,
      DurableMarks marks,
      WriteFence fence,
      QueueProperties settings,
      ObjectProvider<QueueObserver> observer,
      FatalErrorHandler fatalErrors) {
    return new SyncerService(
        store,
        marks,
        fence,
        settings.maxRecords() + WriterService.MAX_COMMANDS,
        System::nanoTime,
        observer.getIfAvailable(() -> QueueObserver.NONE),
        cause -> fatalErrors.terminate("highwater-syncer", cause));
  }

  @Bean
  UndeliveredHookLog undeliveredHookLog() {
    return new UndeliveredHookLog(System::nanoTime);
  }

  @Bean
  WriterService writerService(
      Store store,
      DurableMarks marks,
      WriteFence fence,
      SyncerService syncer,
      MonotonicWallClock clock,
      Timekeeper time,
      UnreplicatedHookMarker marker,
      ObjectProvider<BacklogLimit> backlog,
      QuarantineQuota quarantine,
      QueueProperties settings,
      ObjectProvider<QueueObserver> observer,
      UndeliveredHookLog undelivered,
      FatalErrorHandler fatalErrors) {
    return new WriterService(
        store,
        marks,
        fence,
        syncer,
        clock,
        time,
        marker,
        backlog.getIfAvailable(() -> BacklogLimit.NONE),
        quarantine,
        settings.cappedToHeap(HeapShares.PROCESS.heapBytes()),
        System::nanoTime,
        observer.getIfAvailable(() -> QueueObserver.NONE),
        undelivered,
        cause -> fatalErrors.terminate("highwater-writer", cause));
  }

  @Bean
  DrainGate intakeGate(Store store, ObjectProvider<QueueObserver> observer) throws StoreException {
    var gate = new DrainGate(observer.getIfAvailable(() -> QueueObserver.NONE), System::nanoTime);
    gate.restore(store);
    return gate;
  }

  @Bean
  RedeliveryRetentionGuard obligations() {
    return new RedeliveryRetentionGuard();
  }

  @Bean
  ErasureDispatchLock erasures() {
    return new ErasureDispatchLock();
  }

  @Bean
  WriteQueueStatusReader queueInspector(
      DurableMarks marks,
      WriteFence fence,
      WriterService writer,
      DrainGate gate,
      SyncerService syncer,
      LockFreeIntakeLimiter budget,
      MonotonicWallClock clock,
      Store store) {
    return new WriteQueueStatusReader(marks, fence, writer, gate, syncer, budget, clock, store);
  }

  @Bean
  DurableMarkPersister durableMarkKeeper(DurableMarks marks, StoreSettings settings, Store store) {
    var persister = new DurableMarkPersister(marks, new DurableMarkFile(settings.durableMark()));
    store.onTick(persister::refresh);
    return persister;
  }

  @Bean
  QueueLifecycle queueLifecycle(
      WriterService writer,
      SyncerService syncer,
      DurableMarkPersister persister,
      ObjectProvider<DurableMarkListener> listeners,
      @Qualifier("writerExecutor") ThreadPoolExecutor writerExecutor,
      @Qualifier("syncerExecutor") ThreadPoolExecutor syncerExecutor) {
    List<DurableMarkListener> all = listeners.orderedStream().toList();
    return new QueueLifecycle(writer, syncer, persister, all, writerExecutor, syncerExecutor);
  }
}
