package dev.highwater.source.config;

import dev.highwater.config.MapKeyEscaper;
import dev.highwater.config.PlaceholderExpander;
import dev.highwater.config.SettingOrigin;
import dev.highwater.config.UnlistedSourcesPropertySource;
import dev.highwater.source.SourceConfigurationException;
import dev.highwater.source.config.SourcesProperties.TenantProperties;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;

/** Reads the sources from the environment, in linear time. */
final class SourcesBinder {
  private static final ConfigurationPropertyName SOURCES =
      ConfigurationPropertyName.of("highwater.sources");
  private static final ConfigurationPropertyName TENANTS =
      ConfigurationPropertyName.of("highwater.tenants");

  private final Environment environment;
  private final PlaceholderExpander placeholders;
  private final StrictBinder binding;

  SourcesBinder(Environment environment) {
    this.environment = environment;
    this.placeholders = new PlaceholderExpander(environment);
    this.binding =
        new StrictBinder(UnlistedSourcesPropertySource.unhiddenSources(environment), placeholders);
  }

  SourcesProperties bind() {
    PropertySlice all = PropertySlice.of(environment);
    var properties =
        new SourcesProperties(sources(SOURCES, all.at(SOURCES)), tenants(all.at(TENANTS)));
    binding.rejectUnknownKeys();
    refuseAlteredNames();
    return properties;
  }

  /** The name is not quoted, because it may hold a secret. */
  private void refuseAlteredNames() {
    for (var source : UnlistedSourcesPropertySource.unhiddenSources(environment)) {
      if (source.getUnderlyingSource() instanceof EnumerablePropertySource<?> listed) {
        for (String name : listed.getPropertyNames()) {
          String map = MapKeyEscaper.mapThatAlters(name);
          if (map != null) {
            throw new SourceConfigurationException(
                map,
                "has a name with a space or another character that it cannot have"
                    + SettingOrigin.inParentheses(OriginLookup.getOrigin(listed, name)));
          }
        }
      }
    }
  }

  private Map<String, SourceProperties> sources(
      ConfigurationPropertyName map, PropertySlice slice) {
    List<PropertySlice.Entry> entries = slice.entries(map);
    if (entries.isEmpty()) {
      return bindEmptyMap(map, slice, SourceProperties.class);
    }
    Map<String, SourceProperties> sources = new LinkedHashMap<>();
    for (PropertySlice.Entry entry : entries) {
      var source = bind(entry.name(), entry.slice(), Bindable.of(SourceProperties.class));
      if (source != null) {
        new EmptyPasswordCheck(entry.name(), entry.slice()).check(source);
        sources.put(entry.key(), source);
      }
    }
    return sources;
  }

  private Map<String, TenantProperties> tenants(PropertySlice slice) {
    List<PropertySlice.Entry> entries = slice.entries(TENANTS);
    if (entries.isEmpty()) {
      return bindEmptyMap(TENANTS, slice, TenantProperties.class);
    }
    Map<String, TenantProperties> tenants = new LinkedHashMap<>();
    for (PropertySlice.Entry entry : entries) {
      ConfigurationPropertyName map = entry.name().append("sources");
      var own = bind(entry.name(), entry.slice().without(map), Bindable.of(TenantProperties.class));
      Map<String, SourceProperties> sources = sources(map, entry.slice());
      if (own != null || !sources.isEmpty()) {
        tenants.put(
            entry.key(), new TenantProperties(own == null ? null : own.rateLimit(), sources));
      }
    }
    return tenants;
  }

  /** Binds a map that has no entries, to report a scalar written in its place. */
  private <T> Map<String, T> bindEmptyMap(
      ConfigurationPropertyName map, PropertySlice slice, Class<T> type) {
    Map<String, T> bound = bind(map, slice, Bindable.mapOf(String.class, type));
    return bound == null ? Map.of() : bound;
  }

  private <T> @Nullable T bind(
      ConfigurationPropertyName name, PropertySlice slice, Bindable<T> target) {
    return binding.bind(new Binder(slice.sources(), placeholders), name, target);
  }
}
