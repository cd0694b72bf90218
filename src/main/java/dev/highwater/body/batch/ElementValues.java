package dev.highwater.body.batch;

import dev.highwater.body.BodyPathResult;
import dev.highwater.body.BodyValues;
import dev.highwater.body.LazyDecodedBody;
import dev.highwater.body.PathSteps;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a request that stayed whole with the paths that were written for its parts: in the list's
 * first element, and then in the request. In a {@link Batch}, each element in turn is the first.
 *
 * @param elements the paths at which the element may be
 */
public record ElementValues(BodyValues request, List<PathSteps> elements) implements BodyValues {

  /** The lists, and then where they are in an array of requests. */
  public static List<PathSteps> alsoInArray(List<PathSteps> lists) {
    Stream<PathSteps> inArray =
        lists.stream().filter(list -> !list.isEmpty()).map(PathSteps.FIRST_ITEM::then);
    return Stream.concat(lists.stream(), inArray).toList();
  }

  /**
   * Whether the request has something else in the place of the list or of one around it, or cannot
   * be read far enough to tell.
   *
   * @param paths those that are read in an element
   */
  public static boolean hasOtherShape(LazyDecodedBody body, PathSteps list, List<PathSteps> paths) {
    List<PathSteps> inElements =
        alsoInArray(List.of(list)).stream()
            .map(PathSteps::firstItem)
            .flatMap(first -> Stream.concat(Stream.of(first), paths.stream().map(first::then)))
            .toList();
    return !list.isEmpty()
        && Batch.along(body, inElements).find(_ -> false) == Batch.End.UNREADABLE;
  }

  /** Where the list is in a body that has several requests, as an array, as lines or as both. */
  public static List<PathSteps> inSeveralRequests(LazyDecodedBody body, PathSteps list) {
    if (list.isEmpty() || !(body.lists().hasItems(PathSteps.ROOT) || body.lists().hasLines())) {
      return List.of();
    }
    return alsoInArray(List.of(list)).stream().filter(path -> hasValueAt(body, path)).toList();
  }

  private static boolean hasValueAt(LazyDecodedBody body, PathSteps path) {
    return new Batch(body, _ -> {}, List.of(path)).find(item -> item.select(path).isPresent())
        == Batch.End.FOUND;
  }

  private BodyPathResult find(PathSteps path, Function<PathSteps, BodyPathResult> lookup) {
    for (PathSteps element : elements) {
      BodyPathResult own = lookup.apply(element.then(path));
      // A null list or element has no field of its own.
      if (own.isPresent() || (own.isNull() && !lookup.apply(element).isNull())) {
        return own;
      }
    }
    return lookup.apply(path);
  }

  @Override
  public BodyPathResult scan(PathSteps path) {
    return find(path, request::scan);
  }

  @Override
  public BodyPathResult scanWithClaims(PathSteps path) {
    return find(path, request::scanWithClaims);
  }

  @Override
  public BodyPathResult select(PathSteps path) {
    return find(path, request::select);
  }

  @Override
  public boolean isArray() {
    return request.isArray();
  }

  @Override
  public byte[] sha256() {
    return request.sha256();
  }

  @Override
  public @Nullable LazyDecodedBody query() {
    return request.query();
  }

  @Override
  public BodyValues orQuery() {
    return new ElementValues(request.orQuery(), elements);
  }
}
