package dev.highwater.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.hook.SourceRef;
import dev.highwater.source.SinkDefinition;
import dev.highwater.source.Source;
import dev.highwater.source.SourceDirectory;
import dev.highwater.source.config.SourceFixture;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.mock.env.MockEnvironment;

@Tag("fast")
class StartupReportTest {
  private final MockEnvironment environment =
      new MockEnvironment()
          .withProperty("highwater.data-dir", "/var/lib/highwater")
          .withProperty("server.port", "8080")
          .withProperty("management.server.port", "8081");

  @Test
  void listsEachSourcesUrl() {
    assertThat(report(source("default", "demo", "none"), source("acme", "shop", "shopify")).lines())
        .startsWith(
            "Post to http://localhost:8080/webhooks/demo",
            "Post to http://localhost:8080/webhooks/acme/shop");
  }

  @Test
  void manySourcesAreCounted() {
    var many =
        IntStream.range(0, 8)
            .mapToObj(i -> source("default", "s" + i, "github"))
            .toArray(Source[]::new);

    assertThat(report(many).lines()).filteredOn(line -> line.startsWith("Post to")).hasSize(5);
    assertThat(report(many).lines()).contains("… and to 3 more sources");
  }

  @Test
  void usesTheBoundPorts() {
    environment.withProperty("local.server.port", "40001").withProperty("server.port", "0");
    environment.withProperty("local.management.port", "40002");
    environment.withProperty("management.server.address", "::1");

    assertThat(report(source("default", "demo", "none")).lines())
        .contains(
            "Post to http://localhost:40001/webhooks/demo",
            "Operators: http://[::1]:40002/console");
  }

  @Test
  void namesLocalhostForAPortOnEveryAddress() {
    environment.withProperty("management.server.address", "0.0.0.0");

    assertThat(report().lines()).contains("Operators: http://localhost:8081/console");
  }

  @Test
  void usesHttpsForATlsPort() {
    environment.withProperty("server.ssl.bundle", "public");
    environment.withProperty("management.server.ssl.enabled", "false");

    assertThat(report(source("default", "demo", "none")).lines())
        .contains(
            "Post to https://localhost:8080/webhooks/demo",
            "Operators: http://localhost:8081/console");
  }

  @Test
  void statesTheDurabilityGuarantee() {
    assertThat(report().lines())
        .contains("No source is configured yet: every hook gets a 404")
        .last()
        .asString()
        .contains("/var/lib/highwater", "fdatasync", "power cut if the disk honours flushes");
  }

  @Test
  void warnsAboutEachUnverifiedSource() {
    assertThat(
            report(source("default", "demo", "none"), source("default", "x", "github")).warnings())
        .containsExactly(
            "Source default/demo has no verification: it accepts hooks from anyone who can "
                + "reach it");
  }

  @Test
  void namesTheDatabaseWithWalDual() {
    environment.withProperty("highwater.wal", "Dual ");
    assertThat(report().warnings()).isEmpty();
    assertThat(report().lines()).last().asString().contains("a commit in PostgreSQL");
  }

  @Test
  void warnsOfATildeThatNoShellExpanded() {
    environment.withProperty("highwater.data-dir", "~/hooks");

    assertThat(report().warnings()).singleElement().asString().contains("not your home directory");
  }

  private StartupReport report(Source... sources) {
    return new StartupReport(new Sources(List.of(sources)), environment);
  }

  private static Source source(String tenant, String name, String type) {
    return SourceFixture.of(
        new SourceRef(tenant, name), type, SinkDefinition.of("log", "log", Map.of()));
  }

  private record Sources(Collection<Source> all) implements SourceDirectory {
    @Override
    public @Nullable Source find(String tenant, String name) {
      return null;
    }
  }

  @Test
  void theConsolesUrlHasTheOperatorPortsBasePath() {
    var settings = new MockEnvironment().withProperty("management.server.base-path", "/ops/");

    assertThat(StartupReport.consoleUrl(settings)).endsWith(":8081/ops/console");
  }
}
