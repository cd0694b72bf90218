package dev.highwater.source.config;

import dev.highwater.config.SimilarNames;
import dev.highwater.config.UnlistedSourcesPropertySource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * A view of the configuration that lists only some of its names. The binder scans all names for
 * every map and list it binds, so binding each source from its own slice keeps startup linear.
 */
final class PropertySlice {
  private static final Set<String> DEFINING_SETTINGS = Set.of("type");
  private final List<ConfigurationPropertySource> sources;

  private PropertySlice(List<ConfigurationPropertySource> sources) {
    this.sources = List.copyOf(sources);
  }

  /**
   * A map entry.
   *
   * @param key the key as written
   * @param name its full property name
   * @param slice the names at and below it
   */
  record Entry(String key, ConfigurationPropertyName name, PropertySlice slice) {}

  /** The whole configuration. */
  static PropertySlice of(Environment environment) {
    return new PropertySlice(UnlistedSourcesPropertySource.unhiddenSources(environment));
  }

  /**
   * The names at or below {@code root}. Omits property sources that never mention it, which the
   * binder would otherwise search for every absent setting.
   */
  PropertySlice at(ConfigurationPropertyName root) {
    var relevant = sources.stream().filter(source -> mayMention(source, root)).toList();
    return new PropertySlice(relevant).only(name -> isAt(root, name));
  }

  /** Ignores separators, because a variable with dots in its name is listed as one element. */
  private static boolean mayMention(
      ConfigurationPropertySource source, ConfigurationPropertyName root) {
    String prefix = letters(root);
    return !(source instanceof IterableConfigurationPropertySource names)
        || names.stream().anyMatch(name -> letters(name).startsWith(prefix));
  }

  private static String letters(ConfigurationPropertyName name) {
    var letters = new StringBuilder();
    for (int i = 0; i < name.getNumberOfElements(); i++) {
      letters.append(name.getElement(i, Form.UNIFORM));
    }
    return letters.toString();
  }

  /** Highest precedence first. */
  Iterable<ConfigurationPropertySource> sources() {
    return sources;
  }

  /** Excludes the names below {@code parent}. */
  PropertySlice without(ConfigurationPropertyName parent) {
    return only(name -> !parent.isAncestorOf(name));
  }

  /** The entries of a map, in the binder's order. */
  List<Entry> entries(ConfigurationPropertyName map) {
    Map<String, ConfigurationPropertyName> byKey = new LinkedHashMap<>();
    // As in the binder, names that differ only in dashes are equal.
    Map<ConfigurationPropertyName, Names[]> names = new LinkedHashMap<>();
    Map<ConfigurationPropertyName, Set<String>> definedKeys = new HashMap<>();
    Set<ConfigurationPropertyName> inFiles = new HashSet<>();
    Set<String> ownKeys = new HashSet<>();
    for (int i = 0; i < sources.size(); i++) {
      if (sources.get(i) instanceof IterableConfigurationPropertySource iterable) {
        int index = i;
        iterable.stream()
            .filter(map::isAncestorOf)
            .forEach(
                name -> {
                  var entry = name.chop(map.getNumberOfElements() + 1);
                  String key = entry.getLastElement(Form.ORIGINAL);
                  byKey.putIfAbsent(key, entry);
                  if (SimilarNames.keepsDashes(iterable)) {
                    inFiles.add(entry);
                    ownKeys.add(key);
                  } else if (entry.isParentOf(name)
                      && DEFINING_SETTINGS.contains(name.getLastElement(Form.UNIFORM))) {
                    ownKeys.add(key);
                  }
                  if (SimilarNames.defines(iterable, name, DEFINING_SETTINGS)) {
                    definedKeys.computeIfAbsent(entry, _ -> new HashSet<>()).add(key);
                  }
                  Names[] ofEntry = names.computeIfAbsent(entry, any -> new Names[sources.size()]);
                  if (ofEntry[index] == null) {
                    ofEntry[index] = new Names(new ArrayList<>());
                  }
                  ofEntry[index].list().add(name);
                });
      }
    }
    List<Entry> entries = new ArrayList<>();
    byKey.forEach(
        (key, name) -> {
          if (inFiles.contains(name) && !ownKeys.contains(key)) {
            // A variable's spelling of a name that has dashes. It sets that entry, and is none
            // itself.
            return;
          }
          PropertySlice slice = slice(names.get(name));
          Set<String> others = new HashSet<>(definedKeys.getOrDefault(name, Set.of()));
          boolean hasTwins = others.remove(key) && !others.isEmpty();
          entries.add(new Entry(key, name, hasTwins ? slice.withoutKeys(name, others) : slice));
        });
    return entries;
  }

  private PropertySlice withoutKeys(ConfigurationPropertyName entry, Set<String> others) {
    return new PropertySlice(
        sources.stream().map(source -> SimilarNames.without(source, entry, others)).toList());
  }

  private record Names(List<ConfigurationPropertyName> list) {
    static final Names NONE = new Names(List.of());
  }

  private PropertySlice slice(@Nullable Names @Nullable [] names) {
    List<ConfigurationPropertySource> sliced = new ArrayList<>();
    for (int i = 0; i < sources.size(); i++) {
      Names found = names == null ? null : names[i];
      sliced.add(
          sources.get(i) instanceof IterableConfigurationPropertySource iterable
              ? new SlicedSource(iterable, (found == null ? Names.NONE : found).list())
              : sources.get(i));
    }
    return new PropertySlice(sliced);
  }

  private PropertySlice only(Predicate<ConfigurationPropertyName> wanted) {
    List<ConfigurationPropertySource> sliced = new ArrayList<>();
    for (ConfigurationPropertySource source : sources) {
      sliced.add(
          source instanceof IterableConfigurationPropertySource iterable
              ? new SlicedSource(iterable, iterable.stream().filter(wanted).toList())
              : source);
    }
    return new PropertySlice(sliced);
  }

  private static boolean isAt(ConfigurationPropertyName parent, ConfigurationPropertyName name) {
    return parent.equals(name) || parent.isAncestorOf(name);
  }

  /** One property source, restricted to some of its names. */
  private static final class SlicedSource implements IterableConfigurationPropertySource {
    private final ConfigurationPropertySource whole;
    private final List<ConfigurationPropertyName> names;

    SlicedSource(
        IterableConfigurationPropertySource source, List<ConfigurationPropertyName> names) {
      this.whole = source instanceof SlicedSource sliced ? sliced.whole : source;
      this.names = names;
    }

    @Override
    public Stream<ConfigurationPropertyName> stream() {
      return names.stream();
    }

    @Override
    public @Nullable ConfigurationProperty getConfigurationProperty(
        ConfigurationPropertyName name) {
      return whole.getConfigurationProperty(name);
    }

    @Override
    public ConfigurationPropertyState containsDescendantOf(ConfigurationPropertyName name) {
      if (names.stream().anyMatch(name::isAncestorOf)) {
        return ConfigurationPropertyState.PRESENT;
      }
      // Only the environment's own source knows spellings such as RATE_LIMIT for rate-limit.
      return whole.getUnderlyingSource() instanceof SystemEnvironmentPropertySource
          ? whole.containsDescendantOf(name)
          : ConfigurationPropertyState.ABSENT;
    }

    @Override
    public @Nullable Object getUnderlyingSource() {
      return whole.getUnderlyingSource();
    }
  }
}
