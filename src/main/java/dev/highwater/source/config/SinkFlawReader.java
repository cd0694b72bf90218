package dev.highwater.source.config;

import dev.highwater.config.InvalidSettingException;
import dev.highwater.config.MonthUnitCheck;
import dev.highwater.config.SecretResolver;
import dev.highwater.config.Setting;
import dev.highwater.config.SettingDescription;
import dev.highwater.config.SettingFlaws;
import dev.highwater.sink.SinkMapReader;
import dev.highwater.source.SourceConfigurationException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The {@linkplain SettingFlaws flaws} and old spellings that a stored sink may have. In a file or
 * an API write, each of them throws a {@link SourceConfigurationException}.
 *
 * @param sink the sink's full key
 */
record SinkFlawReader(String sink) {
  /** Takes a value that is not resolved as a secret, and returns it as the binders take it. */
  String read(String key, @Nullable SettingDescription setting, String value) {
    if (setting != null && setting.kind() == Setting.Kind.DURATION) {
      try {
        MonthUnitCheck.check(sink + "." + key, value);
      } catch (InvalidSettingException e) {
        throw new SourceConfigurationException(e.key(), e.problem(), e);
      }
    }
    // A stored sink sends the text itself.
    if (setting != null && setting.lenient() && SecretResolver.namesFile(value)) {
      report(key, "starts with file:, but no file is read here; give the value itself");
    }
    String plain =
        switch (key) {
          case "retry.factor" -> value.replaceFirst("(?i)^([\\s+\\d.]+)[df]\\s*$", "$1");
          case "retry.attempts", "breaker.failures" ->
              value.matches("(?!\\d+$)\\p{Nd}{1,9}") ? Integer.valueOf(value).toString() : value;
          case "inline-max", "inflate-max" ->
              value.replaceFirst("^\\s*\\+(?=\\d+ *[KMGT]?B\\s*$)", "");
          default -> value;
        };
    if (!plain.equals(value)) {
      report(key, "must be written as " + plain);
    }
    return plain;
  }

  /** For an HTTP sink. A stored one sends such an entry with its index as its name. */
  void checkMaps(Map<String, String> settings) {
    SinkMapReader.mistakesIn(settings).forEach(mistake -> report(mistake.key(), mistake.problem()));
  }

  private void report(String key, String problem) {
    if (!SettingFlaws.tolerates(sink + "." + key, problem)) {
      throw new SourceConfigurationException(sink + "." + key, problem);
    }
  }
}
