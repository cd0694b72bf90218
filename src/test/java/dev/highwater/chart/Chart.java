package dev.highwater.chart;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.LintResult;
import com.marcnuri.helm.TemplateCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Renders a chart with in-process Helm; needs no cluster.
 *
 * @param directory the directory that contains {@code Chart.yaml}
 */
public record Chart(Path directory) {
  static final Path CLUSTER_VALUES = Path.of("helm/highwater/values-cluster.yaml");

  private static final String KUBERNETES = "1.34.0";

  /** The chart in this repository. */
  public static Chart shipped() {
    return new Chart(Path.of("helm/highwater"));
  }

  /** One values file per installation variant; the first sets nothing. */
  public static Stream<Path> valueFiles() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("helm/highwater/ci"))) {
      return Stream.concat(files.sorted(), Stream.of(CLUSTER_VALUES)).toList().stream();
    }
  }

  /**
   * Returns a copy with Helm hooks turned into ordinary objects, because rendering omits hooks.
   *
   * @param copy an empty directory
   */
  Chart withoutHooks(Path copy) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path target = copy.resolve(directory.relativize(file).toString());
        Files.createDirectories(target.getParent());
        Files.writeString(
            target, Files.readString(file).replace("helm.sh/hook:", "example.com/hook:"));
      }
    }
    return new Chart(copy);
  }

  LintResult lint() {
    return new Helm(directory).lint().strict().call();
  }

  /**
   * Renders release {@code highwater} in namespace {@code hooks}.
   *
   * @param settings overrides, as for {@code --set}
   * @throws IllegalStateException if Helm rejects the values
   */
  public List<JsonNode> render(Path values, Map<String, String> settings) {
    TemplateCommand command =
        new Helm(directory)
            .template()
            .withName("highwater")
            .withNamespace("hooks")
            .withKubeVersion(KUBERNETES)
            .withValuesFile(values);
    settings.forEach(command::set);
    List<JsonNode> objects = new ArrayList<>();
    for (Object document : yaml().loadAll(command.call())) {
      if (document != null) {
        objects.add(JsonMapper.shared().valueToTree(document));
      }
    }
    return objects;
  }

  public List<JsonNode> render(Path values) {
    return render(values, Map.of());
  }

  /** Returns the object with this kind and name, or fails the test. */
  public static JsonNode find(List<JsonNode> objects, String kind, String name) {
    Optional<JsonNode> found =
        objects.stream()
            .filter(object -> object.path("kind").asString().equals(kind))
            .filter(object -> object.at("/metadata/name").asString().equals(name))
            .findFirst();
    return found.orElseThrow(() -> new AssertionError("there is no " + kind + " " + name));
  }

  static JsonNode read(Path file) throws IOException {
    return JsonMapper.shared().valueToTree(yaml().load(Files.readString(file)));
  }

  private static Yaml yaml() {
    return new Yaml(new SafeConstructor(new LoaderOptions()));
  }
}
