package dev.highwater;

import dev.highwater.config.SettingsErrorMasker;
import dev.highwater.config.SettingsFileLocation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of a start or a check. Spring ignores what it does not know, so this finds the
 * settings files and the mistakes first. Messages leave out values, as they may be secrets.
 */
final class LaunchArguments {
  static final String JSON = "--json";
  static final List<String> CHECKS =
      List.of("--check", "--verify-store", "--verify-backup", "--verify-archive");

  private static final String CONFIG = "--config";
  private static final List<String> SWITCHES = List.of(JSON, "--debug", "--trace");
  private static final Pattern SETTINGS_FILE = Pattern.compile("(?i).*\\.(ya?ml|properties)");
  private static final Pattern FILE_SETTING =
      Pattern.compile("(?i)--spring\\.config\\.(additional[-_]?location|location|import)");

  private static final Pattern BARE_SETTING = Pattern.compile("--[^=]+\\.[^=]+");
  private static final Pattern WITH_ONE_DASH =
      Pattern.compile("-D?(highwater|spring|server|management|logging)\\..*");

  private final List<String> checks = new ArrayList<>();
  private final List<String> files = new ArrayList<>();
  private final List<String> settings = new ArrayList<>();
  private final List<String> mistakes = new ArrayList<>();

  LaunchArguments(List<String> arguments) {
    boolean isCheck = hasCheck(arguments);
    String previous = "";
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      if (argument.startsWith("-")) {
        String next = i + 1 < arguments.size() ? arguments.get(i + 1) : "-";
        // With its value ignored, Spring would read the setting as empty, and hide a file's.
        if (isCheck
            || next.isBlank()
            || next.startsWith("-")
            || !BARE_SETTING.matcher(argument).matches()) {
          addOption(argument, !next.startsWith("-"));
        }
      } else if (previous.equals(CONFIG)
          || (isCheck
              && !argument.isBlank()
              && (isSettingsFile(argument) || !mayTakeValue(previous)))) {
        files.add(argument);
      } else if (!argument.isBlank()) {
        mistakes.add(
            "Argument "
                + (i + 1)
                + " is not a setting. Write --SETTING=VALUE without spaces, name a settings file"
                + " with --config, or put the command first.");
      }
      previous = argument;
    }
    if (checks.stream().distinct().count() > 1) {
      mistakes.add("Run " + String.join(" and ", checks) + " one at a time.");
    }
  }

  static boolean hasCheck(List<String> arguments) {
    return !Collections.disjoint(arguments.stream().map(LaunchArguments::nameOf).toList(), CHECKS);
  }

  static boolean isSettingsFile(String argument) {
    return SETTINGS_FILE.matcher(argument).matches();
  }

  private static String nameOf(String argument) {
    return argument.split("=", 2)[0];
  }

  private static boolean mayTakeValue(String option) {
    return option.startsWith("-")
        && !option.contains("=")
        && !CHECKS.contains(option)
        && !SWITCHES.contains(option);
  }

  private void addOption(String argument, boolean wordFollows) {
    String name = nameOf(argument);
    String value = argument.substring(Math.min(name.length() + 1, argument.length()));
    boolean hasValue = !name.equals(argument);
    if (CHECKS.contains(name) && (!hasValue || isSettingsFile(value))) {
      checks.add(name);
      if (hasValue) {
        files.add(value);
      }
    } else if (CHECKS.contains(name)) {
      checks.add(name);
      mistakes.add(name + " takes no value but the name of a settings file.");
    } else if (name.equals(CONFIG)) {
      if (!value.isEmpty()) {
        files.add(value);
      } else if (hasValue || !wordFollows) {
        mistakes.add("--config needs the name of a settings file.");
      }
    } else if (!argument.equals(JSON)) {
      settings.add(argument);
      inspect(name, hasValue ? value : null);
    }
  }

  private void inspect(String name, @Nullable String value) {
    if (WITH_ONE_DASH.matcher(name).matches()) {
      mistakes.add(
          SettingsErrorMasker.maskOption(name)
              + " has no effect here. Write --SETTING=VALUE, or put Java's options in JAVA_OPTS.");
    } else if (value == null) {
      if (name.matches("--[A-Za-z][A-Za-z-]*|-(c|v|version|help|check|config)")
          && !SWITCHES.contains(name)) {
        mistakes.add("Unknown option " + name + ". A command's options follow the command.");
      }
    } else if (isSettingsFile(value)
        && name.matches("--?[a-z].*")
        && !name.matches("--(highwater|logging)\\..*")
        && !FILE_SETTING.matcher(name).matches()) {
      mistakes.add(name + " does not name a settings file; use --config=FILE.");
    }
  }

  /** The check to run, or null to start a node. */
  @Nullable String check() {
    return checks.isEmpty() ? null : checks.getFirst();
  }

  /** Describes the first argument that cannot have an effect, such as {@code --chek}. */
  @Nullable String mistake() {
    return mistakes.isEmpty() ? null : mistakes.getFirst();
  }

  /**
   * The arguments for Spring, which joins repeated locations.
   *
   * @throws IllegalArgumentException if a settings file cannot be read
   */
  String[] forSpring() {
    return Stream.concat(
            settings.stream(),
            files.stream().map(file -> "--spring.config.additional-location=" + locationOf(file)))
        .toArray(String[]::new);
  }

  private static String locationOf(String file) {
    Path path = Path.of(file);
    if (file.matches(".*[,;*].*")) {
      throw new IllegalArgumentException(
          "The name of a settings file must not contain a comma, semicolon or asterisk.");
    }
    if (Files.isDirectory(path)) {
      if (Stream.of("yml", "yaml", "properties")
          .noneMatch(extension -> Files.exists(path.resolve("application." + extension)))) {
        throw new IllegalArgumentException("The directory " + file + " has no application.yml.");
      }
      return SettingsFileLocation.of(path + "/");
    }
    if (!Files.isReadable(path)) {
      throw new IllegalArgumentException(
          "The settings file "
              + (isSurelyPath(file) ? file : "that an argument names")
              + (Files.exists(path) ? " cannot be read." : " does not exist."));
    }
    return SettingsFileLocation.of(file) + (isSettingsFile(file) ? "" : "[.yml]");
  }

  /** A stray word may be a key in Base64, which has slashes too, or a URL with a password. */
  private static boolean isSurelyPath(String word) {
    return !word.contains("://")
        && (isSettingsFile(word)
            || (word.contains("/") && !word.matches("[A-Za-z0-9+/]{22,}={0,2}")));
  }
}
