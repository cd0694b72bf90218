package dev.highwater.dispatch.transform;

import dev.highwater.hook.body.Batch;
import dev.highwater.hook.body.BodyLists;
import dev.highwater.hook.body.ElementValues;
import dev.highwater.hook.body.LazyDecodedBody;
import dev.highwater.hook.expression.Expression;
import dev.highwater.hook.expression.ExpressionInput;
import java.util.List;
import java.util.Objects;

/** Finds a body for parts that, on a request that stayed whole, would stand for all its events. */
final class UnsplitTransformCheck {
  private UnsplitTransformCheck() {}

  static boolean losesEvents(Expression body, ExpressionInput hook) {
    List<List<String>> lists = hook.unsplitLists();
    // In CloudEvents' binary mode, a list is the data of one event.
    return !lists.isEmpty()
        && hook.headers().first("ce-id") == null
        && body.readsOneElementOf(lists)
        && lists.stream()
            .anyMatch(list -> hasElements(hook.body(), list) || hasListInOtherShape(hook, list));
  }

  /** Also if only a later item of an enclosing list has some. */
  private static boolean hasElements(LazyDecodedBody request, List<String> list) {
    List<String> found =
        Objects.requireNonNullElse(ElementValues.inSeveralRequests(request, list), list);
    List<String> first = ElementValues.firstOf(found);
    return request.lists().hasItems(found)
        || (list.isEmpty() && request.lists().hasLines())
        || (request.lists().hasItems(first.subList(0, first.indexOf("0")))
            && new Batch(request, _ -> {}, List.of(first))
                    .find(event -> event.select(first).isPresent())
                != Batch.End.ALL_VISITED);
  }

  /** A provider's has one shape: the object of GitLab's {@code changes} holds no events. */
  private static boolean hasListInOtherShape(ExpressionInput hook, List<String> list) {
    BodyLists lists = hook.body().lists();
    return !list.isEmpty()
        && hook.mayHaveLoneElement()
        && (lists.hasListInString(list) || isMapOfEvents(lists.objectsAt(list, 2)));
  }

  private static boolean isMapOfEvents(BodyLists.MemberObjects objects) {
    return objects.keys().size() > 1 && !objects.hasOtherValues();
  }
}
