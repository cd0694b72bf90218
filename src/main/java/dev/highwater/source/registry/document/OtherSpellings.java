package dev.highwater.source.registry.document;

import dev.highwater.config.SettingDescription;
import dev.highwater.sink.SinkMapReader;
import dev.highwater.source.registry.document.SourceDocument.InvalidDocumentException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Rewrites a stored value in the form that an edit has chosen. A mask does not show whether a list
 * was written as text, or a map as a list.
 */
final class OtherSpellings {
  /** An item that was not understood keeps its index as its name. */
  private static final Pattern UNFIT_NAME = Pattern.compile("^\\d{1,3}(\\.|$)|[\\[\\]]");

  private OtherSpellings() {}

  /** The entries of a list that is written as one text, as the binders read it. */
  static List<String> asList(String key, String text) {
    return text.isEmpty() && SecretMaskDetector.isSecretList(key)
        ? List.of()
        : Stream.of(text.split(",", -1)).map(String::strip).toList();
  }

  /**
   * Returns the list itself unless it is one that a sink reads as a map.
   *
   * @throws InvalidDocumentException if a map cannot say the same
   */
  static Object asMap(String key, List<?> list) throws InvalidDocumentException {
    Map<String, String> bound = new LinkedHashMap<>();
    for (int i = 0; i < list.size(); i++) {
      String index = Integer.toString(i);
      if (list.get(i) instanceof Map<?, ?> fields) {
        fields.forEach((name, value) -> bound.put(index + "." + name, value.toString()));
      } else {
        bound.put(index, list.get(i).toString());
      }
    }
    Map<String, String> entries =
        switch (DocumentSettings.pathOf(key)) {
          case "sinks.headers" -> SinkMapReader.headers(bound, false);
          case "sinks.oauth2.parameters" -> SinkMapReader.parameters(bound);
          default -> null;
        };
    if (entries == null) {
      return list;
    }
    if (entries.keySet().stream().anyMatch(UNFIT_NAME.asPredicate())
        || entries.keySet().stream().map(SettingDescription::uniform).distinct().count()
            < entries.size()) {
      throw new InvalidDocumentException(
          key, "is stored as a list that a map cannot hold; write the whole value");
    }
    return entries;
  }
}
