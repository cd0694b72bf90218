package dev.highwater.cluster.database;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/**
 * What this release's migrations create. The prefix {@code hw_} does not identify it, because other
 * applications may use that too. Immutable.
 */
final class ShippedSchema {
  static final String LOCATION = "classpath:db/cluster";
  static final String HISTORY_TABLE = "hw_schema_history";
  static final ShippedSchema INSTANCE = new ShippedSchema();

  private final List<String> versions = new ArrayList<>();
  private final String script;
  private final List<String> tables;
  private final List<String> loggedTables;
  private final List<String> functions;

  private ShippedSchema() {
    var all = new StringBuilder();
    try {
      for (Resource file :
          new PathMatchingResourcePatternResolver(ShippedSchema.class.getClassLoader())
              .getResources(LOCATION + "/V*.sql")) {
        versions.add(
            String.valueOf(file.getFilename()).replaceAll("^V|__.*", "").replace('_', '.'));
        all.append(file.getContentAsString(StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the database migrations", e);
    }
    script = all.toString();
    tables = Stream.concat(Stream.of(HISTORY_TABLE), created("TABLE")).toList();
    List<String> unlogged = created("UNLOGGED TABLE").toList();
    loggedTables = tables.stream().filter(table -> !unlogged.contains(table)).toList();
    functions = created("FUNCTION").toList();
  }

  private Stream<String> created(String kind) {
    return Pattern.compile("CREATE [A-Z ]*" + kind + " [A-Z ]*(\\w+)")
        .matcher(script)
        .results()
        .map(match -> match.group(1));
  }

  List<String> versions() {
    return List.copyOf(versions);
  }

  String[] tables() {
    return tables.toArray(String[]::new);
  }

  String[] loggedTables() {
    return loggedTables.toArray(String[]::new);
  }

  String[] functions() {
    return functions.toArray(String[]::new);
  }

  boolean definesFunctionBody(String body) {
    return script.contains("$$" + body + "$$");
  }
}
