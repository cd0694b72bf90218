package dev.highwater.dispatch.transform;

import dev.highwater.config.ExactBinder;
import dev.highwater.rules.expression.Expression;
import dev.highwater.sink.CommonSinkSettings;
import dev.highwater.sink.CommonSinkSettings.TransformSettings;
import dev.highwater.sink.ForwardedHeaderSelector;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Compiles a sink's {@code transform} setting. */
public final class TransformCompiler {
  private static final String HEADERS = "transform.headers";
  private static final int MAX_NAME_LENGTH = 200;

  private TransformCompiler() {}

  /** Compiles flat keys below {@code transform}, for a preview without a sink. */
  public static Transform compile(Map<String, String> settings) {
    return compile(CommonSinkSettings.takeFrom(new TreeMap<>(settings)).transform(), Set.of());
  }

  /**
   * Compiles the expressions.
   *
   * @param transportKeys the keys of the sink's own settings, for its fixed headers
   * @throws IllegalArgumentException if one is invalid; the message starts with the key
   */
  public static Transform compile(TransformSettings settings, Set<String> transportKeys) {
    Set<String> taken = new HashSet<>();
    for (String key : transportKeys) {
      if (ExactBinder.isBelow(key, "headers")) {
        taken.add(ForwardedHeaderSelector.normalize(ExactBinder.nameBelow(key, "headers")));
      }
    }
    String text = settings.body();
    Expression body =
        text == null ? null : Expression.compile("transform.body", text, Expression.Kind.BODY);
    Map<String, Expression> headers = new TreeMap<>();
    for (var header : settings.headers().entrySet()) {
      checkHeader(header.getKey(), taken);
      String key = HEADERS + "." + header.getKey();
      if (header.getValue().isBlank()) {
        throw new IllegalArgumentException(
            key + " is empty; to remove the header, write \"null\" in quotes");
      }
      headers.put(
          header.getKey(), Expression.compile(key, header.getValue(), Expression.Kind.HEADER));
    }
    return new Transform(body, headers);
  }

  private static void checkHeader(String name, Set<String> taken) {
    if (!ForwardedHeaderSelector.isToken(name) || name.length() > MAX_NAME_LENGTH) {
      throw new IllegalArgumentException(HEADERS + " has a name that is not a valid header name");
    }
    String key = HEADERS + "." + name;
    if (ForwardedHeaderSelector.isReserved(name)) {
      throw new IllegalArgumentException(key + " is set by Highwater");
    }
    if (!ForwardedHeaderSelector.isForwarded(name)
        || ForwardedHeaderSelector.normalize(name).equals("user-agent")) {
      throw new IllegalArgumentException(
          key + " must not depend on the hook; give it a fixed value in headers");
    }
    if (!taken.add(ForwardedHeaderSelector.normalize(name))) {
      throw new IllegalArgumentException(key + " is already set in headers or transform.headers");
    }
  }
}
