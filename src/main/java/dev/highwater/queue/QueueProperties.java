package dev.highwater.queue;

import dev.highwater.config.HeapShares;
import dev.highwater.config.HeapShares.Use;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Settings of the write path.
 *
 * @param maxGroup maximum hooks per write, 1 to 4096
 * @param maxGroupBytes maximum body bytes per write, 1 MB to 64 MB, capped at 0.8% of the heap; a
 *     larger body is written alone
 * @param maxRecords maximum hooks being received, queued or committed, 2 to 1000000; further ones
 *     get {@code 503 overload}
 * @param maxBytes maximum unwritten body bytes, 1 MB to 64 GB, capped at a quarter of the heap
 * @param commitDeadline how long a hook may wait for its commit to start before it is rejected with
 *     503, 100 ms to 5 min
 * @param stallAfter how long a write or an fsync may run before new hooks are rejected, 1 s to 5
 *     min; queued hooks keep waiting
 */
@ConfigurationProperties("highwater.queue")
public record QueueProperties(
    @DefaultValue("256") int maxGroup,
    @DefaultValue("8MB") DataSize maxGroupBytes,
    @DefaultValue("20000") int maxRecords,
    @DefaultValue("512MB") DataSize maxBytes,
    @DefaultValue("15s") Duration commitDeadline,
    @DefaultValue("20s") Duration stallAfter) {

  private static final String PREFIX = "highwater.queue.";

  public QueueProperties {
    number("max-group", maxGroup, 1, 4096);
    size("max-group-bytes", maxGroupBytes, DataSize.ofMegabytes(1), DataSize.ofMegabytes(64));
    number("max-records", maxRecords, 2, 1_000_000);
    size("max-bytes", maxBytes, DataSize.ofMegabytes(1), DataSize.ofGigabytes(64));
    time("commit-deadline", commitDeadline, Duration.ofMillis(100), Duration.ofMinutes(5));
    time("stall-after", stallAfter, Duration.ofSeconds(1), Duration.ofMinutes(5));
  }

  public static QueueProperties defaults() {
    return new QueueProperties(
        256,
        DataSize.ofMegabytes(8),
        20_000,
        DataSize.ofMegabytes(512),
        Duration.ofSeconds(15),
        Duration.ofSeconds(20));
  }

  /**
   * Caps the byte limits to fit the heap. A group is in memory three times while it is written.
   *
   * @param heap the maximum heap size in bytes
   */
  public QueueProperties cappedToHeap(long heap) {
    return new QueueProperties(
        maxGroup,
        smaller(maxGroupBytes, new HeapShares(heap).of(Use.WRITE_GROUP) / 3),
        maxRecords,
        smaller(maxBytes, new HeapShares(heap).of(Use.RECEIVED_BODIES)),
        commitDeadline,
        stallAfter);
  }

  private static DataSize smaller(DataSize setting, long bytes) {
    var fits = DataSize.ofBytes(Math.max(bytes, DataSize.ofMegabytes(1).toBytes()));
    return setting.compareTo(fits) <= 0 ? setting : fits;
  }

  private static void number(String key, int value, int min, int max) {
    check(value >= min && value <= max, key, min + " to " + max, value);
  }

  private static void size(String key, DataSize value, DataSize min, DataSize max) {
    check(
        value.compareTo(min) >= 0 && value.compareTo(max) <= 0,
        key,
        min.toMegabytes() + "MB to " + max.toMegabytes() + "MB",
        value);
  }

  private static void time(String key, Duration value, Duration min, Duration max) {
    check(
        value.compareTo(min) >= 0 && value.compareTo(max) <= 0,
        key,
        min.toMillis() + "ms to " + max.toMillis() + "ms",
        value);
  }

  private static void check(boolean valid, String key, String expected, Object value) {
    if (!valid) {
      throw new IllegalArgumentException(PREFIX + key + " must be " + expected + ", not " + value);
    }
  }
}
