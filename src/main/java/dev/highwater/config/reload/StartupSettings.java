package dev.highwater.config.reload;

import dev.highwater.config.PlaceholderExpander;
import dev.highwater.config.SecretResolver;
import dev.highwater.config.SettingsErrorMasker;
import dev.highwater.config.UnreadableSecretException;
import dev.highwater.config.WatchedFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;

/**
 * The settings that only a restart applies, with the content of the secret files that they name.
 */
final class StartupSettings {
  private static final Pattern SETTING =
      Pattern.compile("(highwater|server|management|logging|spring(?!\\.config\\.))\\..*");
  private static final String TOKENS = "highwater.access.tokens";

  private final Map<ConfigurationPropertyName, String> values = new HashMap<>();

  StartupSettings(Environment environment, WatchedFiles files) {
    var placeholders = new PlaceholderExpander(environment);
    for (var source : ConfigurationPropertySources.get(environment)) {
      if (!(source instanceof IterableConfigurationPropertySource names)) {
        continue;
      }
      boolean isFile =
          source.getUnderlyingSource() instanceof PropertySource<?> file
              && EnvironmentLoader.isFile(file);
      for (ConfigurationPropertyName name : names) {
        String key = name.toString();
        // Libraries add system properties while they run.
        boolean counts = isFile ? SETTING.matcher(key).matches() : key.startsWith("highwater.");
        ConfigurationProperty property =
            counts && !key.startsWith(TOKENS) && !ReloadableSettings.isReloadable(key)
                ? source.getConfigurationProperty(name)
                : null;
        // Nothing checks Spring's names, and one without a value may be a piece of a secret.
        if (property != null && (key.startsWith("highwater.") || !"".equals(property.getValue()))) {
          values.computeIfAbsent(
              name, _ -> withFileContent(key, expand(property, placeholders), files));
        }
      }
    }
  }

  private static String expand(ConfigurationProperty property, PlaceholderExpander placeholders) {
    Object value = property.getValue();
    // The expander checks the size of a config tree's file, and leaves its text as it is.
    String written =
        String.valueOf(value instanceof String ? value : placeholders.resolvePlaceholders(value));
    return written.contains("${random.")
        ? written
        : String.valueOf(placeholders.resolvePlaceholders(written));
  }

  private static String withFileContent(String key, String value, WatchedFiles files) {
    Path file = key.startsWith("highwater.") ? SecretResolver.fileOf(value) : null;
    if (file == null || !Files.isRegularFile(file)) {
      return value;
    }
    files.add(file);
    try {
      return value + "\n" + SecretResolver.resolve(key, value).hashCode();
    } catch (UnreadableSecretException _) {
      return value;
    }
  }

  /** The sorted names of the settings that differ. */
  List<String> differences(StartupSettings other) {
    return Stream.concat(values.keySet().stream(), other.values.keySet().stream())
        .distinct()
        .filter(name -> !Objects.equals(values.get(name), other.values.get(name)))
        .map(ConfigurationPropertyName::toString)
        .map(SettingsErrorMasker::maskOption)
        .sorted()
        .toList();
  }
}
