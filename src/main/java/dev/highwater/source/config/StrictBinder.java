package dev.highwater.source.config;

import dev.highwater.config.DurationUnitCheck;
import dev.highwater.config.InvalidSettingException;
import dev.highwater.config.MonthUnitCheck;
import dev.highwater.config.PlaceholderException;
import dev.highwater.config.PlaceholderExpander;
import dev.highwater.config.SettingFlaws;
import dev.highwater.config.ValueParsingBindHandler;
import dev.highwater.source.SourceConfigurationException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.PlaceholdersResolver;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.boot.origin.Origin;
import org.springframework.util.unit.DataSize;

/**
 * Binds settings, rejects unknown keys and reduces binder errors to one line without secret values.
 * Single use, not thread-safe.
 */
final class StrictBinder {
  private final Iterable<ConfigurationPropertySource> propertySources;
  private final @Nullable PlaceholderExpander placeholders;
  private final Set<ConfigurationProperty> unknown = new LinkedHashSet<>();

  /**
   * @param propertySources property sources, highest precedence first, used to explain a list that
   *     is split across them; empty if there is only one
   * @param placeholders the binders' resolver; null if nothing is expanded
   */
  StrictBinder(
      Iterable<ConfigurationPropertySource> propertySources,
      @Nullable PlaceholderExpander placeholders) {
    this.propertySources = propertySources;
    this.placeholders = placeholders;
  }

  /**
   * Returns null if nothing is set, or if a key is unknown, which {@link #rejectUnknownKeys}
   * reports.
   *
   * @throws SourceConfigurationException at the first invalid value
   */
  <T> @Nullable T bind(Binder binder, ConfigurationPropertyName name, Bindable<T> target) {
    // As in Spring Boot, environment variables and system properties never count as unknown keys.
    PlaceholdersResolver resolver = placeholders == null ? PlaceholdersResolver.NONE : placeholders;
    var known = new KnownNames(new DurationUnitCheck(new SplitTextCheck(resolver), resolver));
    BindHandler strict = new NoUnboundElementsBindHandler(known, new UnboundElementsSourceFilter());
    try {
      return binder
          .bind(
              name,
              target,
              new ValueParsingBindHandler(new MonthUnitCheck(strict, resolver), placeholders))
          .orElse(null);
    } catch (BindException e) {
      if (e.getCause() instanceof SourceConfigurationException alreadyOneLine) {
        throw alreadyOneLine;
      }
      if (e.getCause() instanceof InvalidSettingException invalid) {
        throw new SourceConfigurationException(invalid.key(), invalid.problem());
      }
      if (e.getCause() instanceof PlaceholderException placeholder) {
        throw new SourceConfigurationException(placeholder.key(), placeholder.problem());
      }
      if (e.getCause() instanceof UnboundConfigurationPropertiesException unbound) {
        for (ConfigurationProperty property : unbound.getUnboundProperties()) {
          // The binder converts an empty time, size or number to null, and so leaves it unbound.
          if (known.names.contains(property.getName())
              && String.valueOf(resolver.resolvePlaceholders(property.getValue())).isBlank()) {
            throw new SourceConfigurationException(
                property.getName().toString(), "is empty; give it a value or leave it out");
          }
        }
        // Reported together at the end, because one mistake often repeats in many sources.
        unknown.addAll(unbound.getUnboundProperties());
        return null;
      }
      throw explained(e);
    }
  }

  /**
   * Reports all unknown keys seen so far.
   *
   * @throws SourceConfigurationException if there are any
   */
  void rejectUnknownKeys() {
    if (!unknown.isEmpty()) {
      throw unknownKeys();
    }
  }

  /** Collects the names that the binder looks for. */
  private static final class KnownNames extends AbstractBindHandler {
    private final Set<ConfigurationPropertyName> names = new HashSet<>();

    KnownNames(BindHandler parent) {
      super(parent);
    }

    @Override
    public <T> @Nullable Bindable<T> onStart(
        ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
      names.add(name);
      return super.onStart(name, target, context);
    }
  }

  /**
   * Rejects secrets, issuers and audiences that are written as one text with commas. If the comma
   * belonged to the value, the binder would split it and each half would verify hooks.
   */
  private record SplitTextCheck(PlaceholdersResolver placeholders) implements BindHandler {
    private static final Set<String> NAMES = Set.of("secrets", "issuer", "audience");
    private static final String PROBLEM =
        "has a comma; write a list, in brackets or with an index for each entry: [0], [1]";

