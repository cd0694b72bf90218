package dev.highwater.body;

import dev.highwater.body.BodyDecoder.Form;
import dev.highwater.body.BodyDecoder.Json;
import dev.highwater.body.BodyDecoder.Opaque;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the lists in a body: JSON arrays, numbered form fields and lines of NDJSON. Confined to the
 * thread of its body.
 */
public final class BodyLists {
  private final LazyDecodedBody body;
  private final @Nullable PartContext part;

  BodyLists(LazyDecodedBody body, @Nullable PartContext part) {
    this.body = body;
    this.part = part;
  }

  /** Whether the body is a {@code Batch} of NDJSON lines; see {@link JsonDocument#hasLines}. */
  public boolean hasLines() {
    return body.decoded() instanceof Json(var document) && document.hasLines();
  }

  /** Whether the path leads into lines of NDJSON, which are the body or a field of its form. */
  public boolean hasLinesAt(PathSteps path) {
    return hasLines() || fieldWithLinesAt(path) != null;
  }

  /**
   * The same, or whether it reads a doubtful form or a {@linkplain #isRepeatedAt repeated field}.
   */
  public boolean hasUnindexedItemsAt(PathSteps path) {
    // Repeated fields that are JSON lists are sibling lists, which a key covers item by item.
    return hasLinesAt(path)
        || body.form().isDoubtful()
        || isRepeatedAt(path, /* countsLists= */ false);
  }

  /** Whether the path ends at or leads into a form field that has several values. */
  public boolean isRepeatedAt(PathSteps path) {
    return isRepeatedAt(path, /* countsLists= */ true);
  }

  private boolean isRepeatedAt(PathSteps path, boolean countsLists) {
    return !path.isEmpty()
        && body.lenient() instanceof Form(var fields, _)
        && FormPaths.isRepeated(fields, path, countsLists);
  }

  public @Nullable FormField fieldWithLinesAt(PathSteps path) {
    FormField field =
        body.lenient() instanceof Form(var fields, _) ? FormPaths.enteredBy(fields, path) : null;
    return field != null && field.document().hasLines() ? field : null;
  }

  /** See {@link JsonDocument#findLine}. */
  public boolean findLine(Predicate<BatchItem> wanted) {
    return body.decoded() instanceof Json(var document)
        && document.findLine(line -> wanted.test(new ListedTokens(line, true)));
  }

  /** Whether there is a list at the path, even an empty one. It may be in numbered fields. */
  public boolean hasList(PathSteps path) {
    return findItem(path, _ -> true).isPresent();
  }

  /** Whether there is a list at the path, and it is not empty. */
  public boolean hasItems(PathSteps path) {
    boolean[] seen = {false};
    var _ = findItem(path, _ -> seen[0] = true);
    return seen[0];
  }

  /** Whether the path leads to a string that starts like a list, and is not read as one. */
  public boolean hasListInString(PathSteps path) {
    return !hasList(path)
        && body.select(path).scalar() instanceof String text
        && text.stripLeading().startsWith("[");
  }

  /**
   * The objects within a JSON object.
   *
   * @param hasOtherValues whether it also holds something that is neither an object nor null
   */
  public record MemberObjects(List<String> keys, boolean hasOtherValues) {
    static final MemberObjects NONE = new MemberObjects(List.of(), false);
  }

  /**
   * The first objects in the JSON object at the path. None if its names are all numbers, because
   * that is a list.
   */
  public MemberObjects objectsAt(PathSteps path, int limit) {
    return body.lenient() instanceof Json(var document)
        ? document.objectsAt(path, limit)
        : MemberObjects.NONE;
  }

  /** See {@link JsonDocument#findItem}. */
  public BodyPathResult findItem(PathSteps path, Predicate<@Nullable BatchItem> wanted) {
    BodyPathResult own = findOwnItem(path, wanted);
    return part == null || !own.isAbsent()
        ? own
        : part.findItem(path, wanted, rest -> findOwnItem(rest, wanted));
  }

  private BodyPathResult findOwnItem(PathSteps path, Predicate<@Nullable BatchItem> wanted) {
    BodyToken found = body.token();
    if (found != null) {
      return found.findItem(path, wanted);
    }
    return switch (body.lenient()) {
      case Json(var document) -> body.claims().listedTokens(document).findItem(path, wanted);
      case Form(var fields, _) -> FormItem.findIn(fields, path, wanted);
      case Opaque() -> BodyPathResult.UNREADABLE;
    };
  }

  /** One spelling for the paths that lead to the same value, so that a batch can compare them. */
  public PathSteps canonical(PathSteps path) {
    if (part != null) {
      return part.fromRequest(path, body::scanOwn);
    }
    BodyToken token = path.size() > 1 ? body.token() : null;
    if (token != null) {
      return token.canonical(path);
    }
    return FormPaths.hasOtherSpellings(path) && body.lenient() instanceof Form(var fields, _)
        ? FormPaths.canonical(fields, path)
        : path;
  }
}
