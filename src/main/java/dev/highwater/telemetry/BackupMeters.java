package dev.highwater.telemetry;

import dev.highwater.retention.backup.BackupScheduler;
import dev.highwater.retention.backup.BackupStats;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Instant;
import java.util.function.ToDoubleFunction;

/** Registers the backup meters if backups are configured. */
final class BackupMeters implements MeterBinder {
  private final BackupScheduler backups;

  BackupMeters(BackupScheduler backups) {
    this.backups = backups;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    if (backups.stats().location() == null) {
      return;
    }
    Metric.BACKUP_AGE.gaugeOf(this, BackupMeters::ageSeconds).register(registry);
    Metric.BACKUP_LAG.gaugeOf(backups, b -> b.lag().toMillis() / 1000.0).register(registry);
    Metric.BACKUP_SIZE.gaugeOf(backups, b -> b.stats().lastBytes()).register(registry);
    Metric.BACKUP_SENT.counterOf(backups, BackupScheduler::sentBytes).register(registry);
    Metric.BACKUP_TROUBLE.gaugeOf(backups, b -> b.trouble() == null ? 0 : 1).register(registry);
    runs(registry, "made", BackupStats::completed);
    runs(registry, "failed", BackupStats::failed);
  }

  private double ageSeconds() {
    Instant last = backups.stats().lastCheckpointAt();
    return last == null ? Double.NaN : backups.age().toSeconds();
  }

  private void runs(MeterRegistry registry, String result, ToDoubleFunction<BackupStats> count) {
    Metric.BACKUP_RUNS
        .counterOf(backups, b -> count.applyAsDouble(b.stats()))
        .tag(MetricLabel.RESULT.key(), result)
        .register(registry);
  }
}
