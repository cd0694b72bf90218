package dev.highwater.boot.check;

import static dev.highwater.config.SettingDescription.uniform;

import dev.highwater.config.PlaceholderException;
import dev.highwater.config.PlaceholderExpander;
import dev.highwater.config.SettingOrigin;
import dev.highwater.config.UnlistedSourcesPropertySource;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/**
 * Finds settings in files that do less than they seem to, because their text is split at commas or
 * lacks quotes. Either may be meant, so they are not refused.
 */
final class WeakenedSettingDetector {
  private static final String SINK_SECRETS = ".*\\.sinks\\[\\d+]\\.secrets";
  private static final String ROLES = "access\\.oidc\\.(admins|operators|viewers)";

  private static final Pattern WATCHED =
      Pattern.compile("highwater\\.(%s|%s)".formatted(SINK_SECRETS, ROLES));

  private static final Pattern BODY =
      Pattern.compile("highwater\\..*\\.(response|transform)\\.body");

  private WeakenedSettingDetector() {}

  static List<String> of(ConfigurableEnvironment environment) {
    List<String> warnings = new ArrayList<>();
    for (PropertySource<?> source : environment.getPropertySources()) {
      Object unwrapped =
          source instanceof UnlistedSourcesPropertySource file ? file.getSource() : source;
      if (unwrapped instanceof OriginTrackedMapPropertySource file) {
        for (String name : file.getPropertyNames()) {
          String fault =
              WATCHED.matcher(uniform(name)).matches()
                  ? faultOf(name, String.valueOf(file.getProperty(name)), environment)
                  : null;
          if (fault != null) {
            warnings.add(name + fault);
          } else if (BODY.matcher(name).matches()
              && SettingOrigin.isEmptyCollection(file.getOrigin(name))) {
            warnings.add(name + " is empty, because YAML does not read {} or [] as text; quote it");
          }
        }
      }
    }
    return warnings;
  }

  private static @Nullable String faultOf(
      String name, String written, ConfigurableEnvironment environment) {
    String text;
    try {
      text = String.valueOf(new PlaceholderExpander(environment).resolve(name, written));
    } catch (PlaceholderException reportedWhenBound) {
      return null;
    }
    // Roles are often listed with commas, but a group's distinguished name has them too.
    boolean isOneValue =
        name.matches(SINK_SECRETS) || (name.matches("highwater\\." + ROLES) && text.contains("="));
    return isOneValue && text.contains(",")
        ? " has a comma, so each piece counts by itself; write a list, in brackets"
        : null;
  }
}
