package dev.highwater.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Prints rows in aligned columns. */
final class TextTable {
  private TextTable() {}

  /** Prints one field of the items in each column. */
  static void print(CommandOutput out, List<String> columns, JsonNode items, String... fields) {
    print(
        out,
        columns,
        items
            .valueStream()
            .map(item -> Stream.of(fields).map(field -> item.path(field).asString("-")).toList())
            .toList());
  }

  static void print(CommandOutput out, List<String> columns, List<List<String>> rows) {
    List<List<String>> all = new ArrayList<>(rows);
    all.addFirst(columns);
    // Escapes take up width.
    all.replaceAll(row -> row.stream().map(TerminalText::escape).toList());
    int[] widths = new int[columns.size()];
    for (List<String> row : all) {
      for (int i = 0; i < widths.length; i++) {
        widths[i] = Math.max(widths[i], row.get(i).length());
      }
    }
    for (List<String> row : all) {
      var line = new StringBuilder();
      for (int i = 0; i < widths.length; i++) {
        line.append(row.get(i)).append(" ".repeat(widths[i] - row.get(i).length() + 2));
      }
      out.println(line.toString().stripTrailing());
    }
  }
}
