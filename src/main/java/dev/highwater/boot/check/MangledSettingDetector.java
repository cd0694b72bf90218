package dev.highwater.boot.check;

import dev.highwater.config.PlaceholderException;
import dev.highwater.config.PlaceholderExpander;
import dev.highwater.config.UnlistedSourcesPropertySource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Finds settings that Java or Spring Boot alters before we can read them. They do not stop a start.
 */
final class MangledSettingDetector {
  private static final int MAX_WARNINGS = 20;
  private static final Pattern SOURCE =
      Pattern.compile("highwater\\.(tenants\\.[^.\\[]+\\.)?sources\\.[^.\\[]+");
  private static final Pattern DROPPED = Pattern.compile("[^\\w.-]");

  /** Lists that protect a source or sink, as one text. */
  private static final Pattern PROTECTION =
      Pattern.compile(".*\\.(?:(allow[-_]?[fF]rom|jwt\\.email)|sinks\\[\\d+]\\.secrets)");

  private MangledSettingDetector() {}

  static List<String> of(ConfigurableEnvironment environment) {
    List<String> warnings = new ArrayList<>();
    Set<String> sources = new LinkedHashSet<>();
    for (PropertySource<?> properties : environment.getPropertySources()) {
      if (properties instanceof UnlistedSourcesPropertySource file) {
        file.hidden().keySet().stream()
            .map(SOURCE::matcher)
            .filter(Matcher::lookingAt)
            .forEach(source -> sources.add(source.group()));
        file.hidden()
            .forEach((name, value) -> addIfWeakened(warnings, name, value.toString(), environment));
      } else if (properties instanceof SystemEnvironmentPropertySource variables) {
        variables
            .getSource()
            .forEach(
                (name, value) -> {
                  if (value.toString().contains("\uFFFD")) {
                    warnings.add(
                        "Environment variable "
                            + name
                            + " cannot be decoded in this locale; if a setting uses it, set LC_ALL=C.UTF-8");
                  }
                });
      }
    }
    Map<String, String> byUniformName = new HashMap<>();
    for (String source : sources) {
      String read = DROPPED.matcher(source).replaceAll("");
      if (!read.equals(source)) {
        warnings.add(source + " is read as " + read + "; use only a-z, 0-9 and - in a name");
      }
      String twin = byUniformName.putIfAbsent(read.replace("-", ""), source);
      if (twin != null) {
        warnings.add(
            twin
                + " and "
                + source
                + " differ only in dashes, so environment variables set both, as does a name without a type of its own");
      }
    }
    return warnings.stream().limit(MAX_WARNINGS).toList();
  }

  /** The binder reads an empty text as an empty list, and splits any other at its commas. */
  private static void addIfWeakened(
      List<String> warnings, String name, String written, ConfigurableEnvironment environment) {
    Matcher setting = PROTECTION.matcher(name);
    if (!setting.matches() || written.isEmpty()) {
      return;
    }
    String text;
    try {
      text = String.valueOf(new PlaceholderExpander(environment).resolve(name, written));
    } catch (PlaceholderException reportedWhenBound) {
      return;
    }
    boolean isSecret = setting.group(1) == null;
    if (text.isBlank()) {
      warnings.add(
          name
              + " is empty, so "
              + (isSecret ? "deliveries are not signed" : "it restricts nothing"));
    } else if (isSecret && text.contains(",")) {
      warnings.add(name + " has a comma, so each piece is a secret of its own; write a list");
    }
  }
}
