package dev.highwater.rules;

import dev.highwater.body.BodyLists;
import dev.highwater.body.BodyPathResult;
import dev.highwater.body.BodyValues;
import dev.highwater.body.LazyDecodedBody;
import dev.highwater.body.PathSteps;
import dev.highwater.body.batch.Batch;
import dev.highwater.body.batch.ElementValues;
import dev.highwater.body.batch.ListSplitter;
import dev.highwater.body.batch.MemberValues;
import dev.highwater.body.batch.UnsplitReason;
import dev.highwater.hook.Headers;
import dev.highwater.rules.HookFilter.BodyRule;
import dev.highwater.rules.HookFilter.HeaderRule;
import dev.highwater.rules.HookFilter.Rule;
import dev.highwater.rules.HookFilter.WhenRule;
import dev.highwater.rules.expression.Expression;
import dev.highwater.rules.expression.ExpressionException;
import dev.highwater.rules.expression.ExpressionInput;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Applies rules that were written for parts to a request that has a list but stayed whole. They
 * would otherwise find nothing in it, and all its events would be dropped.
 */
final class UnsplitFilter {
  /** Each member can cost a pass over the body, so a larger map passes unread. */
  private static final int MAX_MEMBERS = 8;

  private UnsplitFilter() {}

  /**
   * Whether an element might have passed as a part. A list that cannot be read to its end does, and
   * so does one with events beside it, of which its elements see only the first.
   */
  static boolean mayPass(List<Rule> rules, ExpressionInput hook) {
    List<PathSteps> lists = hook.unsplitLists();
    if (lists.isEmpty() || !rules.stream().allMatch(rule -> holdsForAllElements(rule, hook))) {
      return false;
    }
    for (PathSteps list : lists) {
      Stream<PathSteps> found =
          Stream.concat(
              Stream.of(list).filter(own -> hook.body().lists().hasItems(own.outermostList())),
              ElementValues.inSeveralRequests(hook.body(), list).stream());
      if (found.distinct().anyMatch(place -> mayPassAt(place.firstItem(), rules, hook))
          || (hook.mayHaveLoneElement() && mayPassInOtherShape(list, rules, hook))) {
        return true;
      }
    }
    return false;
  }

  /** An object is one element if it is flat or a rule finds its value there. Other shapes pass. */
  private static boolean mayPassInOtherShape(
      PathSteps list, List<Rule> rules, ExpressionInput hook) {
    LazyDecodedBody body = hook.body();
    if (list.isEmpty()) {
      return !hasTestedValue(list, rules, hook) && isMapOfEvents(rules, hook);
    }
    if (!list.entersList()
        && !body.lists().hasUnindexedItemsAt(list.firstItem())
        && (hasTestedValue(list, rules, hook) || body.lists().objectsAt(list, 1).isFlat())) {
      return mayPassAt(list, rules, hook);
    }
    return ElementValues.hasOtherShape(
        body, list, new HookFilter(rules).paths().stream().map(BodyPath::steps).toList());
  }

  /**
   * A body with other values is usually one event, of which a nested object may have such a name.
   */
  private static boolean isMapOfEvents(List<Rule> rules, ExpressionInput hook) {
    BodyLists.MemberObjects objects =
        hook.body().lists().objectsAt(PathSteps.ROOT, MAX_MEMBERS + 1);
    long events =
        objects.keys().stream()
            .filter(key -> hasTestedValue(PathSteps.of(key), rules, hook))
            .count();
    return objects.hasOtherValues()
        ? events > 1
        : events > 0 || objects.keys().size() > MAX_MEMBERS;
  }

  private static boolean hasTestedValue(PathSteps object, List<Rule> rules, ExpressionInput hook) {
    var values = new MemberValues(hook.body(), object);
    return rules.stream()
        .anyMatch(
            rule ->
                switch (rule) {
                  case HeaderRule _ -> false;
                  case BodyRule body -> body.path().select(values).isPresent();
                  case WhenRule(var when) ->
                      when.readsEvent()
                          && !when.eventValuesIn(hook.at(values))
                              .equals(valuesWithoutBody(when, hook));
                });
  }

