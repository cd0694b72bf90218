package dev.highwater.config;

import dev.highwater.config.InvalidSettingException.UnknownKeyException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Binds flat keys to {@linkplain Setting declared} settings, which have only one spelling. All
 * sources and sinks are bound here. Spring's binder, which binds the node's own settings, would
 * drop characters from the names in a map, and takes quadratic time.
 */
public final class ExactBinder {
  private static final Pattern INDEX = Pattern.compile("\\[(\\d+)]");

  /** The keys that are not bound yet. */
  private final TreeMap<String, String> left = new TreeMap<>();

  /** Whether an empty text is an empty list, map or section, as which those are flattened. */
  private final boolean takesEmpty;

  private ExactBinder(boolean takesEmpty) {
    this.takesEmpty = takesEmpty;
  }

  /**
   * Binds all keys, and leaves the record to be {@linkplain DeclaredSettings#complete completed}.
   *
   * @param settings keys dotted and indexed as in a properties file
   * @throws InvalidSettingException if a key is unknown or a value has the wrong type
   */
  public static <T extends Record> T bind(Class<T> type, Map<String, String> settings) {
    var binder = new ExactBinder(true);
    binder.left.putAll(settings);
    return binder.section("", type);
  }

  /**
   * Removes the keys of a record's settings from the map, and returns them bound and {@linkplain
   * DeclaredSettings#complete completed}. Secrets must be resolved already, and no list, map or
   * section may be empty.
   *
   * @param settings keys dotted and indexed as in a properties file
   * @throws IllegalArgumentException with a message that starts with the key and has no value
   */
  public static <T extends Record> T take(Class<T> type, Map<String, String> settings) {
    var binder = new ExactBinder(false);
    for (SettingDescription setting : DeclaredSettings.describe(type)) {
      for (String key : List.copyOf(settings.keySet())) {
        if (key.equals(setting.name()) || isBelow(key, setting.name())) {
          binder.left.put(key, settings.remove(key));
        }
      }
    }
    return DeclaredSettings.complete("", binder.section("", type), (_, secret) -> secret);
  }

  private <T> T section(String prefix, Class<T> type) {
    Object[] values =
        DeclaredSettings.componentsOf(type).stream()
            .map(component -> setting(prefix + component.description().name(), component))
            .toArray();
    String unknown = firstWith(prefix);
    if (unknown != null) {
      throw new UnknownKeyException(
          unknown, "is not a known setting; valid settings: " + DeclaredSettings.namesOf(type));
    }
    return DeclaredSettings.construct(type, values);
  }

  private @Nullable Object setting(String key, DeclaredComponent component) {
    SettingDescription setting = component.description();
    Class<?> type = component.valueType();
    Object value =
        setting.list() ? list(key, component) : setting.map() ? map(key) : value(key, type);
    String misplaced = left.containsKey(key) ? key : firstBelow(key);
    if (misplaced != null) {
      throw new InvalidSettingException(
          misplaced, "is invalid: " + key + " must be " + shape(component));
    }
    return value;
  }

  private static String shape(DeclaredComponent component) {
    SettingDescription setting = component.description();
    if (!setting.fields().isEmpty()) {
      return setting.keywords().stream().map(word -> word + ", or ").collect(Collectors.joining())
          + (setting.list() ? "a list of sections" : "a section")
          + " with some of "
          + DeclaredSettings.namesOf(component.valueType());
    }
    if (setting.list() || setting.map()) {
      return setting.list() ? "a list" : "a map from names to values";
    }
    return setting.kind() == Setting.Kind.EXPRESSION
        ? "one string; in YAML, put it in single quotes or after |"
        : setting.describeOneValue();
  }

  /** Values may also be written as one text with commas. */
  private @Nullable Collection<Object> list(String key, DeclaredComponent component) {
    Class<?> type = component.valueType();
    List<Object> entries = new ArrayList<>();
    if (takeEmpty(key)) {
      return component.collect(entries);
    }
    String text = type.isRecord() || type == Map.class ? null : left.remove(key);
    if (text != null) {
      for (String entry : text.split(",", -1)) {
        if (entry.isBlank() && type != String.class) {
          throw new InvalidSettingException(key, "has an empty entry");
        }
        entries.add(parse(key, type, entry.strip()));
      }
    }
    Object entry;
    for (int i = 0; text == null && (entry = value(key + "[" + i + "]", type)) != null; i++) {
      entries.add(entry);
    }
    return entries.isEmpty() ? null : component.collect(entries);
  }

  private @Nullable Map<String, String> map(String key) {
    boolean isEmpty = takeEmpty(key);
    Map<String, String> entries = new TreeMap<>();
    String entry;
    while ((entry = firstBelow(key)) != null) {
      if (entries.put(nameBelow(entry, key), left.remove(entry)) != null) {
        throw new InvalidSettingException(key, "has a name twice");
      }
    }
    return entries.isEmpty() && !isEmpty ? null : entries;
  }

  private @Nullable Object value(String key, Class<?> type) {
    if (type.isRecord()) {
      return takeEmpty(key) || firstWith(key + ".") != null ? section(key + ".", type) : null;
    }
    if (type == Map.class) {
      // A sink, whose type binds these keys later.
      Map<String, String> below = left.subMap(key + ".", key + "/");
      Map<String, String> sink = new TreeMap<>();
      below.forEach((name, text) -> sink.put(name.substring(key.length() + 1), text));
      below.clear();
      return sink.isEmpty() ? null : sink;
    }
    String text = left.remove(key);
    return text == null ? null : parse(key, type, text);
  }

  private boolean takeEmpty(String key) {
    return takesEmpty && left.remove(key, "");
  }

  private static Object parse(String key, Class<?> type, String text) {
    Object value = SettingValueParser.parse(type, text);
    if (value == null) {
      throw new InvalidSettingException(
          key,
          text.isBlank()
              ? "is empty; give it a value or leave it out"
              : "is not " + DeclaredSettings.expected(type));
    }
    return value;
  }

  private @Nullable String firstBelow(String key) {
    String dotted = firstWith(key + ".");
    return dotted == null ? firstWith(key + "[") : dotted;
  }

  private @Nullable String firstWith(String prefix) {
    String key = left.ceilingKey(prefix);
    return key != null && key.startsWith(prefix) ? key : null;
  }

  public static boolean isBelow(String key, String parent) {
    return key.startsWith(parent + ".") || key.startsWith(parent + "[");
  }

  /** The name in {@code parent.name} or {@code parent[name]}. An index in it follows a dot. */
  public static String nameBelow(String key, String parent) {
    String name = INDEX.matcher(key.substring(parent.length())).replaceAll(".$1");
    return name.substring(1, name.length() - (name.matches("(?s)\\[.*]") ? 1 : 0));
  }
}
