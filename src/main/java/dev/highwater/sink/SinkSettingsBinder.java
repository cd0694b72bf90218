package dev.highwater.sink;

import dev.highwater.config.DeclaredSettings;
import dev.highwater.config.ExactBinder;
import dev.highwater.config.InvalidSettingException.UnknownKeyException;
import dev.highwater.config.Setting;
import dev.highwater.config.SettingDescription;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Binds a sink's flat settings to its transport's record with {@link ExactBinder}.
 *
 * <p>An error is one line that starts with the key. It has neither the value nor a cause, since the
 * value may be a secret.
 */
public final class SinkSettingsBinder {
  private SinkSettingsBinder() {}

  /**
   * Binds {@code settings} to {@code type}.
   *
   * @param type a record of {@linkplain Setting declared} settings
   * @param settings keys dotted and indexed as in a properties file; secrets are resolved
   * @throws IllegalArgumentException if a key is unknown, missing or invalid
   */
  public static <T extends Record> T bind(Class<T> type, Map<String, String> settings) {
    return bind(type, settings, Set.of());
  }

  /**
   * Binds the settings of a type that does not take all {@link CommonSinkSettings}.
   *
   * @param refused their names, which an error must not offer
   */
  public static <T extends Record> T bind(
      Class<T> type, Map<String, String> settings, Set<String> refused) {
    settings.keySet().forEach(key -> checkKnown(type, key, refused));
    return DeclaredSettings.complete("", ExactBinder.bind(type, settings), (_, secret) -> secret);
  }

  /** Rejects a setting. The message starts with the key and must not quote a secret. */
  public static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }

  private static void checkKnown(Class<? extends Record> type, String key, Set<String> refused) {
    List<SettingDescription> own = DeclaredSettings.describe(type);
    String first = key.split("[.\\[]", 2)[0];
    if (own.stream().noneMatch(setting -> setting.name().equals(first))) {
      throw new UnknownKeyException(
          key,
          "is not a setting of this type of sink; "
              + (own.isEmpty()
                  ? "it has none of its own"
                  : "valid settings: " + DeclaredSettings.namesOf(type))
              + (refused.isEmpty() ? "; every sink also takes " : "; it also takes ")
              + DeclaredSettings.describe(CommonSinkSettings.class).stream()
                  .map(SettingDescription::name)
                  .filter(name -> !refused.contains(name))
                  .sorted()
                  .collect(Collectors.joining(", ")));
    }
  }
}
