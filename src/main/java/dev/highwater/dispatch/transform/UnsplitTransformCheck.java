package dev.highwater.dispatch.transform;

import dev.highwater.body.BodyLists;
import dev.highwater.body.LazyDecodedBody;
import dev.highwater.body.PathSteps;
import dev.highwater.body.batch.Batch;
import dev.highwater.body.batch.ElementValues;
import dev.highwater.rules.expression.Expression;
import dev.highwater.rules.expression.ExpressionInput;
import java.util.List;

/** Finds a body for parts that, on a request that stayed whole, would stand for all its events. */
final class UnsplitTransformCheck {
  private UnsplitTransformCheck() {}

  static boolean losesEvents(Expression body, ExpressionInput hook) {
    List<PathSteps> lists = hook.unsplitLists();
    return !lists.isEmpty()
        && !hook.isDataOfOneEvent()
        && body.readsOneElementOf(lists)
        && lists.stream()
            .anyMatch(list -> hasElements(hook.body(), list) || hasListInOtherShape(hook, list));
  }

  /** Also if only a later item of an enclosing list has some. */
  private static boolean hasElements(LazyDecodedBody request, PathSteps list) {
    return hasElementsAt(request, list)
        || ElementValues.inSeveralRequests(request, list).stream()
            .anyMatch(place -> hasElementsAt(request, place));
  }

  private static boolean hasElementsAt(LazyDecodedBody request, PathSteps list) {
    PathSteps first = list.firstItem();
    return request.lists().hasItems(list)
        || (list.isEmpty() && request.lists().hasLines())
        || (request.lists().hasItems(list.outermostList())
            && new Batch(request, _ -> {}, List.of(first))
                    .find(event -> event.select(first).isPresent())
                != Batch.End.ALL_VISITED);
  }

  /** A provider's has one shape: the object of GitLab's {@code changes} holds no events. */
  private static boolean hasListInOtherShape(ExpressionInput hook, PathSteps list) {
    BodyLists lists = hook.body().lists();
    return !list.isEmpty()
        && hook.mayHaveLoneElement()
        && (lists.hasListInString(list) || lists.objectsAt(list, 2).keys().size() > 1);
  }
}
