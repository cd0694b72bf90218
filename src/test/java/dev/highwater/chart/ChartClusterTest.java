package dev.highwater.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

@Tag("full")
class ChartClusterTest {
  private static List<JsonNode> render(Map<String, String> settings) {
    return Chart.shipped().render(Chart.CLUSTER_VALUES, settings);
  }

  private static String settingsOf(List<JsonNode> objects) {
    return Chart.find(objects, "ConfigMap", "highwater").at("/data/application.yml").asString();
  }

  @Test
  void runsThreePodsThatReachTheDatabaseAndAreEvictedSingly() {
    List<JsonNode> objects = render(Map.of("config.highwater.cluster.takeover-after", "10s"));

    assertThat(settingsOf(objects))
        .contains(
            "wal: dual",
            "takeover-after: 10s",
            "password: file:/etc/highwater/database/password",
            "- file:/etc/highwater/encryption/key");
    JsonNode pods = Chart.find(objects, "StatefulSet", "highwater");
    assertThat(pods.at("/spec/replicas").asInt()).isEqualTo(3);
    assertThat(pods.findValuesAsString("secretName"))
        .containsExactly("highwater-database", "highwater-encryption");
    assertThat(
            Chart.find(objects, "PodDisruptionBudget", "highwater")
                .at("/spec/maxUnavailable")
                .asInt())
        .isOne();
    assertThat(Chart.find(objects, "NetworkPolicy", "highwater").at("/spec/policyTypes"))
        .hasToString("[\"Ingress\"]");
  }

  @Test
  void podsWithoutVolumesAreEphemeralMembers() {
    List<JsonNode> objects = render(Map.of("storage.ephemeral", "true"));

    assertThat(settingsOf(objects)).contains("ephemeral: true");
    JsonNode pods = Chart.find(objects, "StatefulSet", "highwater").path("spec");
    assertThat(pods.has("volumeClaimTemplates")).isFalse();
    assertThat(pods.at("/template/spec/volumes/0/name").asString()).isEqualTo("data");
    assertThat(pods.at("/template/spec/volumes/0").has("emptyDir")).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"cluster.enabled, false", "config.highwater.wal, local"})
  void podsWithoutVolumesNeedTheDatabase(String name, String value) {
    assertThatThrownBy(() -> render(Map.of("storage.ephemeral", "true", name, value)))
        .hasMessageContaining("storage.ephemeral needs");
  }

  @Test
  void takesTheWholeUrlFromTheSecret() {
    assertThat(settingsOf(render(Map.of("cluster.url", "", "cluster.urlKey", "uri"))))
        .contains("url: file:/etc/highwater/database/uri")
        .doesNotContain("password");
  }

  @Test
  void lastPodCanReturnToWalLocalWithTheClusterSettings() {
    assertThat(settingsOf(render(Map.of("config.highwater.wal", "local"))))
        .contains("wal: local", "url: jdbc:");
  }

  @Test
  void keepsTheKeysAfterLeavingTheCluster() {
    assertThat(settingsOf(render(Map.of("cluster.enabled", "false"))))
        .contains("encryption/key")
        .doesNotContain("wal:", "cluster:");
  }

  @ParameterizedTest
  @CsvSource({
    "encryption.secret, '', needs encryption.secret",
    "cluster.url, '', exactly one",
    "cluster.urlKey, uri, exactly one",
    "cluster.url, postgres://me:secret:${X}@db/x, password in a ConfigMap",
    "cluster.url, postgres://me:secret@db/x, password in a ConfigMap",
    "cluster.url, postgres://me:ab/cd+ef@db/x, password in a ConfigMap",
    "cluster.url, postgres://me:123?abc@db/x, password in a ConfigMap",
    "config.highwater.archive.to, s3://bucket/all, POD_NAME",
    "config.highwater.backup.to, s3://bucket/all, POD_NAME"
  })
  void refusesValuesThatCannotWork(String name, String value, String reason) {
    assertThatThrownBy(() -> render(Map.of(name, value))).hasMessageContaining(reason);
  }

  @Test
  void aUrlMayTakeItsPasswordFromAVariable() {
    assertThat(settingsOf(render(Map.of("cluster.url", "postgres://me:${PW}@db/x"))))
        .contains("me:${PW}@db");
  }

  @Test
  void aUserInTheQueryMayHaveAnAtSign() {
    assertThat(settingsOf(render(Map.of("cluster.url", "postgres://db:5432/x?user=me@server"))))
        .contains("user=me@server");
  }
}
