package dev.highwater.hook.body;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A line of NDJSON whose only field is a JWT. Paths lead into its claims, as they would if it came
 * alone.
 */
record TokenLine(JsonDocument line, BodyToken token) implements BatchItem {

  /** Returns any other line as it is. */
  static BatchItem orPlain(JsonDocument line) {
    BodyToken token = BodyToken.in(line.text());
    return token == null ? line : new TokenLine(line, token);
  }

  @Override
  public BodyPathResult scan(List<String> path) {
    return find(path, BatchItem::scan);
  }

  @Override
  public BodyPathResult select(List<String> path) {
    return find(path, BatchItem::select);
  }

  @Override
  public BodyPathResult findItem(List<String> path, Predicate<@Nullable BatchItem> wanted) {
    return token.findItem(path, wanted);
  }

  private BodyPathResult find(List<String> path, TokenEnteringItem.Lookup lookup) {
    BodyPathResult own = lookup.apply(line, path);
    return own.isPresent() ? own : token.find(path, lookup);
  }
}
