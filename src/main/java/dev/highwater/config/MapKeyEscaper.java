package dev.highwater.config;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Keeps the names of headers and OAuth parameters as typed. */
public final class MapKeyEscaper {
  /** A header's name with a colon is kept, and so refused: what follows the colon is its value. */
  private static final Pattern ENTRY =
      Pattern.compile(
          "((?:^|]\\.|\\.traces\\.|(?:^|\\.)transform\\.)headers(?=\\.(?:[\\w!#$%&'*+.^`|~-]+$|[^:]*:.))|oauth2\\.parameters)\\.([^\\[\\]]+)$");

  /** A form field such as {@code user[id]}. With a number in the brackets it is a list's item. */
  private static final Pattern FORM_FIELD =
      Pattern.compile("(oauth2\\.parameters)\\.([\\w-]+(?:\\[(?:[A-Za-z_][\\w-]*)?])+)$");

  private static final Pattern ALTERED =
      Pattern.compile(
          "(?s)(highwater\\..*?]\\.(?:(?:transform\\.)?headers|oauth2\\.parameters))(?:\\[\\d+])?\\.(?![\\w.-]+(?:\\[\\d+])*$).+");

  private static final Pattern SAFE = Pattern.compile("[\\w.-]+");

  private MapKeyEscaper() {}

  static boolean isEntry(String property) {
    return property.contains("headers.") || property.contains("parameters.");
  }

  /** Puts the key in brackets if Spring Boot would otherwise drop some of its characters. */
  public static String protect(String property) {
    if (!isEntry(property)) {
      return property;
    }
    Matcher field = FORM_FIELD.matcher(property);
    if (field.find()) {
      return property.substring(0, field.end(1)) + '[' + field.group(2) + ']';
    }
    Matcher entry = ENTRY.matcher(property);
    return entry.find() && !SAFE.matcher(entry.group(2)).matches()
        ? property.substring(0, entry.end(1)) + '[' + entry.group(2) + ']'
        : property;
  }

  /** The sink's map in which Spring Boot changes this property's key, or null if it keeps it. */
  public static @Nullable String mapThatAlters(String property) {
    Matcher altered = ALTERED.matcher(property);
    return altered.matches() ? altered.group(1) : null;
  }
}
