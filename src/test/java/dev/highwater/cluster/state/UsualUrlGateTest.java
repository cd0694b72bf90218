package dev.highwater.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.cluster.TestCluster;
import dev.highwater.config.FeatureLevel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A usual URL is closed only once every member would keep it closed. */
@Tag("full")
class UsualUrlGateTest {
  private static final String SOURCES = "/api/v1/tenants/default/sources/";

  @Test
  void onlyAnUnverifiedSourcesCatchUrlWaitsForTheUpgrade() {
    try (var cluster = new TestCluster()) {
      var api = cluster.a().start().api();
      String document =
          "{%s, \"sinks\": [{\"name\": \"out\", \"type\": \"http\", \"url\": \"%s\"}]}";
      String url = cluster.consumer().url("out");
      api.post(SOURCES + "open", document.formatted("\"type\": \"none\"", url)).is(201);
      api.post(
              SOURCES + "signed",
              document.formatted("\"type\": \"github\", \"secrets\": [\"s\"]", url))
          .is(201);

      setLevel(cluster, FeatureLevel.COMPUTED_KEYS);
      assertThat(api.post(SOURCES + "open/catch-urls", "{}").is(409).body())
          .contains("older release (a)");
      api.post(SOURCES + "signed/catch-urls", "{}").is(201);

      setLevel(cluster, FeatureLevel.CURRENT);
      api.post(SOURCES + "open/catch-urls", "{}").is(201);
    }
  }

  private static void setLevel(TestCluster cluster, FeatureLevel level) {
    cluster.database().execute("UPDATE hw_member SET feature_level = ?", level.number());
  }
}
