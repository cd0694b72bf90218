package dev.highwater.config;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Setting} together with what its component implies. The console's form gets it as JSON.
 *
 * @param fields the nested settings, if the kind is {@code OBJECT}
 * @param list whether it is a list of values of the kind
 * @param map whether it is a map from names to values of the kind
 */
public record SettingDescription(
    String name,
    String title,
    String help,
    Setting.Kind kind,
    List<SettingDescription> fields,
    boolean list,
    boolean map,
    List<String> values,
    List<String> keywords,
    @Nullable Object defaultValue,
    @Nullable Object example,
    boolean required,
    List<String> sourceTypes,
    boolean main,
    @Nullable String group,
    boolean multiline,
    @JsonIgnore boolean lenient,
    @JsonIgnore FeatureLevel since) {
  private static final Pattern END_OF_NAME = Pattern.compile("]?(?:\\[\\d+])*(?:\\.?\\[|\\.|$)");
  private static final Pattern INDEX = Pattern.compile("^\\d+(]?\\.|]?$)");

  /**
   * Returns the setting that a key such as {@code oauth2.clientSecret}, {@code secrets[0]} or
   * {@code headers.x-api-key} sets, in any spelling that the binder accepts; null if there is none.
   */
  public static @Nullable SettingDescription find(List<SettingDescription> settings, String key) {
    String[] parts = END_OF_NAME.split(key.startsWith("[") ? key.substring(1) : key, 2);
    String name = uniform(parts[0]);
    for (SettingDescription setting : settings) {
      if (uniform(setting.name).equals(name)) {
        String rest = parts.length == 1 ? "" : INDEX.matcher(parts[1]).replaceFirst("");
        return rest.isEmpty() || setting.fields.isEmpty() ? setting : find(setting.fields, rest);
      }
    }
    return null;
  }

  /** The same setting with these nested ones. */
  public SettingDescription withFields(List<SettingDescription> nested) {
    return new SettingDescription(
        name,
        title,
        help,
        kind,
        nested,
        list,
        map,
        values,
        keywords,
        defaultValue,
        example,
        required,
        sourceTypes,
        main,
        group,
        multiline,
        lenient,
        since);
  }

  /** Says what to write instead of a section or a list. */
  public String describeOneValue() {
    return example == null ? "one value" : "one value, such as " + example;
  }

  /** {@code max-connections}, {@code maxConnections} and {@code MAX_CONNECTIONS} are one name. */
  public static String uniform(String name) {
    return name.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
  }
}
