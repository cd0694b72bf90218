package dev.highwater.dispatch.key;

import dev.highwater.rules.BodyPath;
import dev.highwater.rules.expression.StateExpression;
import dev.highwater.sink.ForwardedHeaderSelector;
import dev.highwater.source.Source;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Parses the {@code order-by} setting common to all sink types: {@code source}, {@code tenant},
 * {@code header:<name>}, {@code body:<path>} or {@code cel:<expression>}.
 */
public final class OrderRuleParser {
  private static final String KEY = "order-by";
  private static final String HEADER = "header:";
  private static final String BODY = "body:";

  private OrderRuleParser() {}

  /**
   * Parses the value; without one there is no ordering.
   *
   * @throws IllegalArgumentException naming the key, if the value is invalid
   */
  public static OrderRule parse(@Nullable String value, Source source) {
    if (value == null) {
      return new OrderRule.None();
    }
    String text = value.strip();
    if (text.equals("source") || text.equals("tenant")) {
      return new OrderRule.Serial();
    }
    if (text.startsWith(HEADER)) {
      return new OrderRule.ByHeader(headerName(KEY, text.substring(HEADER.length()).strip()));
    }
    if (text.startsWith(BODY)) {
      try {
        return new OrderRule.ByBody(BodyPath.parse(text.substring(BODY.length()).strip()));
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(KEY + " " + e.getMessage(), e);
      }
    }
    StateExpression expression = StateExpression.ofKey(text);
    if (expression != null) {
      return new OrderRule.Computed(new SourceExpression(expression, source));
    }
    throw new IllegalArgumentException(
        KEY + " must be source, tenant, header:<name>, body:<path> or cel:<expression>");
  }

  /**
   * Returns the name in lower case.
   *
   * @throws IllegalArgumentException naming the setting, if no header can have that name
   */
  public static String headerName(String setting, String name) {
    if (!ForwardedHeaderSelector.isToken(name)) {
      throw new IllegalArgumentException(setting + " does not have a valid header name");
    }
    return name.toLowerCase(Locale.ROOT);
  }
}
