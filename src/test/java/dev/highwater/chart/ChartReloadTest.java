package dev.highwater.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class ChartReloadTest {
  @TempDir Path directory;

  private JsonNode pod(String reload, String settings) throws IOException {
    Path values =
        Files.writeString(
            Files.createTempFile(directory, "values", ".yaml"),
            "{%s config: {highwater: {%s}}}".formatted(reload, settings));
    return Chart.find(Chart.shipped().render(values), "StatefulSet", "highwater")
        .at("/spec/template");
  }

  @Test
  void onlySettingsThatDoNotReloadRestartThePods() throws IOException {
    String source = "sources: {shop: {type: none}}";
    JsonNode pod = pod("", "");
    assertThat(pod.toString()).doesNotContain("subPath");
    assertThat(pod("", source)).isEqualTo(pod);
    assertThat(pod("", "destinations: {app: {type: http, url: 'https://app.internal'}}"))
        .isEqualTo(pod);
    assertThat(pod("", "access: {tokens: {acme: {role: viewer}}}")).isEqualTo(pod);
    assertThat(pod("", "dispatch: {slots: 8}")).isNotEqualTo(pod);
    assertThat(pod("reloadConfig: false,", source)).isNotEqualTo(pod("reloadConfig: false,", ""));
  }
}
