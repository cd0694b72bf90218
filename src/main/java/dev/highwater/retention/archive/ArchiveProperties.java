package dev.highwater.retention.archive;

import dev.highwater.config.HeapShares;
import dev.highwater.config.HeapShares.Use;
import dev.highwater.retention.objectstore.S3Properties;
import dev.highwater.retention.objectstore.StorageLocation;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.NestedConfigurationProperty;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Settings of the archive.
 *
 * @param to an existing directory or {@code s3://bucket/prefix}, used by this node only and not for
 *     its backups; empty disables archiving
 * @param segmentSize compressed size at which a segment is uploaded; it is held in memory until
 *     then; 64 KB to 64 MB
 * @param segmentAge age of its oldest hook at which a smaller segment is uploaded; 1 s to 1 d
 * @param allowGaps whether delivered hooks may be deleted unarchived when the archive is
 *     unreachable and the disk is nearly full; otherwise new hooks are refused once it is full
 */
@ConfigurationProperties("highwater.archive")
public record ArchiveProperties(
    @DefaultValue("") String to,
    @DefaultValue("8MB") DataSize segmentSize,
    @DefaultValue("15m") Duration segmentAge,
    @DefaultValue("true") boolean allowGaps,
    @DefaultValue @NestedConfigurationProperty S3Properties s3) {

  public ArchiveProperties {
    to = to.strip();
    if (!to.isEmpty()) {
      try {
        StorageLocation.of(to);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("highwater.archive.to: " + e.getMessage(), e);
      }
    }
    check(
        segmentSize.toKilobytes() >= 64 && segmentSize.toMegabytes() <= 64,
        "segment-size must be 64KB to 64MB, not " + segmentSize);
    check(
        segmentAge.compareTo(Duration.ofSeconds(1)) >= 0
            && segmentAge.compareTo(Duration.ofDays(1)) <= 0,
        "segment-age must be 1s to 1d, not " + segmentAge);
    s3 = s3.resolve("highwater.archive.s3");
  }

  /** A segment is built in memory, which a small heap shows to be scarce. At least the default. */
  public DataSize segmentSizeWithin(long heap) {
    return DataSize.ofBytes(
        Math.min(
            segmentSize.toBytes(),
            Math.max(8 << 20, new HeapShares(heap).of(Use.ARCHIVE_SEGMENT))));
  }

  /** The location, or null if archiving is disabled. */
  public @Nullable StorageLocation location() {
    return to.isEmpty() ? null : StorageLocation.of(to);
  }

  private static void check(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException("highwater.archive." + message);
    }
  }
}
