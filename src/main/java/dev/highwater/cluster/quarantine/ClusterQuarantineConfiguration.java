package dev.highwater.cluster.quarantine;

import dev.highwater.cluster.database.Database;
import dev.highwater.cluster.encryption.DatabaseCipher;
import dev.highwater.cluster.erasure.LocalCopyEraser;
import dev.highwater.cluster.erasure.TombstoneSynchronizer;
import dev.highwater.cluster.member.IdleDetector;
import dev.highwater.cluster.member.MemberSession;
import dev.highwater.cluster.rows.ErasureFilter;
import dev.highwater.cluster.rows.HookRow;
import dev.highwater.cluster.rows.HookTable;
import dev.highwater.cluster.rows.LocalSinkNames;
import dev.highwater.quarantine.QuarantineService;
import dev.highwater.queue.QueueObserver;
import dev.highwater.queue.QueueProperties;
import dev.highwater.queue.UndeliveredHookLog;
import dev.highwater.queue.UnsyncedWriter;
import dev.highwater.queue.WriteQueueStatusReader;
import dev.highwater.queue.WriterService;
import dev.highwater.queue.admission.QuarantineQuota;
import dev.highwater.retention.archive.ArchiveProperties;
import dev.highwater.source.SourceDirectory;
import dev.highwater.store.Store;
import dev.highwater.store.StoreHandle;
import dev.highwater.task.BackgroundTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Wires the cluster's quarantine. */
@Configuration(proxyBeanMethods = false)
class ClusterQuarantineConfiguration {
  @Bean
  QuarantineTable quarantineTable(Database database, DatabaseCipher cipher) {
    return new QuarantineTable(database, cipher);
  }

  @Bean
  QuarantineLossDetector quarantineCommitTracker(Database database) {
    return new QuarantineLossDetector(database);
  }

  @Bean
  LocalQuarantineStore localQuarantineStore(
      Store store, WriterService writer, UnsyncedWriter unsynced, WriteQueueStatusReader queue) {
    return new LocalQuarantineStore(store, writer, unsynced, queue);
  }

  @Bean
  QuarantineUploader quarantineUploader(
      Database database,
      QuarantineLossDetector commits,
      QuarantineTable table,
      LocalQuarantineStore local,
      @Qualifier("storedQuarantine") QuarantineService entries,
      LocalCopyEraser eraser) {
    return new QuarantineUploader(database, commits, table, local, entries, eraser);
  }

  @Bean
  QuarantineMirror quarantineMirror(
      Database database,
      QuarantineLossDetector commits,
      QuarantineTable table,
      QuarantineUploader uploader,
      LocalQuarantineStore local,
      @Qualifier("storedQuarantine") QuarantineService entries,
      QuarantineQuota quota,
      WriteQueueStatusReader queue,
      TombstoneSynchronizer tombstones) {
    return new QuarantineMirror(
        database, commits, table, uploader, local, entries, quota, queue, tombstones);
  }

  @Bean
  BackgroundTask quarantineMirrorTask(
      IdleDetector idle, MemberSession session, QuarantineMirror mirror) {
    return idle.polling(
        "quarantine-mirror", Duration.ofMillis(500), () -> mirror.step(session.require()));
  }

  @Bean
  QuarantineIntakeService quarantineReplicator(
      MemberSession session,
      QuarantineLossDetector commits,
      QuarantineTable table,
      LocalQuarantineStore local,
      QuarantineUploader uploader,
      WriterService writer,
      QuarantineQuota quota,
      SourceDirectory sources,
      QueueProperties settings,
      ObjectProvider<QueueObserver> observer) {
    return new QuarantineIntakeService(
        session,
        commits,
        table,
        local,
        uploader,
        new QuarantineIntakeService.Admission(
            writer,
            quota,
            sources,
            settings.commitDeadline(),
            observer.getIfAvailable(() -> QueueObserver.NONE)));
  }

  @Bean
  BackgroundTask quarantineReplicatorTask(QuarantineIntakeService replicator) {
    return replicator.task();
  }

  @Bean
  ClusterQuarantineService clusterQuarantineService(
      Database database,
      QuarantineTable table,
      @Qualifier("storedQuarantine") QuarantineService local,
      TombstoneSynchronizer tombstones,
      ErasureFilter erasures,
      Store store,
      LocalSinkNames names,
      HookTable hooks,
      UndeliveredHookLog undelivered,
      ArchiveProperties archive) {
    return new ClusterQuarantineService(
        database,
        table,
        local,
        tombstones,
        erasures,
        undelivered,
        (transaction, incoming) -> {
          List<HookRow> rows = new ArrayList<>();
          var envelope = incoming.envelope();
          try (StoreHandle handle = store.acquire()) {
            for (var hook : incoming.all()) {
              rows.add(names.rowOf(handle, hook.content(), hook.sinkIds()));
            }
          }
          return hooks.insertUnowned(
              transaction,
              rows,
              envelope == null ? null : new HookRow(envelope.content(), List.of()),
              incoming.firstDecides(),
              incoming.all().getFirst().replay(),
              !archive.to().isEmpty());
        });
  }
}
