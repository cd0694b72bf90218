package dev.highwater.source.registry.limit;

import dev.highwater.hook.SourceRef;
import dev.highwater.source.RateLimit;
import dev.highwater.source.SourceConfigurationException;
import dev.highwater.source.TenantLimitResolver;
import dev.highwater.source.config.SourceDocumentParser;
import dev.highwater.source.registry.RegistryChangeLock;
import dev.highwater.source.registry.document.SourceDocument;
import dev.highwater.source.registry.document.SourceDocument.InvalidDocumentException;
import dev.highwater.source.registry.limit.TenantLimitChangeResult.Invalid;
import dev.highwater.source.registry.limit.TenantLimitChangeResult.LimitReached;
import dev.highwater.source.registry.limit.TenantLimitChangeResult.NotFound;
import dev.highwater.source.registry.limit.TenantLimitChangeResult.Refused;
import dev.highwater.store.codec.TenantLimitValue;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Per-tenant rate limits set at runtime, which override the configuration once durable.
 *
 * <p>Thread-safe. Lookups are in memory. Changes wait for an fsync, so never make them on the
 * writer or syncer thread.
 */
public final class TenantRateLimitOverrides implements TenantLimitResolver {
  static final int MAX_TENANTS = 10_000;

  private final Map<String, Stored> limits = new ConcurrentHashMap<>();
  private final SourceDocumentParser documents;
  private final RegistryChangeLock serializer;

  /** A stored limit and its revision. */
  public record Stored(long revision, RateLimit limit) {}

  public TenantRateLimitOverrides(SourceDocumentParser documents, RegistryChangeLock serializer) {
    this.documents = documents;
    this.serializer = serializer;
  }

  @Override
  public @Nullable RateLimit of(String tenant, @Nullable RateLimit configured) {
    Stored stored = limits.get(tenant);
    return stored == null ? configured : stored.limit();
  }

  /** The tenant's stored limit, or null if the configuration applies. */
  public @Nullable Stored read(String tenant) {
    return limits.get(tenant);
  }

  /**
   * Sets a tenant's limit.
   *
   * @param document a JSON object with the keys of {@code rate-limit}
   * @param expected the required revision; empty for an unconditional change
   */
  public TenantLimitChangeResult put(String tenant, byte[] document, OptionalLong expected) {
    if (!SourceRef.isName(tenant)) {
      return new Invalid("", "\"" + tenant + "\" is not a tenant name: " + SourceRef.NAME_RULE);
    }
    RateLimit limit;
    try {
      var settings = new HashMap<String, Object>();
      // The API must take back what it shows: hooksPerSecond, and 0 for a rate without a limit.
      SourceDocument.parse(SourceDocument.withoutNulls(document))
          .flat()
          .forEach((key, value) -> settings.put(key.replace("PerSecond", "-per-second"), value));
      settings.remove("hooks-per-second", "0");
      settings.remove("bytes-per-second", "0");
      limit = documents.rateLimit(settings);
    } catch (InvalidDocumentException e) {
      return new Invalid(e.invalid().key(), e.invalid().problem());
    } catch (SourceConfigurationException e) {
      return new Invalid(e.key(), e.problem());
    }
    return serializer.runExclusively(
        () ->
            limits.size() >= MAX_TENANTS && !limits.containsKey(tenant)
                ? new LimitReached(
                    MAX_TENANTS + " tenants already have a stored limit, which is the maximum")
                : change(tenant, limit, expected),
        Refused::new);
  }

  /**
   * Deletes the stored limit, so that the configured one applies.
   *
   * @param expected the required revision; empty for an unconditional change
   */
  public TenantLimitChangeResult delete(String tenant, OptionalLong expected) {
    return SourceRef.isName(tenant)
        ? serializer.runExclusively(() -> change(tenant, null, expected), Refused::new)
        : new NotFound();
  }

  private TenantLimitChangeResult change(
      String tenant, @Nullable RateLimit limit, OptionalLong expected) {
    var command =
        new TenantRateLimitWriteCommand(
            tenant, limit, expected, revision -> activate(tenant, limit, revision));
    return serializer.commit(command, Refused::new);
  }

  private void activate(String tenant, @Nullable RateLimit limit, long revision) {
    if (limit == null) {
      limits.remove(tenant);
    } else {
      limits.put(tenant, new Stored(revision, limit));
    }
  }

  /** Puts a durable row into effect; null if it was deleted. */
  public void load(String tenant, @Nullable TenantLimitValue value) {
    if (value == null) {
      limits.remove(tenant);
    } else {
      var limit =
          new RateLimit(
              value.hooksPerSecond(),
              value.bytesPerSecond(),
              Duration.ofMillis(value.burstMillis()));
      activate(tenant, limit, value.revision());
    }
  }
}
