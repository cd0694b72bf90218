package dev.highwater.source.registry.document;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.highwater.config.SettingsErrorMasker;
import dev.highwater.source.registry.SourceChangeOutcome.Invalid;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * A source definition submitted as JSON, with the same keys as in the configuration. Parsing is
 * strict, bounded and linear; it rejects nulls, trailing content and duplicate keys in any
 * spelling.
 *
 * @param tree maps, lists, strings and booleans; numbers keep their written form
 */
public record SourceDocument(Map<String, Object> tree) {
  public static final int MAX_BYTES = 64 * 1024;

  private static final int MAX_DEPTH = 16;
  private static final int MAX_VALUES = 2_000;
  private static final int MAX_LIST_SIZE = 256;
  private static final int MAX_OBJECTS_PER_LIST = 64;
  private static final int MAX_NAME_LENGTH = 200;

  /** A name that needs no brackets in a dotted key. */
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_-]+");

  /** Name canonicalization is off, because tenants would share its table. */
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
          .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
          .build();

  /** The document is malformed or has an invalid setting. */
  public static final class InvalidDocumentException extends Exception {
    private static final long serialVersionUID = 1L;
    private final transient Invalid invalid;

    public InvalidDocumentException(String key, String problem) {
      var keys = Stream.of(key.split(", ", -1)).map(SettingsErrorMasker::maskName);
      this(new Invalid(keys.collect(Collectors.joining(", ")), problem));
    }

    private InvalidDocumentException(Invalid invalid) {
      super(invalid.key() + ": " + invalid.problem());
      this.invalid = invalid;
    }

    public Invalid invalid() {
      return invalid;
    }
  }

  /**
   * Parses a document.
   *
   * @throws InvalidDocumentException if invalid; the message never quotes a value
   */
  public static SourceDocument parse(byte[] json) throws InvalidDocumentException {
    return parse(json, null);
  }

  /**
   * Returns a submitted document without the settings that are null, which is how Go and Java
   * clients write an empty list or an unset field. Release 1.0.0 could not read them once stored.
   */
  public static byte[] withoutNulls(byte[] json) throws InvalidDocumentException {
    List<String> dropped = new ArrayList<>();
    SourceDocument document = parse(json, dropped);
    return dropped.isEmpty() ? json : document.toJson();
  }

  /**
   * @param dropped receives the keys that are null; without it, they are refused
   */
  private static SourceDocument parse(byte[] json, @Nullable List<String> dropped)
      throws InvalidDocumentException {
    if (json.length > MAX_BYTES) {
      throw new InvalidDocumentException(
          "", "has " + json.length + " bytes; at most " + MAX_BYTES + " are allowed");
    }
    try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), textOf(json))) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        throw new InvalidDocumentException("", "must be one JSON object");
      }
      Map<String, Object> tree = new TreeReader(parser, dropped).object("");
      if (parser.nextToken() != null) {
        throw new InvalidDocumentException("", "has content after the JSON object");
      }
      return new SourceDocument(tree);
    } catch (JacksonException e) {
      // Spring encodes a form's body again, and curl -d declares one.
      if (new String(json, 0, Math.min(json.length, 3), StandardCharsets.US_ASCII).equals("%7B")) {
        throw new InvalidDocumentException(
            "", "was sent as a form; set Content-Type: application/json");
      }
      // The parser's message may quote a secret.
      var at = e.getLocation();
      throw new InvalidDocumentException(
          "",
          "is not JSON, or nested deeper than "
              + MAX_DEPTH
              + (at == null ? "" : ": line " + at.getLineNr() + ", column " + at.getColumnNr()));
    }
  }

  /**
   * A stored document, or an empty one if it is corrupt. The source reports that as its problem.
   */
  public static SourceDocument parseOrEmpty(byte[] json) {
    try {
      return parse(json);
    } catch (InvalidDocumentException _) {
      return new SourceDocument(Map.of());
    }
  }

  /** Numbers are written as strings, which are read the same. */
  public byte[] toJson() {
    return JsonMapper.shared().writeValueAsBytes(tree);
  }

  /** Decodes strictly, since the parser would replace invalid UTF-8. */
  private static String textOf(byte[] json) throws InvalidDocumentException {
    try {
      String text = UTF_8.newDecoder().decode(ByteBuffer.wrap(json)).toString();
      return text.startsWith("\uFEFF") ? text.substring(1) : text;
    } catch (CharacterCodingException e) {
      throw new InvalidDocumentException("", "is not UTF-8 text");
    }
  }

  /** Builds the tree in one pass; the parser limits the depth. */
  private static final class TreeReader {
    private final JsonParser parser;
    private final @Nullable List<String> dropped;
    private int values;

    TreeReader(JsonParser parser, @Nullable List<String> dropped) {
      this.dropped = dropped;
      this.parser = parser;
    }

    Map<String, Object> object(String key) throws InvalidDocumentException {
      Map<String, Object> object = new LinkedHashMap<>();
      Set<String> normalized = new HashSet<>();
      while (parser.nextToken() != JsonToken.END_OBJECT) {
        String name = parser.currentName();
        String child = keyOf(key, name);
        if (name.length() > MAX_NAME_LENGTH || name.indexOf('[') >= 0 || name.indexOf(']') >= 0) {
          throw new InvalidDocumentException(
              key, "has a name that is longer than " + MAX_NAME_LENGTH + " or has a bracket in it");
        }
        if (!normalized.add(name.toLowerCase(Locale.ROOT).replace("-", "").replace("_", ""))) {
          throw new InvalidDocumentException(child, "is a duplicate key");
        }
        boolean isNull = parser.nextToken() == JsonToken.VALUE_NULL;
        // A token's claim is a check, which must not vanish because its value was missing.
        if (isNull && dropped != null && !DocumentSettings.pathOf(child).contains("claims.")) {
          dropped.add(child);
        } else {
          object.put(name, value(child));
        }
      }
      return object;
    }

    private List<Object> array(String key) throws InvalidDocumentException {
      List<Object> array = new ArrayList<>();
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        JsonToken token = parser.currentToken();
        String child = key + "[" + array.size() + "]";
        if (token == JsonToken.START_ARRAY) {
          throw new InvalidDocumentException(child, "is a nested list, which no setting accepts");
        }
        int limit = token == JsonToken.START_OBJECT ? MAX_OBJECTS_PER_LIST : MAX_LIST_SIZE;
        if (array.size() == limit) {
          throw new InvalidDocumentException(key, "has more than " + limit + " entries");
        }
        array.add(value(child));
      }
      return array;
    }

    private Object value(String key) throws InvalidDocumentException {
      if (++values > MAX_VALUES) {
        throw new InvalidDocumentException("", "has more than " + MAX_VALUES + " values");
      }
      return switch (parser.currentToken()) {
        case START_OBJECT -> object(key);
        case START_ARRAY -> array(key);
        case VALUE_TRUE -> true;
        case VALUE_FALSE -> false;
        case VALUE_STRING, VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> parser.getString();
        default ->
            throw new InvalidDocumentException(key, "is null; leave it out or give it a value");
      };
    }
  }

  static String keyOf(String key, String name) {
    if (!PLAIN.matcher(name).matches()) {
      return key + "[" + name + "]";
    }
    return key.isEmpty() ? name : key + "." + name;
  }

  /** Every value under its key, dotted and indexed as in a properties file. */
  public Map<String, Object> flat() {
    Map<String, Object> flat = new LinkedHashMap<>();
    flatten("", tree, flat);
    return flat;
  }

  static void flatten(String key, Object value, Map<String, Object> to) {
    switch (value) {
      case Map<?, ?> map when !map.isEmpty() ->
          map.forEach((name, child) -> flatten(keyOf(key, (String) name), child, to));
      case List<?> list when !list.isEmpty() -> {
        for (int i = 0; i < list.size(); i++) {
          flatten(key + "[" + i + "]", list.get(i), to);
        }
      }
      // As in YAML configuration, an empty collection becomes an empty string.
      case Map<?, ?> empty -> {
        if (!key.isEmpty()) {
          to.put(key, "");
        }
      }
      case List<?> empty -> to.put(key, "");
      default -> to.put(key, value);
    }
  }

  /** Omits values, which may be secrets. */
  @Override
  public String toString() {
    return "document of " + tree.keySet().size() + " keys";
  }
}
