package dev.highwater;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.chart.Chart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The Helm values of the release have the same effect, and its alerts exist. */
class ReleasedChartTest {
  /** Fields that change with every version or with any added setting. */
  private static final List<String> VOLATILE =
      List.of("helm.sh/chart", "app.kubernetes.io/version", "checksum/config");

  private final Chart chart =
      new Chart(Path.of(System.getProperty("test.chart", "helm/highwater")));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "helm-everything",
        "helm-alternatives",
        "1.1.0/helm-everything",
        "1.1.0/helm-alternatives"
      })
  void releasedValuesRenderTheSameObjects(String values) throws IOException {
    var facts = new ReleaseBaseline();
    for (JsonNode object : render(values)) {
      String kind = object.get("kind").asString();
      String subject = kind + " " + object.at("/metadata/name").asString();
      for (String field : VOLATILE) {
        object.findParents(field).forEach(parent -> ((ObjectNode) parent).remove(field));
      }
      switch (kind) {
        case "PrometheusRule" -> {
          facts.addValues(subject, object.get("metadata"));
          object
              .findParents("alert")
              .forEach(
                  alert ->
                      facts.addValues(
                          "alert " + alert.get("alert").asString(), alert.get("labels")));
        }
        case "ConfigMap" -> {
          facts.addValues(subject, object.get("metadata"));
          for (var file : object.get("data").properties()) {
            facts.add(subject, file.getKey());
            if (!file.getKey().endsWith(".json")) {
              facts.addValues(subject, ReleaseBaseline.parseYaml(file.getValue().asString()));
            }
          }
        }
        default -> facts.addValues(subject, object);
      }
    }
    facts.assertIncludes(values);
  }

  @Test
  void everyValueIsInTheSchema() throws IOException {
    String schema = Files.readString(chart.directory().resolve("values.schema.json"));
    ReleaseSchemas.ofFile(JsonMapper.shared().readTree(schema)).assertIncludes("1.1.0/helm-schema");
  }

  @Test
  void everyValueKeepsItsDefault() throws IOException {
    var facts = new ReleaseBaseline();
    for (String file : List.of("values.yaml", "values-cluster.yaml")) {
      facts.addValues(
          file, ReleaseBaseline.parseYaml(Files.readString(chart.directory().resolve(file))));
    }
    facts.assertIncludes("1.1.0/helm-defaults");
  }

  @Test
  void releasedValuesStillTurnThingsOff() {
    assertThat(render("helm-everything").toString()).doesNotContain("HighwaterPenFull");
    assertThat(render("helm-alternatives"))
        .extracting(object -> object.get("kind").asString())
        .doesNotContain(
            "PodDisruptionBudget",
            "ServiceAccount",
            "Ingress",
            "HTTPRoute",
            "NetworkPolicy",
            "ServiceMonitor");
  }

  private List<JsonNode> render(String values) {
    return chart.render(ReleaseBaseline.DIRECTORY.resolve(values + ".yml"));
  }
}
