package dev.highwater.retention.backup;

import dev.highwater.retention.objectstore.S3Properties;
import dev.highwater.retention.objectstore.StorageLocation;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.NestedConfigurationProperty;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Settings of backups.
 *
 * @param to an existing directory or {@code s3://bucket/prefix}, used by this node only; empty
 *     disables backups
 * @param every time between the starts of two snapshots; 10 s to 7 d
 * @param logEvery time between a single node's uploads of new hooks and changes; 100 ms to 1 h
 * @param keep how many snapshots to retain; 2 to 1000
 * @param maxRate bytes of a snapshot uploaded per second; 64 KB to 10 GB
 * @param takeOverAfter how long a node watches for the previous owner's heartbeats before restoring
 *     its backup; 5 s to 1 h
 * @param allowNew whether a node with an empty data directory may start when the backup location
 *     has never been used
 */
@ConfigurationProperties("highwater.backup")
public record BackupProperties(
    @DefaultValue("") String to,
    @DefaultValue("15m") Duration every,
    @DefaultValue("1s") Duration logEvery,
    @DefaultValue("8") int keep,
    @DefaultValue("32MB") DataSize maxRate,
    @DefaultValue("1m") Duration takeOverAfter,
    @DefaultValue("true") boolean allowNew,
    @DefaultValue @NestedConfigurationProperty S3Properties s3) {

  public BackupProperties {
    to = to.strip();
    if (!to.isEmpty()) {
      try {
        StorageLocation.of(to);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("highwater.backup.to: " + e.getMessage(), e);
      }
    }
    within("every", every, Duration.ofSeconds(10), Duration.ofDays(7), "10s to 7d");
    within("log-every", logEvery, Duration.ofMillis(100), Duration.ofHours(1), "100ms to 1h");
    check(keep >= 2 && keep <= 1000, "keep must be 2 to 1000, not " + keep);
    check(
        maxRate.toKilobytes() >= 64 && maxRate.toGigabytes() <= 10,
        "max-rate must be 64KB to 10GB, not " + maxRate);
    within(
        "take-over-after", takeOverAfter, Duration.ofSeconds(5), Duration.ofHours(1), "5s to 1h");
    s3 = s3.resolve("highwater.backup.s3");
  }

  /** The location, or null if backups are disabled. */
  @Nullable StorageLocation location() {
    return to.isEmpty() ? null : StorageLocation.of(to);
  }

  private static void within(String key, Duration value, Duration min, Duration max, String range) {
    check(
        value.compareTo(min) >= 0 && value.compareTo(max) <= 0,
        key + " must be " + range + ", not " + value);
  }

  private static void check(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException("highwater.backup." + message);
    }
  }
}
