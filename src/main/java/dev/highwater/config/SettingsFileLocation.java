package dev.highwater.config;

import java.nio.file.Path;
import java.util.regex.Pattern;

/** Names a settings file to Spring Boot, which reads a location as a URL. */
public final class SettingsFileLocation {
  private static final Pattern SPECIAL_IN_URL = Pattern.compile("[%#?\\[\\]]");

  private SettingsFileLocation() {}

  /** Other paths stay as they were typed, since errors quote the location. */
  public static String of(String path) {
    return "file:"
        + (SPECIAL_IN_URL.matcher(path).find() ? Path.of(path).toUri().getRawPath() : path);
  }
}
