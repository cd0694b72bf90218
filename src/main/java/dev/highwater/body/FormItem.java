package dev.highwater.body;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An item of a list that a form spells in its names, as in {@code events[1][id]}, or one line of a
 * field.
 *
 * @param start the path to the item, with its index; empty for a line
 */
public record FormItem(List<FormField> fields, PathSteps start) implements BatchItem {

  /** Visits the items of a list that is JSON in one field, or else has numbered fields. */
  static BodyPathResult findIn(
      List<FormField> fields, PathSteps path, Predicate<@Nullable BatchItem> wanted) {
    BodyPathResult inField =
        FormPaths.find(fields, path, (field, rest) -> field.document().findItem(rest, wanted));
    if (inField.isPresent()) {
      return inField;
    }
    Map<String, List<FormField>> items = new LinkedHashMap<>();
    for (FormField field : fields) {
      String index = field.indexAfter(path);
      if (index != null) {
        items.computeIfAbsent(index, _ -> new ArrayList<>()).add(field);
      }
    }
    if (items.isEmpty()) {
      return inField;
    }
    // Without indexes, nothing says where an item ends.
    if (items.containsKey("")) {
      return wanted.test(null) ? BodyPathResult.OTHER : BodyPathResult.UNREADABLE;
    }
    if (items.remove(PathSteps.FIRST) != null && wanted.test(null)) {
      return BodyPathResult.OTHER;
    }
    for (var item : items.entrySet()) {
      if (wanted.test(new FormItem(item.getValue(), path.then(item.getKey())))) {
        return BodyPathResult.OTHER;
      }
    }
    boolean isCut = fields.size() > LazyDecodedBody.MAX_FIELDS;
    return isCut ? BodyPathResult.UNREADABLE : BodyPathResult.OTHER;
  }

  @Override
  public BodyPathResult scan(PathSteps path) {
    return FormPaths.find(fields, start.then(path), FormField::scan);
  }

  @Override
  public BodyPathResult select(PathSteps path) {
    return FormPaths.select(fields, start.then(path));
  }

  @Override
  public BodyPathResult findItem(PathSteps path, Predicate<@Nullable BatchItem> wanted) {
    return findIn(fields, start.then(path), wanted);
  }
}
