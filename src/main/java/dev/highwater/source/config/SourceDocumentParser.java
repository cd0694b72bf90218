package dev.highwater.source.config;

import dev.highwater.hook.SourceRef;
import dev.highwater.source.ProviderClientFactory;
import dev.highwater.source.RateLimit;
import dev.highwater.source.Source;
import dev.highwater.source.SourceConfigurationException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/**
 * Builds sources from API documents with the configuration's keys, binder and messages. Rejects
 * references to environment variables and files. Thread-safe.
 */
public final class SourceDocumentParser {
  private static final String ROOT = "source";

  /**
   * A reference copied from a configuration file. Any other text with these characters is literal.
   */
  private static final Pattern VARIABLE =
      Pattern.compile("\\$\\{[A-Z][A-Z0-9_]*[:}]|^\\$\\{[\\w.-]+}$");

  private final SourceFactory factory;
  private final @Nullable String noCertificatesReason;

  /**
   * Creates a parser.
   *
   * @param noCertificatesReason why client certificates are unavailable, or null if they are
   *     available
   */
  public SourceDocumentParser(
      ProviderClientFactory clients, @Nullable String noCertificatesReason) {
    this.factory = new SourceFactory(false, SecretReader.FOR_API, clients);
    this.noCertificatesReason = noCertificatesReason;
  }

  /**
   * Builds a source.
   *
   * @param document flattened as in a properties file; values are strings or booleans
   * @param tenantLimit the tenant's configured rate limit
   * @throws SourceConfigurationException at the first error, with a key relative to the document
   */
  public Source create(
      SourceRef ref, Map<String, Object> document, @Nullable RateLimit tenantLimit) {
    document.forEach(
        (key, value) -> {
          if (value instanceof String text && VARIABLE.matcher(text).find()) {
            throw new SourceConfigurationException(
                key, "has a ${…}, which only the configuration may have; write the value itself");
          }
        });
    try {
      var properties = bind(document, SourceProperties.class);
      if (noCertificatesReason != null && !properties.clientCertificates().isEmpty()) {
        throw new SourceConfigurationException(ROOT + ".client-certificates", noCertificatesReason);
      }
      return factory.create(ROOT, ref, properties, tenantLimit);
    } catch (SourceConfigurationException e) {
      throw new SourceConfigurationException(withoutRoot(e.key()), e.problem(), e.getCause());
    }
  }

  /**
   * Parses a tenant's rate limit.
   *
   * @param document as for {@link #create}, with the keys of a {@code rate-limit}
   * @throws SourceConfigurationException at the first error, with a key relative to the document
   */
  public RateLimit rateLimit(Map<String, Object> document) {
    try {
      var properties = bind(document, RateLimitProperties.class);
      return RateLimitProperties.validate(ROOT, properties);
    } catch (SourceConfigurationException e) {
      throw new SourceConfigurationException(withoutRoot(e.key()), e.problem(), e.getCause());
    }
  }

  /** An empty document yields the defaults. */
  private static <T> T bind(Map<String, Object> document, Class<T> type) {
    Map<String, Object> rooted = new TreeMap<>();
    document.forEach(
        (key, value) -> rooted.put(key.startsWith("[") ? ROOT + key : ROOT + "." + key, value));
    // Skips the quadratic search for lists split across property sources: there is only one.
    var binding = new StrictBinder(List.of(), null);
    // No placeholder resolver, so the environment cannot be read.
    var binder = new Binder(new MapConfigurationPropertySource(rooted));
    T bound = binding.bind(binder, ConfigurationPropertyName.of(ROOT), Bindable.of(type));
    binding.rejectUnknownKeys();
    return bound == null ? new Binder().bindOrCreate("nothing", type) : bound;
  }

  /** Makes a comma-separated list of keys relative to the document. */
  public static String withoutRoot(String keys) {
    return Arrays.stream(keys.split(", ", -1))
        .map(
            key ->
                key.equals(ROOT)
                    ? ""
                    : key.startsWith(ROOT + ".") ? key.substring(ROOT.length() + 1) : key)
        .collect(Collectors.joining(", "));
  }
}
