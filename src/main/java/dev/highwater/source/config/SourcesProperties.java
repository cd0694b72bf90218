package dev.highwater.source.config;

import dev.highwater.source.SourceConfigurationException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;

/**
 * All configured sources. Read with {@link #bind} rather than as a bean, because an actuator
 * endpoint lists such beans and this one holds secrets.
 *
 * @param sources the sources of the tenant {@code default}, by name
 * @param tenants the other tenants, by name
 * @param destinations the applications and brokers that sinks share, by name
 */
@ConfigurationProperties("highwater")
public record SourcesProperties(
    @DefaultValue Map<String, SourceProperties> sources,
    @DefaultValue Map<String, TenantProperties> tenants,
    @DefaultValue Map<String, Map<String, String>> destinations) {

  /**
   * The settings of one tenant.
   *
   * @param rateLimit the limit shared by its sources
   * @param sources its sources, by name
   */
  public record TenantProperties(
      @Nullable RateLimitProperties rateLimit,
      @DefaultValue Map<String, SourceProperties> sources) {}

  /**
   * Reads {@code highwater.sources}, {@code highwater.tenants} and {@code highwater.destinations}.
   *
   * @throws SourceConfigurationException for an unknown key or a value of the wrong type
   */
  public static SourcesProperties bind(Environment environment) {
    return new SourcesBinder(environment).bind();
  }
}
