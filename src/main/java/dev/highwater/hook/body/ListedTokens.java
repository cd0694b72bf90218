package dev.highwater.hook.body;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * JSON in which a path continues into the claims of a list's item that is a JWT, or has one as its
 * only field, as it would if that item came alone.
 *
 * @param isItem whether the JSON is itself such an item or a line of NDJSON
 */
record ListedTokens(JsonDocument json, boolean isItem) implements BatchItem {

  @Override
  public BodyPathResult scan(List<String> path) {
    return orClaim(json.scan(path), path, BatchItem::scan);
  }

  @Override
  public BodyPathResult select(List<String> path) {
    return orClaim(json.select(path), path, BatchItem::select);
  }

  @Override
  public BodyPathResult findItem(List<String> path, Predicate<@Nullable BatchItem> wanted) {
    BodyPathResult own =
        json.findItem(
            path,
            item ->
                wanted.test(
                    item instanceof JsonDocument copy ? new ListedTokens(copy, true) : item));
    return orInToken(own, path, (token, rest) -> token.findItem(rest, wanted));
  }

  BodyPathResult orClaim(BodyPathResult own, List<String> path, TokenEnteringItem.Lookup lookup) {
    return orInToken(own, path, (token, rest) -> rest.isEmpty() ? own : token.find(rest, lookup));
  }

  private BodyPathResult orInToken(
      BodyPathResult own,
      List<String> path,
      BiFunction<BodyToken, List<String>, BodyPathResult> inToken) {
    for (int steps = 0; steps <= path.size() && own.isAbsent(); steps++) {
      boolean endsAtItem = steps == 0 ? isItem : JsonPathNavigator.isIndex(path.get(steps - 1));
      BodyToken token = endsAtItem ? json.tokenAt(path.subList(0, steps)) : null;
      if (token != null) {
        return inToken.apply(token, path.subList(steps, path.size()));
      }
    }
    return own;
  }
}
