package dev.highwater.cluster.retention;

import dev.highwater.cluster.database.Database;
import dev.highwater.cluster.member.IdleDetector;
import dev.highwater.cluster.member.MemberSession;
import dev.highwater.retention.RetentionProperties;
import dev.highwater.task.BackgroundTask;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Wires retention in the database. */
@Configuration(proxyBeanMethods = false)
class DatabaseRetentionConfiguration {
  @Bean
  BackgroundTask databaseRetentionTask(
      IdleDetector idle, Database database, MemberSession session, RetentionProperties settings) {
    var sweeper = new DatabaseRetentionSweeper(database, settings);
    return idle.polling(
        "database-retention",
        Duration.ofSeconds(2),
        () -> session.current() != null && session.isReconciled() && sweeper.sweep());
  }
}
