package dev.highwater.sink;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads an HTTP sink's {@code headers} and {@code oauth2.parameters}, which may be written as
 * lists, as for curl or Kubernetes. Binding turns each item's index into a name.
 *
 * <p>An item that is not understood is a {@link Mistake}. In a stored source, which must load all
 * the same, it keeps that name.
 */
public final class SinkMapReader {
  /** The parameters that the token request sets itself. */
  public static final Set<String> RESERVED_PARAMETERS =
      Set.of("grant_type", "client_id", "client_secret", "scope", "audience");

  private static final String HEADERS = "headers";
  private static final String PARAMETERS = "oauth2.parameters";
  private static final Pattern ITEM = Pattern.compile("(\\d{1,3})(?:\\.(.+))?");
  private static final Pattern AUTHENTICATION =
      Pattern.compile("(?i)bearer[-_]*token|(basic|oauth2)[.\\[].+");

  /** The padding of a bare base64 value is no separator. */
  private static final Pattern HEADER_LINE = Pattern.compile("(?s)([^:=]+)(?::|=(?=[^=]))(.*)");

  /** A parameter's name may be a URN, so its colon needs a space. */
  private static final Pattern PARAMETER_LINE =
      Pattern.compile("(?s)([^\\s=]+?)(?::\\s|\\s*=(?=[^=]))(.*)");

  /**
   * A mistake. Neither part quotes what was written, which may be a secret.
   *
   * @param key relative to the sink
   */
  public record Mistake(String key, String problem) {}

  private final Map<String, String> entries = new LinkedHashMap<>();
  private final List<Mistake> mistakes = new ArrayList<>();

  /**
   * @param objection why a name cannot be sent, or null
   */
  private SinkMapReader(
      String key,
      Map<String, String> bound,
      Pattern line,
      Function<String, @Nullable String> objection) {
    Map<String, Map<String, String>> items = new TreeMap<>();
    bound.forEach(
        (name, value) -> {
          Matcher item = ITEM.matcher(name);
          if (item.matches()) {
            items
                .computeIfAbsent(item.group(1), _ -> new TreeMap<>())
                .put(item.group(2) == null ? "" : item.group(2), value);
          } else {
            entries.put(name, value);
          }
        });
    if (!entries.isEmpty() || !items.containsKey("0")) {
      entries.putAll(bound);
      if (bound.keySet().stream().anyMatch(name -> name.endsWith(".0"))) {
        mistakes.add(new Mistake(key, "has a list as a value; write one text for each name"));
      }
      return;
    }
    Set<String> taken = new HashSet<>();
    items.forEach(
        (index, fields) -> {
          Map<String, String> meant = meaningOf(fields, line);
          String problem = meant.isEmpty() ? "must be \"name: value\" or {name, value}" : null;
          for (String name : meant.keySet()) {
            if (problem == null) {
              problem = objection.apply(name);
            }
            if (problem == null && !taken.add(name.toLowerCase(Locale.ROOT))) {
              problem = "repeats the name of another entry";
            }
          }
          if (problem == null) {
            entries.putAll(meant);
          } else {
            mistakes.add(new Mistake(key + "[" + index + "]", problem));
            fields.forEach(
                (field, value) ->
                    entries.put(field.isEmpty() ? index : index + "." + field, value));
          }
        });
  }

  /**
   * Returns the headers to send.
   *
   * @param authenticates whether another setting sets {@code Authorization}
   */
  public static Map<String, String> headers(Map<String, String> bound, boolean authenticates) {
    return Map.copyOf(readHeaders(bound, authenticates).entries);
  }

  /** Returns the parameters to send. */
  public static Map<String, String> parameters(Map<String, String> bound) {
    return Map.copyOf(readParameters(bound).entries);
  }

  /** The fixed {@code Host} in the flat settings of a valid HTTP sink, or null. */
  public static @Nullable UrlHost fixedHostIn(Map<String, String> settings) {
    return UrlHost.fixedIn(below(HEADERS, settings));
  }

  /** Finds what would not be sent as meant, in the flat settings of an HTTP sink. */
  public static List<Mistake> mistakesIn(Map<String, String> settings) {
    boolean authenticates = settings.keySet().stream().anyMatch(AUTHENTICATION.asMatchPredicate());
    var all = new ArrayList<>(readHeaders(below(HEADERS, settings), authenticates).mistakes);
    all.addAll(readParameters(below(PARAMETERS, settings)).mistakes);
    return all;
  }

  private static SinkMapReader readHeaders(Map<String, String> bound, boolean authenticates) {
    return new SinkMapReader(
        HEADERS,
        bound,
        HEADER_LINE,
        name -> {
          if (!ForwardedHeaderSelector.isToken(name)) {
            return "does not start with a header name; write \"name: value\"";
          }
          if (name.equalsIgnoreCase("host")) {
            return "names Host, which needs headers to be a map of names and values";
          }
          if (ForwardedHeaderSelector.isReserved(name)) {
            return "names a reserved header";
          }
          return authenticates && name.equalsIgnoreCase("authorization")
              ? "names the header that the sink's authentication sets"
              : null;
        });
  }

  private static SinkMapReader readParameters(Map<String, String> bound) {
    return new SinkMapReader(
        PARAMETERS,
        bound,
        PARAMETER_LINE,
        name ->
            name.isBlank() || RESERVED_PARAMETERS.contains(name.toLowerCase(Locale.ROOT))
                ? "has an empty or reserved name"
                : null);
  }

  /** Empty if the item is not understood. A text has one field, without a name. */
  private static Map<String, String> meaningOf(Map<String, String> fields, Pattern line) {
    String text = fields.get("");
    if (text != null) {
      Matcher parts = line.matcher(text);
      return parts.matches() ? Map.of(parts.group(1).strip(), parts.group(2).strip()) : Map.of();
    }
    Map<String, String> anyCase = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    anyCase.putAll(fields);
    String name = anyCase.getOrDefault("name", anyCase.get("key"));
    String value = anyCase.get("value");
    if (name != null && value != null && fields.size() == 2) {
      return Map.of(name, value);
    }
    // Half of a pair, a pair with more fields, or a list as a value.
    return name != null || value != null || fields.keySet().stream().anyMatch(f -> f.endsWith(".0"))
        ? Map.of()
        : fields;
  }

  /** The entries of one map, named as the binder names them. */
  private static Map<String, String> below(String map, Map<String, String> settings) {
    Map<String, String> found = new TreeMap<>();
    settings.forEach(
        (key, value) -> {
          String dotted = key.replaceAll("\\[(\\d+)]", ".$1");
          if (dotted.regionMatches(true, 0, map + ".", 0, map.length() + 1)) {
            found.put(dotted.substring(map.length() + 1), value);
          }
        });
    return found;
  }
}
