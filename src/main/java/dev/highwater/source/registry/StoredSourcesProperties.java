package dev.highwater.source.registry;

import dev.highwater.config.HeapShares;
import dev.highwater.config.HeapShares.Use;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Limits on sources and catch URLs created at runtime.
 *
 * @param maxSources maximum stored sources, 1 to 100000
 * @param maxSourcesPerTenant maximum per tenant; half of {@code maxSources} by default
 * @param maxBytes maximum total size of their documents, which are held in memory, 1MB to 1GB
 * @param maxCatchUrls maximum catch URLs, 1 to 1000000
 */
@ConfigurationProperties("highwater.stored-sources")
public record StoredSourcesProperties(
    @DefaultValue("10000") int maxSources,
    @Nullable Integer maxSourcesPerTenant,
    @DefaultValue("64MB") DataSize maxBytes,
    @DefaultValue("100000") int maxCatchUrls) {
  public static final String PREFIX = "highwater.stored-sources.";

  public StoredSourcesProperties {
    check(
        maxSources >= 1 && maxSources <= 100_000,
        "max-sources must be 1 to 100000, not " + maxSources);
    check(
        maxSourcesPerTenant == null
            || (maxSourcesPerTenant >= 1 && maxSourcesPerTenant <= maxSources),
        "max-sources-per-tenant must be 1 to max-sources ("
            + maxSources
            + "), not "
            + maxSourcesPerTenant);
    check(
        maxBytes.toMegabytes() >= 1 && maxBytes.compareTo(DataSize.ofGigabytes(1)) <= 0,
        "max-bytes must be 1MB to 1GB, not " + maxBytes);
    check(
        maxCatchUrls >= 1 && maxCatchUrls <= 1_000_000,
        "max-catch-urls must be 1 to 1000000, not " + maxCatchUrls);
  }

  static StoredSourcesProperties defaults() {
    return new StoredSourcesProperties(10_000, null, DataSize.ofMegabytes(64), 100_000);
  }

  /** The heap that all sources may hold. The rest is for traffic and for the node itself. */
  static long heapForSources(long heap) {
    return new HeapShares(heap).of(Use.SOURCES);
  }

  /** The same while all their sinks fail, as they do together when they share a consumer. */
  static long heapForOutage(long heap) {
    return Math.clamp(heap - DataSize.ofMegabytes(96).toBytes(), heap / 2, heap - heap / 5);
  }

  int perTenant() {
    return maxSourcesPerTenant == null ? Math.max(1, maxSources / 2) : maxSourcesPerTenant;
  }

  private static void check(boolean valid, String message) {
    if (!valid) {
      throw new IllegalArgumentException(PREFIX + message);
    }
  }
}
