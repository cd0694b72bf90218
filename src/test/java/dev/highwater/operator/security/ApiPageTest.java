package dev.highwater.operator.security;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.docs.ReferencePage;
import dev.highwater.operator.OpenApiTest;
import dev.highwater.operator.http.ApiRoute;
import dev.highwater.operator.http.EnumNames;
import dev.highwater.operator.security.AccessRules.Kind;
import dev.highwater.operator.security.AccessRules.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.mock.web.MockHttpServletRequest;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Compares the API page with the OpenAPI document and with the roles that routes require. With
 * {@code -Dwrite=true} it first adds the missing rows. Existing rows are kept, because they have
 * links and wording that no handler holds.
 */
@Tag("fast")
class ApiPageTest {
  private static final Path PAGE = Path.of("docs/reference/api.md");
  private static final String ROW = "\\| `[A-Z]+ /.*";

  private static final AccessRules ACCESS =
      new AccessRules(new PathMappedEndpoints("", List.of()), ApiRoute.all());

  /** By name, such as {@code GET /api/v1/me}. */
  private static final Map<String, JsonNode> operations = new TreeMap<>();

  private record Route(String name, String role, String purpose) {}

  @BeforeAll
  static void readOperations() throws IOException {
    for (var path :
        JsonMapper.shared().readTree(OpenApiTest.document()).path("paths").properties()) {
      for (var method : path.getValue().properties()) {
        operations.put(
            method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey(), method.getValue());
      }
    }
    if (Boolean.getBoolean("write")) {
      Files.write(PAGE, withMissingRows(Files.readAllLines(PAGE)));
    }
  }

  @Test
  void listsEveryRouteWithItsParameters() throws IOException {
    assertThat(routes())
        .map(Route::name)
        .as("add missing rows with ./mvnw -Pquick test -Dtest=ApiPageTest -Dwrite=true")
        .containsExactlyInAnyOrderElementsOf(operations.keySet());

    for (Route route : routes()) {
      String purpose = route.purpose().replace("paged", "`limit` `cursor`");
      for (String parameter : parametersOf(route.name())) {
        assertThat(ReferencePage.codeSpans(purpose)).as(route.name()).contains(parameter);
      }
    }
  }

  @Test
  void statesTheRoleEachRouteRequiresAndWhetherItIsAudited() throws IOException {
    for (Route route : routes()) {
      Rule rule = ruleOf(route.name());
      assertThat(route.role()).as(route.name()).isEqualToIgnoringCase(String.valueOf(rule.role()));
      assertThat(route.purpose().endsWith("; audited"))
          .as("%s is marked as audited", route.name())
          .isEqualTo(rule.kind() == Kind.SECRET);
    }
  }

  @Test
  void aParameterThatRequiresAdminIsOneOfItsRoute() {
    assertThat(operations.keySet())
        .filteredOn(name -> !ruleOf(name).adminIf().isEmpty())
        .isNotEmpty()
        .allSatisfy(name -> assertThat(parametersOf(name)).contains(ruleOf(name).adminIf()));
  }

  @Test
  void writesAMissingRowBesideTheRoutesOfItsResource() throws IOException {
    var lines = new ArrayList<>(Files.readAllLines(PAGE));
    lines.removeIf(line -> line.startsWith("| `GET /api/v1/quarantine/{id}/body`"));
    lines.removeIf(line -> line.startsWith("| `GET /api/v1/me`"));

    String page = String.join("\n", withMissingRows(lines));

    assertThat(page)
        .containsSubsequence(
            "## Node",
            "| `GET /api/v1/me` | metrics | ",
            "## Hooks",
            "## Quarantine",
            "| `GET /api/v1/quarantine/{id}/body` | viewer | downloads ",
            "; takes `exact`, `opaque`; audited |\n",
            "## Sinks");
  }

  private static List<String> withMissingRows(List<String> page) {
    var lines = new ArrayList<>(page);
    for (String name : operations.keySet()) {
      if (lines.stream().noneMatch(line -> line.startsWith("| `" + name + "`"))) {
        lines.add(neighbourOf(name, lines) + 1, rowOf(name));
      }
    }
    return lines;
  }

  /** The first of the rows that share the most path segments with a route. */
  private static int neighbourOf(String name, List<String> lines) {
    int best = -1;
    int most = -1;
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).matches(ROW)) {
        String other = ReferencePage.codeSpans(lines.get(i)).getFirst();
        int shared = Arrays.mismatch(segmentsOf(name), segmentsOf(other));
        if (shared < 0) {
          return i;
        }
        if (shared > most) {
          best = i;
          most = shared;
        }
      }
    }
    return best;
  }

  private static String[] segmentsOf(String name) {
    return name.substring(name.indexOf('/')).split("/", -1);
  }

  private static String rowOf(String name) {
    String summary = requireNonNull(operations.get(name)).path("summary").asString();
    List<String> parameters = parametersOf(name);
    Rule rule = ruleOf(name);
    return "| `%s` | %s | %s%s%s |"
        .formatted(
            name,
            EnumNames.of(requireNonNull(rule.role())),
            Character.toLowerCase(summary.charAt(0))
                + summary.substring(1).replaceFirst("[.;]$", ""),
            parameters.isEmpty() ? "" : "; takes `" + String.join("`, `", parameters) + "`",
            rule.kind() == Kind.SECRET ? "; audited" : "");
  }

  private static List<String> parametersOf(String name) {
    return requireNonNull(operations.get(name))
        .path("parameters")
        .valueStream()
        .filter(parameter -> !parameter.path("in").asString().equals("path"))
        .map(parameter -> parameter.path("name").asString())
        .toList();
  }

  private static Rule ruleOf(String name) {
    String[] call = name.replaceAll("[{}]", "").split(" ", 2);
    return ACCESS.ruleFor(new MockHttpServletRequest(call[0], call[1]));
  }

  private static List<Route> routes() throws IOException {
    return ReferencePage.read("api.md").rows().stream()
        .filter(row -> row.getFirst().matches("`[A-Z]+ /.*"))
        .map(row -> new Route(row.getFirst().replace("`", ""), row.get(1), row.get(2)))
        .toList();
  }
}
