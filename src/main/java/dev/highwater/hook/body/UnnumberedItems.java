package dev.highwater.hook.body;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Numbers the items of the lists that a form writes with empty brackets, as Ruby's HTTP clients do.
 * It follows Rack: an item ends where one of its names comes again.
 */
final class UnnumberedItems {
  private static final String NO_INDEX = "[]";
  private static final Pattern INDEX = Pattern.compile("\\[[0-9]");

  /** Of lists within lists. With the limits on fields and names, it bounds what is kept here. */
  private static final int MAX_DEPTH = 4;

  private final Map<String, LastItem> lists = new HashMap<>();

  private static final class LastItem {
    int index = -1;
    final Set<String> names = new HashSet<>();
  }

  private UnnumberedItems() {}

  /** Gives such fields a second name, which has the indexes. */
  static void number(List<FormField> fields) {
    if (fields.stream().noneMatch(field -> field.pathName().contains(NO_INDEX))) {
      return;
    }
    // In these, a number of ours could hide an item that has the same one.
    Set<String> partlyNumbered = new HashSet<>();
    for (FormField field : fields) {
      if (INDEX.matcher(field.pathName()).find()) {
        partlyNumbered.add(firstStep(field.pathName()));
      }
    }
    var items = new UnnumberedItems();
    for (FormField field : fields) {
      String name = field.pathName();
      if (name.indexOf(NO_INDEX) > 0 && !partlyNumbered.contains(firstStep(name))) {
        field.numberAs(items.numbered(name));
      }
    }
  }

  private static String firstStep(String name) {
    return name.substring(0, name.indexOf('['));
  }

  private String numbered(String name) {
    for (int depth = 0; depth < MAX_DEPTH && name.contains(NO_INDEX); depth++) {
      String list = name.substring(0, name.indexOf(NO_INDEX));
      String rest = name.substring(list.length() + NO_INDEX.length());
      LastItem last = lists.computeIfAbsent(list, _ -> new LastItem());
      if (last.index < 0 || rest.isEmpty() || last.names.contains(rest)) {
        last.index++;
        last.names.clear();
      }
      if (!rest.contains(NO_INDEX)) {
        last.names.add(rest);
      }
      name = list + "[" + last.index + "]" + rest;
    }
    return name;
  }
}
