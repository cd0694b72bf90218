package dev.highwater.config;

import dev.highwater.config.Setting.Kind;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.unit.DataSize;

/** One record component with its {@link Setting}, parsed. Immutable. */
final class DeclaredComponent {
  private static final Map<Class<?>, Kind> KINDS =
      Map.of(
          Duration.class, Kind.DURATION,
          DataSize.class, Kind.SIZE,
          Integer.class, Kind.INTEGER,
          Long.class, Kind.INTEGER,
          Double.class, Kind.NUMBER,
          Boolean.class, Kind.BOOLEAN);

  private final Setting setting;
  private final Method accessor;
  private final Class<?> type;

  /** The type of the value, or of each entry of a list or map. */
  private final Class<?> valueType;

  private final boolean nullable;
  private final SettingDescription description;
  private final @Nullable Object defaultValue;
  private final @Nullable Object min;
  private final @Nullable Object max;

  DeclaredComponent(RecordComponent component) {
    Setting found = AnnotationUtils.getAnnotation(component, Setting.class);
    setting = Objects.requireNonNull(found, () -> component + " needs @Setting");
    accessor = component.getAccessor();
    ReflectionUtils.makeAccessible(accessor);
    type = component.getType();
    var generic = ResolvableType.forType(component.getGenericType());
    valueType =
        ClassUtils.resolvePrimitiveIfNecessary(
            generic.hasGenerics() ? generic.getGeneric(type == Map.class ? 1 : 0).toClass() : type);
    nullable = component.getAnnotatedType().isAnnotationPresent(Nullable.class);
    String name = setting.name().isEmpty() ? component.getName() : setting.name();
    description = describe(DataObjectPropertyName.toDashedForm(name), setting, type, valueType);
    defaultValue = nullable ? null : parse(setting.defaultValue());
    min = parse(setting.min());
    max = parse(setting.max());
    if (type.isPrimitive() && defaultValue != null && !defaultValue.equals(false)) {
      throw new IllegalStateException(component + " is never unset, so box it for its default");
    }
  }

  static SettingDescription describe(
      String name, Setting setting, Class<?> type, Class<?> valueType) {
    Kind kind = kindOf(valueType, setting.kind());
    return new SettingDescription(
        name,
        setting.title(),
        setting.help(),
        kind,
        valueType.isRecord() ? DeclaredSettings.describe(valueType) : List.of(),
        Collection.class.isAssignableFrom(type),
        type == Map.class,
        valueType.isEnum() ? keywordsOf(valueType) : List.of(setting.values()),
        List.of(setting.keywords()),
        asJson(kind, setting.defaultValue()),
        asJson(kind, setting.example()),
        setting.required(),
        List.of(setting.sourceTypes()),
        setting.main(),
        setting.group().isEmpty() ? null : setting.group(),
        setting.multiline(),
        setting.lenient(),
        setting.since());
  }

  static Kind kindOf(Class<?> valueType, Kind ofText) {
    return valueType.isRecord() ? Kind.OBJECT : KINDS.getOrDefault(valueType, ofText);
  }

  SettingDescription description() {
    return description;
  }

  Class<?> valueType() {
    return valueType;
  }

  @Nullable Object valueIn(Record settings) {
    return ReflectionUtils.invokeMethod(accessor, settings);
  }

  /** This component's part of {@link DeclaredSettings#complete}. */
  @Nullable Object complete(String prefix, Record bound, BinaryOperator<String> secrets) {
    String key = prefix + description.name();
    Object value = valueIn(bound);
    boolean required = setting.required() && !nullable && setting.sourceTypes().length == 0;
    if (required && ObjectUtils.isEmpty(value)) {
      throw new InvalidSettingException(key, "is required");
    }
    if (value == null) {
      return nullable ? null : whenUnset(key, secrets);
    }
    if (value instanceof Collection<?> entries) {
      checkSize(key, entries.size());
      List<Object> completed = new ArrayList<>();
      for (Object entry : entries) {
        // A set has lost its duplicates, so a position in it may not be the one written.
        String at = type == Set.class ? key : key + "[" + completed.size() + "]";
        completed.add(completeValue(at, entry, secrets));
      }
      return collect(completed);
    }
    if (value instanceof Map<?, ?> entries) {
      checkSize(key, entries.size());
      Map<Object, Object> completed = new LinkedHashMap<>();
      entries.forEach(
          (name, entry) -> completed.put(name, completeValue(key + "." + name, entry, secrets)));
      return Collections.unmodifiableMap(completed);
    }
    return completeValue(key, value, secrets);
  }

  private Object whenUnset(String key, BinaryOperator<String> secrets) {
    if (description.list()) {
      return collect(defaultValue == null ? List.of() : List.of(defaultValue));
    }
    if (description.map()) {
      return Map.of();
    }
    if (type.isRecord()) {
      return completeValue(key, DeclaredSettings.unset(type.asSubclass(Record.class)), secrets);
    }
    return defaultValue == null && type == String.class
        ? ""
        : Objects.requireNonNull(defaultValue, () -> key + " needs a default or @Nullable");
  }

  private Object completeValue(String key, Object value, BinaryOperator<String> secrets) {
    if (value instanceof Record section) {
      return DeclaredSettings.complete(key, section, secrets);
    }
    if (description.kind() == Kind.SECRET) {
      return secrets.apply(key, (String) value);
    }
    if ((min != null && compare(value, min) < 0) || (max != null && compare(value, max) > 0)) {
      String range =
          max == null ? "at least " + setting.min() : setting.min() + " to " + setting.max();
      String found = description.kind() == Kind.INTEGER ? ", not " + value : "";
      throw new InvalidSettingException(key, "must be " + range + found);
    }
    return value;
  }

  private void checkSize(String key, int size) {
    if (size > setting.maxEntries()) {
      throw new InvalidSettingException(
          key, "must have at most " + setting.maxEntries() + " entries, not " + size);
    }
  }

  Collection<Object> collect(List<Object> entries) {
    return type == Set.class ? Set.copyOf(entries) : List.copyOf(entries);
  }

  /** A URL, an expression or a long text may contain a secret. */
  String show(Object value) {
    if (value instanceof Record section) {
      return DeclaredSettings.toString(section);
    }
    return switch (description.kind()) {
      case SECRET, URL, EXPRESSION, OBJECT -> "***";
      case TEXT -> description.multiline() || description.map() ? "***" : value.toString();
      case DURATION, SIZE, INTEGER, NUMBER, BOOLEAN -> value.toString();
    };
  }

  private @Nullable Object parse(String text) {
    if (text.isEmpty()) {
      return null;
    }
    Object value = SettingValueParser.parse(valueType, text);
    return Objects.requireNonNull(value, () -> accessor + " cannot be " + text);
  }

  @SuppressWarnings("unchecked") // A limit is parsed as the type of the value.
  private static int compare(Object value, Object limit) {
    return ((Comparable<Object>) value).compareTo(limit);
  }

  static List<String> keywordsOf(Class<?> enumType) {
    return Arrays.stream(enumType.getEnumConstants())
        .map(constant -> ((Enum<?>) constant).name().toLowerCase(Locale.ROOT).replace('_', '-'))
        .toList();
  }

  private static @Nullable Object asJson(Kind kind, String text) {
    if (text.isEmpty()) {
      return null;
    }
    return kind == Kind.INTEGER || kind == Kind.NUMBER || kind == Kind.BOOLEAN
        ? SettingValueParser.yamlScalar(text)
        : text;
  }
}
