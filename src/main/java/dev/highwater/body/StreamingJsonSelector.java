package dev.highwater.body;

import java.util.HashMap;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Finds the values that a tree would give in JSON that is too large for one. Each distinct path
 * costs a pass over the whole text, because the last of two members with one name counts. Confined
 * to the thread of its {@link LazyDecodedBody}.
 */
final class StreamingJsonSelector {
  /** These two bound the work for one body, however many rules its source has. */
  private static final int MAX_PASSES = 64;

  private static final long MAX_TOTAL_BYTES = 512 << 20;

  /** {@code items} is the size of an array, and 0 for anything else. */
  private record Found(BodyPathResult value, int items) {
    static final Found ABSENT = new Found(BodyPathResult.ABSENT, 0);
    static final Found UNREADABLE = new Found(BodyPathResult.UNREADABLE, 0);
  }

  private final BytesWithCharset text;
  private final Map<PathSteps, Found> results = new HashMap<>();

  StreamingJsonSelector(BytesWithCharset text) {
    this.text = text;
  }

  BodyPathResult select(PathSteps path) {
    PathSteps steps = PathSteps.ROOT;
    for (String step : path) {
      boolean fromEnd = step.startsWith("-") && JsonPathNavigator.isIndex(step);
      int index = fromEnd ? Integer.parseInt(step) : 0;
      int resolved = index < 0 ? index + find(steps).items() : -1;
      steps = steps.then(resolved < 0 ? step : Integer.toString(resolved));
    }
    return find(steps).value();
  }

  private Found find(PathSteps path) {
    return results.size() < Math.min(MAX_PASSES, MAX_TOTAL_BYTES / text.length())
        ? results.computeIfAbsent(path, this::pass)
        : results.getOrDefault(path, Found.UNREADABLE);
  }

  private Found pass(PathSteps path) {
    try (JsonParser json = text.parser(JsonDocument.LENIENT, text.trimmedEnd())) {
      Found found = json.nextToken() == null ? Found.UNREADABLE : read(json, path, 0);
      return json.nextToken() == null ? found : Found.UNREADABLE;
    } catch (JacksonException notJsonOrOverBound) {
      return Found.UNREADABLE;
    }
  }

  /** Consumes the current value, which the first {@code depth} steps lead to. */
  private static Found read(JsonParser json, PathSteps path, int depth) {
    String step = depth < path.size() ? path.get(depth) : null;
    JsonToken start = json.currentToken();
    if (start == JsonToken.VALUE_NULL && depth > 0) {
      return new Found(BodyPathResult.NULL, 0);
    }
    if (!start.isStructStart()) {
      return step == null ? new Found(scalar(json), 0) : Found.ABSENT;
    }
    boolean array = start == JsonToken.START_ARRAY;
    int index =
        array && step != null && JsonPathNavigator.isIndex(step) ? Integer.parseInt(step) : -1;
    Found found = Found.ABSENT;
    int count = 0;
    for (; !json.nextValue().isStructEnd(); count++) {
      if (array ? count == index : json.currentName().equals(step)) {
        found = read(json, path, depth + 1);
      } else {
        json.skipChildren();
      }
    }
    return step == null ? new Found(BodyPathResult.OTHER, array ? count : 0) : found;
  }

  private static BodyPathResult scalar(JsonParser json) {
    return switch (json.currentToken()) {
      case VALUE_STRING -> BodyPathResult.of(json.getString());
      case VALUE_NUMBER_INT -> BodyPathResult.of(json.getNumberValue());
      case VALUE_NUMBER_FLOAT -> BodyPathResult.of(json.getDoubleValue());
      case VALUE_TRUE, VALUE_FALSE -> BodyPathResult.of(json.getBooleanValue());
      default -> BodyPathResult.ABSENT;
    };
  }
}
