package dev.highwater.telemetry;

import dev.highwater.retention.backup.BackupScheduler;
import dev.highwater.retention.backup.BackupStats;
import dev.highwater.retention.backup.BackupTrouble;
import java.time.Instant;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * The {@code backup} health component: the lag, the last snapshot's age and the current error.
 * Always UP, because rejecting hooks would not make them safer.
 */
final class BackupHealthIndicator implements HealthIndicator {
  private final BackupScheduler backups;

  BackupHealthIndicator(BackupScheduler backups) {
    this.backups = backups;
  }

  @Override
  public Health health() {
    BackupStats stats = backups.stats();
    if (stats.location() == null) {
      return Health.up().withDetail("configured", false).build();
    }
    var health = Health.up().withDetail("configured", true);
    health.withDetail("lagSeconds", backups.lag().toSeconds());
    Instant last = stats.lastCheckpointAt();
    if (last == null) {
      health.withDetail("lastSuccess", "none since the start");
    } else {
      health
          .withDetail("lastSuccess", last.toString())
          .withDetail("ageSeconds", backups.age().toSeconds());
    }
    BackupTrouble trouble = backups.trouble();
    if (trouble != null) {
      health.withDetail("trouble", trouble.cause());
    }
    return health.build();
  }
}
