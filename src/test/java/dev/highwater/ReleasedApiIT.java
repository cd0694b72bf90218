package dev.highwater;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The routes, fields, headers, error codes, commands and metrics of the release keep working. */
class ReleasedApiIT {
  private static final Pattern SERIES = Pattern.compile("^highwater_\\w+");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"[^\"]*\"");

  @TempDir Path home;

  @Test
  void aClientOfTheReleaseGetsTheSameResponses() throws Exception {
    try (var scenario = new ReleaseScenario(home)) {
      HighwaterProcess.configure(home, scenario.read("api-config.yml"));
      try (var node = HighwaterProcess.start(home);
          var events = scenario.lines(node, "/api/v1/events");
          var tail =
              HighwaterProcess.launch(
                  home,
                  Map.of(),
                  "tail",
                  "--token-file=token",
                  "--url=http://127.0.0.1:" + node.operatorPort())) {
        var facts = new ReleaseBaseline();
        scenario.play("api-steps.yml", node, facts);
        facts.assertIncludes("api");
        await().untilAsserted(() -> assertThat(tail.log()).contains("shop"));
        try (var lines = scenario.lines(node, "/actuator/prometheus")) {
          metrics(lines).assertIncludes("metrics");
        }
        contract(scenario.json(node, "/api/openapi.json")).assertIncludes("openapi");
        node.terminate(); // Ends the event stream.
        events(events).assertIncludes("events");
      }
    }
  }

  /** Covers what was added up to that release. */
  @Test
  void aClientOfRelease110GetsTheSameResponses() throws Exception {
    try (var scenario = new ReleaseScenario(home)) {
      HighwaterProcess.configure(home, scenario.read("1.1.0/api-config.yml"));
      try (var node = HighwaterProcess.start(home)) {
        var facts = new ReleaseBaseline();
        scenario.play("1.1.0/api-steps.yml", node, facts);
        facts.assertIncludes("1.1.0/api");
      }
    }
  }

  /** Only the names are checked here; the tests of each fault provoke them. */
  @Test
  void errorCodesThatTheScenarioDoesNotProvokeStillExist() throws IOException {
    Set<String> missing =
        new TreeSet<>(
            Files.readAllLines(ReleaseBaseline.DIRECTORY.resolve("other-error-codes.txt")));
    try (var jar = new ZipFile(System.getProperty("test.jar"))) {
      for (var entry : jar.stream().filter(file -> file.getName().endsWith(".class")).toList()) {
        String bytes = new String(jar.getInputStream(entry).readAllBytes(), ISO_8859_1);
        // A string constant in a class file: tag 1, two bytes of length, the text.
        missing.removeIf(code -> bytes.contains("\1\0" + (char) code.length() + code));
      }
    }
    assertThat(missing).isEmpty();
  }

  private static ReleaseBaseline metrics(Stream<String> exposition) {
    var facts = new ReleaseBaseline();
    for (String line : exposition.toList()) {
      Matcher series = SERIES.matcher(line);
      if (line.startsWith("# TYPE highwater_")) {
        String[] words = line.split(" ", -1);
        facts.add(words[2], words[3]);
      } else if (series.find()) {
        facts.add(series.group(), "sampled");
        LABEL
            .matcher(line)
            .results()
            .forEach(
                label ->
                    facts.add(
                        series.group(),
                        label.group(1).matches("source|sink|tenant")
                            ? label.group(1)
                            : label.group()));
      }
    }
    return facts;
  }

  private static ReleaseBaseline events(Stream<String> stream) {
    var facts = new ReleaseBaseline();
    String event = "";
    for (String line : stream.toList()) {
      if (line.startsWith("event:")) {
        event = line;
      } else if (line.startsWith("data:")) {
        facts.addTypes(event, JsonMapper.shared().readTree(line.substring("data:".length())));
      }
    }
    return facts;
  }

  /** Covers fields and enum values that appear only in states the scenario does not reach. */
  private static ReleaseBaseline contract(JsonNode document) {
    var facts = new ReleaseBaseline();
    for (var path : document.get("paths").properties()) {
      for (var method : path.getValue().properties()) {
        JsonNode operation = method.getValue();
        List<String> fields = new ArrayList<>(List.of("exists"));
        for (JsonNode parameter : operation.path("parameters")) {
          String name = parameter.get("in").asString() + " " + parameter.get("name").asString();
          flatten(document, name, parameter.get("schema"), fields);
        }
        for (JsonNode schema : operation.path("requestBody").findValues("schema")) {
          flatten(document, "request", schema, fields);
        }
        for (var response : operation.get("responses").properties()) {
          if (response.getKey().startsWith("2")) {
            response
                .getValue()
                .findValues("schema")
                .forEach(schema -> flatten(document, "", schema, fields));
          }
        }
        fields.forEach(field -> facts.add(method.getKey() + " " + path.getKey(), field));
      }
    }
    return facts;
  }

  /** Resolves references, because schemas are named after Java classes. */
  private static void flatten(
      JsonNode document, String path, JsonNode schema, List<String> fields) {
    if (schema.has("$ref")) {
      flatten(document, path, document.at(schema.get("$ref").asString().substring(1)), fields);
    }
    if (schema.has("type")) {
      fields.add(path + ":" + schema.get("type").toString().replace("\"", ""));
    }
    if (schema.has("items")) {
      flatten(document, path + "[]", schema.get("items"), fields);
    }
    schema.path("enum").forEach(value -> fields.add(path + "=" + value.asString()));
    schema
        .path("properties")
        .forEachEntry((name, child) -> flatten(document, path + "." + name, child, fields));
  }
}
