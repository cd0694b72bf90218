package dev.highwater.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Collects facts about the product and checks that they include all facts recorded from the
 * release. New facts are free. See {@code src/test/resources/release/README.md}.
 */
public final class ReleaseBaseline {
  static final Path DIRECTORY = Path.of("src/test/resources/release");

  /** Whether missing baselines and fixtures are written. Existing ones are never overwritten. */
  static final boolean RECORDING = Boolean.getBoolean("release.record");

  /** Holds the migrations and generated pages: this tree, or a release's to record from. */
  static final Path CHECKOUT = Path.of(System.getProperty("test.checkout", "."));

  private static final String SEPARATOR = " | ";

  /** Fields whose presence depends on timing. The OpenAPI baseline holds them. */
  private static final Pattern TRANSIENT = Pattern.compile(".*\\.(oldestDue|left|note|advice\\[])");

  private final Map<String, Set<String>> factsBySubject = new TreeMap<>();

  static JsonNode parseYaml(String text) {
    return JsonMapper.shared().valueToTree(new Yaml().load(text));
  }

  public void add(String subject, String fact) {
    factsBySubject
        .computeIfAbsent(subject, _ -> new TreeSet<>())
        .add(fact.replace("\n", "\\n").replace("|", "\\|").strip());
  }

  /** Adds the path and JSON type of every value. */
  void addTypes(String subject, JsonNode json) {
    addLeaves(subject, "", json, false);
  }

  /** Adds every value with its path. */
  void addValues(String subject, JsonNode json) {
    addLeaves(subject, "", json, true);
  }

  private void addLeaves(String subject, String path, JsonNode node, boolean values) {
    if (node.isObject()) {
      node.forEachEntry((name, child) -> addLeaves(subject, path + "." + name, child, values));
    } else if (node.isArray()) {
      // Items are told apart by name, not by position, so that inserting one breaks nothing.
      for (JsonNode item : node) {
        String name = values ? item.path("name").asString("") : "";
        addLeaves(subject, path + "[" + name + "]", item, values);
      }
    } else if (!node.isNull() && !node.isMissingNode() && !TRANSIENT.matcher(path).matches()) {
      add(
          subject,
          path + (values ? "=" + node : ":" + node.getNodeType().name().toLowerCase(Locale.ROOT)));
    }
  }

  public void assertIncludes(String baseline) throws IOException {
    Path file = DIRECTORY.resolve("baseline").resolve(baseline + ".txt");
    if (RECORDING && Files.notExists(file)) {
      List<String> lines = new ArrayList<>();
      factsBySubject.forEach(
          (subject, facts) -> lines.add(subject + SEPARATOR + String.join(SEPARATOR, facts)));
      Files.createDirectories(file.getParent());
      Files.write(file, lines);
    }
    List<String> lines = Files.readAllLines(file);
    assertThat(lines).as("%s", file).isNotEmpty();
    List<String> lost = new ArrayList<>();
    for (String line : lines) {
      List<String> parts = List.of(line.split(Pattern.quote(SEPARATOR), -1));
      Set<String> found = factsBySubject.getOrDefault(parts.getFirst(), Set.of());
      parts.stream()
          .skip(1)
          .filter(fact -> !found.contains(fact))
          .forEach(fact -> lost.add(parts.getFirst() + SEPARATOR + fact));
    }
    assertThat(lost).as("released behaviour in %s that stopped working", file).isEmpty();
  }
}
