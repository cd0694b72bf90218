package dev.highwater.source.config;

import dev.highwater.config.SettingOrigin;
import dev.highwater.config.SettingValueParser;
import dev.highwater.source.SourceConfigurationException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;

/**
 * Refuses a configured Basic password that is empty without being written so, as from an empty
 * variable. An API key is often sent as the user name with no password, but a source that lost its
 * password would accept anyone who knows the user name.
 *
 * @param source the source's full setting name
 * @param slice its settings as written
 */
record EmptyPasswordCheck(ConfigurationPropertyName source, PropertySlice slice) {
  private static final Pattern INNERMOST_PLACEHOLDER = Pattern.compile("\\$\\{[^{}]*}");

  /**
   * Compares the bound settings with what was written.
   *
   * @throws SourceConfigurationException at the first such password
   */
  void check(SourceProperties bound) {
    if (bound.type() != null && SettingValueParser.keyword(bound.type()).equals("basic")) {
      checkLogins(bound.secrets());
    }
    checkSinks(bound.sinks());
  }

  private void checkLogins(@Nullable List<String> logins) {
    for (int i = 0; logins != null && i < logins.size(); i++) {
      String login = logins.get(i);
      if (login.indexOf(':') != login.length() - 1) {
        continue;
      }
      // A single secret may be written without a list.
      ConfigurationProperty written = find("secrets[" + i + "]", "secrets");
      if (written != null && hasPasswordAfterColon(written.getValue().toString().strip())) {
        throw new SourceConfigurationException(
            written.getName().toString(),
            "has an empty password, because the ${…} after its colon is empty; set what it names,"
                + " or end the secret with the colon to have no password");
      }
    }
  }

  /**
   * False if the colon itself comes from a placeholder, whose value is then all there is to see.
   */
  private static boolean hasPasswordAfterColon(String written) {
    String literal = written;
    while (INNERMOST_PLACEHOLDER.matcher(literal).find()) {
      literal = INNERMOST_PLACEHOLDER.matcher(literal).replaceAll("x");
    }
    return literal.contains(":") && !literal.endsWith(":");
  }

  private void checkSinks(@Nullable List<Map<String, String>> sinks) {
    for (int i = 0; sinks != null && i < sinks.size(); i++) {
      String key = "sinks[" + i + "].basic.password";
      if (sinks.get(i).entrySet().stream()
          .anyMatch(e -> SinkDefinitionParser.isEmptyBasicPassword(e.getKey(), e.getValue()))) {
        ConfigurationProperty written = find(key);
        if (written == null || !SettingOrigin.isWrittenAsEmpty(written)) {
          throw new SourceConfigurationException(
              source.append(key).toString(),
              "is empty; set it, or to send no password write \"\" in the settings file itself");
        }
      }
    }
  }

  /** The first of these settings in the property source of highest precedence that has one. */
  private @Nullable ConfigurationProperty find(String... keys) {
    for (ConfigurationPropertySource properties : slice.sources()) {
      for (String key : keys) {
        ConfigurationProperty found = properties.getConfigurationProperty(source.append(key));
        if (found != null) {
          return found;
        }
      }
    }
    return null;
  }
}