  /** Whether the request has no event, so that an expression for parts has nothing to read. */
  static boolean isEmptyBatch(ExpressionInput hook) {
    List<PathSteps> lists = hook.unsplitLists();
    return !lists.isEmpty()
        && !hook.isDataOfOneEvent()
        && Stream.concat(lists.stream(), hook.batch().outerLists().stream())
            .noneMatch(hook.body().lists()::hasItems)
        && ListSplitter.split(hook.body(), lists, List.of())
            .equals(new ListSplitter.Whole(UnsplitReason.EMPTY_LIST));
  }

  private static boolean mayPassAt(PathSteps element, List<Rule> rules, ExpressionInput hook) {
    Batch batch = hook.batch();
    Predicate<BodyValues> passes =
        event -> rules.stream().allMatch(rule -> holds(rule, hook, element, event));
    return batch.hasListsSideBySide(List.of())
        || new Batch(hook.body(), _ -> {}, withInnerLists(element, rules, hook))
                .find(batch.inAnyContext(passes))
            != Batch.End.ALL_VISITED;
  }

  /** An element may be a batch itself. */
  private static List<PathSteps> withInnerLists(
      PathSteps first, List<Rule> rules, ExpressionInput hook) {
    List<PathSteps> lists = new ArrayList<>(List.of(first));
    for (Rule rule : rules) {
      if (rule instanceof BodyRule body && body.path().steps().entersList()) {
        lists.add(first.then(body.path().steps()));
      }
    }
    hook.batch().firstItems().stream().filter(list -> list.startsWith(first)).forEach(lists::add);
    return lists;
  }

  private static boolean holdsForAllElements(Rule rule, ExpressionInput hook) {
    return switch (rule) {
      case HeaderRule header -> header.condition().holds(header.valueIn(hook));
      case WhenRule(var expression) ->
          readsEventInBody(expression, hook) || mayHold(expression, hook);
      case BodyRule _ -> true;
    };
  }

  /** An id or type that is there without a body comes from a header, which all elements share. */
  private static boolean readsEventInBody(Expression expression, ExpressionInput hook) {
    if (!expression.readsEvent()) {
      return false;
    }
    List<Object> withoutBody = valuesWithoutBody(expression, hook);
    return withoutBody.contains("") || !withoutBody.equals(expression.eventValuesIn(hook));
  }

  private static List<Object> valuesWithoutBody(Expression expression, ExpressionInput hook) {
    return expression.eventValuesIn(hook.at(new LazyDecodedBody(Headers.none(), new byte[0])));
  }

  private static boolean holds(Rule rule, ExpressionInput hook, PathSteps at, BodyValues event) {
    // In an array of requests, the enclosing fields are in the array's item.
    var element =
        new ElementValues(
            event,
            at.startsWith(PathSteps.FIRST_ITEM) ? List.of(at, PathSteps.FIRST_ITEM) : List.of(at));
    return switch (rule) {
      case HeaderRule _ -> true;
      // A provider's field prefers the request's own value, but a part would have the element's.
      case WhenRule(var expression) ->
          !expression.readsEvent()
              || mayHold(expression, hook.at(event))
              || mayHold(expression, hook.at(element));
      case BodyRule(var path, var condition) -> {
        BodyPathResult value = path.select(element);
        yield value.isUnreadable() || condition.holds(value);
      }
    };
  }

  /** An expression's {@code body} would be the whole request, which says nothing about a part. */
  private static boolean mayHold(Expression expression, ExpressionInput hook) {
    try {
      return expression.readsBody() || expression.test(hook);
    } catch (ExpressionException _) {
      return true;
    }
  }
}
