package dev.highwater.source.registry.document;

import dev.highwater.config.SettingValueParser;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Looks up a stored document's settings in every spelling that the binder accepts, without
 * validating it. Paths are dotted and leave out list indexes: {@code sinks.success.when}.
 */
public final class DocumentSettings {
  private static final Pattern DELIMITER = Pattern.compile("[.\\[\\]]+");
  private static final Pattern IGNORED = Pattern.compile("[^a-z0-9]");
  private static final Pattern INDEX = Pattern.compile("[0-9]*");
  private static final Pattern SINK = Pattern.compile("(?i)sinks\\W+([0-9]+)");

  private final Map<String, List<String>> valuesByPath = new HashMap<>();
  private final Map<String, Object> flat;

  private DocumentSettings(Map<String, Object> flat) {
    this.flat = flat;
    flat.forEach(
        (key, value) ->
            valuesByPath
                .computeIfAbsent(pathOf(key), _ -> new ArrayList<>())
                .add(value.toString()));
  }

  /** A corrupt document has no settings. */
  public static DocumentSettings of(byte[] document) {
    return new DocumentSettings(SourceDocument.parseOrEmpty(document).flat());
  }

  /** The settings of each sink of this type on its own, under the same paths. */
  public Stream<DocumentSettings> sinksOfType(String type) {
    Map<String, Map<String, Object>> sinks = new HashMap<>();
    flat.forEach(
        (key, value) -> {
          Matcher sink = SINK.matcher(key);
          if (sink.lookingAt()) {
            sinks.computeIfAbsent(sink.group(1), _ -> new HashMap<>()).put(key, value);
          }
        });
    return sinks.values().stream()
        .map(DocumentSettings::new)
        .filter(sink -> sink.has("sinks.type", type));
  }

  /** Whether the setting, or any below it, is present. */
  public boolean has(String path) {
    String wanted = pathOf(path);
    return valuesByPath.keySet().stream()
        .anyMatch(key -> key.equals(wanted) || key.startsWith(wanted + "."));
  }

  /** Whether the setting is this keyword, or is a list that has it, also as text with commas. */
  public boolean has(String path, String keyword) {
    return valuesByPath.getOrDefault(pathOf(path), List.of()).stream()
        .flatMap(value -> Stream.of(value.split(",", -1)))
        .map(SettingValueParser::keyword)
        .anyMatch(SettingValueParser.keyword(keyword)::equals);
  }

  /** A key in any spelling as lower-case letters, digits and dots, without list indexes. */
  static String pathOf(String key) {
    return DELIMITER
        .splitAsStream(key.toLowerCase(Locale.ROOT))
        .map(name -> IGNORED.matcher(name).replaceAll(""))
        .filter(name -> !INDEX.matcher(name).matches())
        .collect(Collectors.joining("."));
  }
}
