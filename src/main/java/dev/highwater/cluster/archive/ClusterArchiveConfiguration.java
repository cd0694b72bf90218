package dev.highwater.cluster.archive;

import dev.highwater.cluster.ClusterProperties;
import dev.highwater.cluster.database.Database;
import dev.highwater.cluster.member.IdleDetector;
import dev.highwater.cluster.member.JoinCheck;
import dev.highwater.cluster.member.MemberSession;
import dev.highwater.queue.WriterService;
import dev.highwater.retention.archive.Archiver;
import dev.highwater.store.Store;
import dev.highwater.task.BackgroundTask;
import java.time.Duration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Wires archiving in a cluster. Nodes without an archive take part too. */
@Configuration(proxyBeanMethods = false)
class ClusterArchiveConfiguration {
  @Bean
  ArchiveLocationRegistry archiveLocationRegistry(
      Database database, Store store, WriterService writer) {
    return new ArchiveLocationRegistry(database, store, writer);
  }

  @Bean
  ArchiveWriterRegistration archiveWriterRegistration(
      Database database, ClusterProperties cluster, Archiver archiver) {
    return new ArchiveWriterRegistration(database, cluster.nodeName(), archiver.stats().location());
  }

  /** Refuses a new node before it has a member's row, which its peers would have to take over. */
  @Bean
  JoinCheck archiveLocationJoinCheck(
      ObjectProvider<ArchiveWriterRegistration> registration,
      ObjectProvider<MemberSession> session) {
    return transaction -> {
      if (!session.getObject().wasMember()) {
        registration.getObject().checkUnused(transaction);
      }
    };
  }

  @Bean
  BackgroundTask archiveObligationTask(
      IdleDetector idle,
      Database database,
      MemberSession session,
      Store store,
      Archiver archiver,
      ArchiveLocationRegistry locations) {
    return idle.polling(
        "archive-obligations",
        Duration.ofSeconds(1),
        new ArchivedHookReporter(database, session, store, archiver, locations));
  }
}
