package dev.highwater.telemetry;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Generates the metrics reference from {@link Metric} and checks the committed page. */
@Tag("fast")
class MetricsPageTest {
  private static final Path COMMITTED = Path.of("docs/reference/metrics.md");

  private static final String INTRODUCTION =
      """
      # Metrics

      `/actuator/prometheus` on the operator port serves these metrics, along with Spring Boot's JVM
      and process metrics. [Monitoring](../guides/monitoring.md) explains which to watch.

      Names include the unit. A histogram has `_bucket`, `_count` and `_sum` series, and a summary
      has `_count` and `_sum`. Both also have `_max`, covering the last few minutes. Counters reset
      on restart.

      `MetricsPageTest` generates this page from the code.
      """;

  private static final Map<String, String> HEADINGS =
      Map.ofEntries(
          Map.entry("intake", "Ingest"),
          Map.entry("queue", "Write path"),
          Map.entry("store", "Store"),
          Map.entry("dispatch", "Delivery"),
          Map.entry("pull", "Pull sinks"),
          Map.entry("undelivered", "Undelivered hooks"),
          Map.entry("replay", "Replays"),
          Map.entry("pen", "Quarantine"),
          Map.entry("erasure", "Erasure"),
          Map.entry("maintenance", "Background tasks"),
          Map.entry("reload", "Reload"),
          Map.entry("problems", "Problems"),
          Map.entry("notifications", "Notifications"),
          Map.entry("recovery", "Recovery (if configured)"),
          Map.entry("backup", "Backups (if configured)"),
          Map.entry("archive", "Archive (if configured)"),
          Map.entry("cluster", "Cluster (with `wal: dual`)"));

  @Test
  void thePageMatchesTheMetricDefinitions() throws IOException {
    String page = page();
    if (Boolean.getBoolean("write")) {
      Files.writeString(COMMITTED, page);
    }
    assertThat(COMMITTED).exists();
    assertThat(Files.readString(COMMITTED))
        .as("regenerate with ./mvnw test -Dtest=MetricsPageTest -Dwrite=true -Dexec.skip")
        .isEqualTo(page);
  }

  private static String page() {
    var page = new StringBuilder(INTRODUCTION);
    String last = "";
    for (Metric metric : Metric.values()) {
      String prefix = metric.prometheusName().split("_", -1)[1];
      if (!prefix.equals(last)) {
        assertThat(HEADINGS).containsKey(prefix);
        page.append("\n## ").append(HEADINGS.get(prefix)).append("\n\n");
        page.append("| Metric | Type | Labels | Description |\n|---|---|---|---|\n");
        last = prefix;
      }
      page.append(row(metric));
    }
    page.append("\n## Labels\n\nLabel values come from existing sources or fixed lists,");
    page.append(" never from a request.\n\n| Label | Values |\n|---|---|\n");
    for (MetricLabel label : MetricLabel.values()) {
      page.append("| `%s` | %s |\n".formatted(label.key(), label.description()));
    }
    return page.toString();
  }

  private static String row(Metric metric) {
    List<MetricLabel> labels = metric.labels();
    return "| `%s` | %s | %s | %s |\n"
        .formatted(
            metric.prometheusName(),
            metric.kind().type(),
            labels.stream().map(label -> "`" + label.key() + "`").collect(joining(", ")),
            metric.description());
  }

  @Test
  void everyLabelIsUsed() {
    assertThat(Arrays.stream(Metric.values()).flatMap(metric -> metric.labels().stream()))
        .contains(MetricLabel.values());
  }
}
