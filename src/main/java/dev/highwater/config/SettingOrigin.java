package dev.highwater.config;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.boot.origin.SystemEnvironmentOrigin;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.Resource;

/** Tells where and how a setting was written. */
public final class SettingOrigin {
  private SettingOrigin() {}

  /** For example {@code " (application.yml, line 3)"}; empty if unknown. */
  public static String inParentheses(@Nullable Origin origin) {
    return origin == null ? "" : " (" + describe(origin) + ")";
  }

  /**
   * Whether somebody wrote an empty text. An empty variable, an empty file of a config tree and a
   * YAML name without a value do not count, because a missing value looks the same.
   */
  public static boolean isWrittenAsEmpty(PropertySource<?> source, String name) {
    // A config tree's values are not Strings.
    return "".equals(source.getProperty(name))
        && !(OriginLookup.getOrigin(source, name) instanceof YamlFlattener.NullOrigin)
        && !(source instanceof SystemEnvironmentPropertySource);
  }

  /** Whether the value is YAML's empty map or list. */
  public static boolean isEmptyCollection(@Nullable Origin origin) {
    return origin instanceof YamlFlattener.EmptyCollectionOrigin;
  }

  private static String describe(Origin origin) {
    return switch (origin) {
      case TextResourceOrigin text when text.getResource() != null ->
          file(text.getResource())
              + (text.getLocation() == null ? "" : ", line " + (text.getLocation().getLine() + 1));
      case SystemEnvironmentOrigin variable -> "environment variable " + variable.getProperty();
      case PropertySourceOrigin source when source.getOrigin() != null ->
          describe(source.getOrigin());
      case PropertySourceOrigin source ->
          switch (source.getPropertySource().getName()) {
            case "commandLineArgs" -> "command line";
            case "systemProperties" -> "system property";
            default -> source.getPropertySource().getName();
          };
      default -> origin.toString();
    };
  }

  private static String file(Resource resource) {
    try {
      return resource.isFile() ? resource.getFile().toString() : named(resource);
    } catch (IOException e) {
      return named(resource);
    }
  }

  private static String named(Resource resource) {
    String name = resource.getFilename();
    return name == null ? resource.getDescription() : name;
  }
}
