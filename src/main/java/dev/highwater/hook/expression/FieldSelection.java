package dev.highwater.hook.expression;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The parts of a JSON value that are needed. The rest of a large body is skipped, not held. */
final class FieldSelection {
  /** Most selections have no fields or few, and each expression holds several. */
  private Map<String, FieldSelection> fields = Map.of();

  private boolean whole;

  static FieldSelection everything() {
    var all = new FieldSelection();
    all.whole = true;
    return all;
  }

  /** Selects everything at and below a path. */
  void add(List<String> path) {
    FieldSelection at = this;
    for (String name : path) {
      if (at.fields.isEmpty()) {
        at.fields = HashMap.newHashMap(1);
      }
      at = at.fields.computeIfAbsent(name, _ -> new FieldSelection());
    }
    at.whole = true;
  }

  /** What is needed of a field; null if nothing. */
  @Nullable FieldSelection of(String name) {
    return whole ? this : fields.get(name);
  }
}
