package dev.highwater.config;

import static dev.highwater.config.SettingDescription.uniform;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A key as {@link ExactBinder} takes it: with the declared spelling of each name, dots between
 * names, and brackets around indexes.
 *
 * @param setting the setting that has the key or an entry with it; null if there is none
 * @param correction the problem of a name that has another case or other dashes; null if none has
 */
public record SettingKey(
    String text, @Nullable SettingDescription setting, @Nullable String correction) {
  /** One name or index of a written key. In brackets, it may have dots and other brackets. */
  public static final Pattern PART =
      Pattern.compile("\\[((?:[^\\[\\]]++|\\[[^]]*+])++)]|([^.\\[\\]]++)");

  /** The brackets of an OAuth parameter such as {@code user[id]} belong to its name. */
  private static final Pattern FORM_FIELD =
      Pattern.compile("\\.[\\w-]+(?:\\[(?:[A-Za-z_][\\w-]*)?])++");

  /** Reads a key of a file, a document or a variable. Unknown names stay as they are. */
  public static SettingKey of(List<SettingDescription> settings, String written) {
    var text = new StringBuilder();
    SettingDescription setting = null;
    List<SettingDescription> candidates = settings;
    String correction = null;
    for (Matcher part = PART.matcher(written); part.find(); ) {
      String name = nameIn(part);
      if (name.chars().allMatch(c -> c >= '0' && c <= '9')) {
        text.append('[').append(name).append(']');
        continue;
      }
      text.append(text.isEmpty() ? "" : ".");
      if (setting != null && setting.map()) {
        text.append(name);
        continue;
      }
      setting =
          candidates.stream()
              .filter(one -> uniform(one.name()).equals(uniform(name)))
              .findFirst()
              .orElse(null);
      candidates = setting == null ? List.of() : setting.fields();
      text.append(setting != null ? setting.name() : name.contains(".") ? part.group() : name);
      if (setting != null && !setting.name().equals(name)) {
        correction = "has one spelling; write " + setting.name() + ", not " + name;
      }
      String rest = written.substring(part.end());
      if (name.equals("parameters") && FORM_FIELD.matcher(rest).matches()) {
        return new SettingKey(text + rest, setting, correction);
      }
    }
    return new SettingKey(text.toString(), setting, correction);
  }

  /** The name that {@link #PART} has found, without its brackets. */
  public static String nameIn(Matcher part) {
    return part.group(part.group(1) == null ? 2 : 1);
  }
}