    @Override
    public Object onSuccess(
        ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
      ConfigurationProperty property = context.getConfigurationProperty();
      if (!(result instanceof Collection<?> parts)
          || parts.size() < 2
          || property == null
          || !property.getName().equals(name)
          || !NAMES.contains(name.getLastElement(Form.UNIFORM))) {
        return result;
      }
      if (name.getLastElement(Form.UNIFORM).equals("secrets")
          || !SettingFlaws.tolerates(name.toString(), PROBLEM)) {
        throw new SourceConfigurationException(name.toString(), PROBLEM);
      }
      // A stored source accepts the whole text as well as its pieces.
      String whole = String.valueOf(placeholders.resolvePlaceholders(property.getValue()));
      return Stream.concat(parts.stream(), Stream.of(whole.strip())).toList();
    }
  }

  private SourceConfigurationException unknownKeys() {
    for (ConfigurationProperty property : unknown) {
      SourceConfigurationException split = splitList(property);
      if (split != null) {
        return split;
      }
    }
    TreeSet<String> names =
        unknown.stream()
            .map(property -> property.getName().toString())
            .collect(Collectors.toCollection(TreeSet::new));
    return new SourceConfigurationException(
        String.join(", ", names), "is not a known key here; see docs/reference/sources.md");
  }

  /** Omits the cause, which quotes the value and which Spring Boot would print. */
  private SourceConfigurationException explained(BindException e) {
    ConfigurationProperty property = e.getProperty();
    String key = (property == null ? e.getName() : property.getName()).toString();
    Class<?> type = e.getTarget().getType().resolve(Object.class);
    String expected = expected(type);
    if (expected == null && type.isRecord()) {
      return new SourceConfigurationException(key, "must be a map with some of " + keysOf(type));
    }
    if (property == null || expected == null) {
      return new SourceConfigurationException(
          key, "must be of another kind: a text, a list or a map");
    }
    return new SourceConfigurationException(
        key, "\"" + property.getValue() + "\" is wrong: must be " + expected);
  }

  /**
   * Explains a property left unbound because another property source supplies its whole list. Null
   * if that is not the reason.
   */
  private @Nullable SourceConfigurationException splitList(ConfigurationProperty leftOver) {
    ConfigurationPropertyName name = leftOver.getName();
    for (int i = 1; i < name.getNumberOfElements(); i++) {
      if (name.isNumericIndex(i)) {
        ConfigurationPropertyName list = name.chop(i);
        ConfigurationProperty taken = overridingProperty(list, name);
        if (taken != null) {
          return new SourceConfigurationException(
              list.toString(),
              "is written in two places, and a list is taken from one of them as a whole: here "
                  + describe(taken)
                  + " hides "
                  + describe(leftOver)
                  + "; write the whole list in one place, see docs/reference/sources.md");
        }
      }
    }
    return null;
  }

  /** The list's first property in the winning source; null if that source also has the name. */
  private @Nullable ConfigurationProperty overridingProperty(
      ConfigurationPropertyName list, ConfigurationPropertyName name) {
    for (ConfigurationPropertySource source : propertySources) {
      if (source instanceof IterableConfigurationPropertySource names) {
        Optional<ConfigurationPropertyName> found =
            names.stream().filter(list::isAncestorOf).sorted().findFirst();
        if (found.isPresent()) {
          return names.getConfigurationProperty(name) == null
              ? names.getConfigurationProperty(found.get())
              : null;
        }
      }
    }
    return null;
  }

  /** The name and origin, never the value. */
  private static String describe(ConfigurationProperty property) {
    Origin origin = property.getOrigin();
    return property.getName() + (origin == null ? "" : " (" + origin + ")");
  }

  private static String keysOf(Class<?> type) {
    return Arrays.stream(type.getRecordComponents())
        .map(component -> DataObjectPropertyName.toDashedForm(component.getName()))
        .collect(Collectors.joining(", "));
  }

  /** The expected format; null for types that may hold a secret, whose value must not be quoted. */
  private static @Nullable String expected(Class<?> type) {
    if (type == Duration.class) {
      return "a time such as 300s, 5m or 72h";
    }
    if (type == DataSize.class) {
      return "a size such as 512KB or 8MB";
    }
    if (type == int.class || type == Integer.class) {
      return "a whole number";
    }
    return type == DedupeProperties.class ? DedupeProperties.EXPECTED : null;
  }
}
