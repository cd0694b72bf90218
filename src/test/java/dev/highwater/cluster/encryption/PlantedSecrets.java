package dev.highwater.cluster.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.cluster.TestCluster;
import dev.highwater.cluster.TestNode;
import dev.highwater.store.DataFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** Gives a node one secret of each kind, to search for. They are random, so LZ4 keeps them. */
record PlantedSecrets(String token, String catchPath, String hookId, List<String> all) {
  static String random(long seed) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(DataFiles.body(seed, 48));
  }

  static String key(long seed) {
    return Base64.getEncoder().encodeToString(DataFiles.body(-seed, 32));
  }

  static PlantedSecrets plant(TestCluster cluster, TestNode node, String source) {
    List<String> all = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      all.add(random(source.hashCode() + (long) i));
    }
    String token = all.getFirst();
    String path = "/api/v1/tenants/default/sources/" + source;
    String document =
        """
        {"type": "bearer", "secrets": ["%s"],
         "sinks": [{"name": "out", "type": "http", "url": "%s", "bearer-token": "%s"}]}
        """
            .formatted(token, cluster.consumer().url(source), all.get(1));
    node.api().post(path, document).is(201);
    String catchPath = node.api().post(path + "/catch-urls", "{}").json().path("path").asString();
    all.add(catchPath.substring(catchPath.lastIndexOf('/') + 1));
    // Large enough for a blob file.
    String id =
        node.send(
            source + "?access=" + all.get(2),
            "x".repeat(2000),
            "Authorization",
            "Bearer " + token,
            "X-Session",
            all.get(3));
    node.post("guarded", "{}", "Authorization", all.get(4)).is(200);
    cluster.consumer().awaitDelivery(id);
    return new PlantedSecrets(token, catchPath, id, all);
  }

  /** The node can still read the catch URL and the source. */
  void assertUsable(TestCluster cluster, TestNode node) {
    var response =
        node.provider().call("POST", catchPath, "{}", "Authorization", "Bearer " + token).is(200);
    assertThat(cluster.consumer().awaitDelivery(response.json().path("id").asString()).headers())
        .containsEntry("authorization", "Bearer " + all.get(1));
  }

  /** The secrets that occur in any file below the directory. */
  List<String> foundIn(Path directory) throws IOException {
    List<String> found = new ArrayList<>();
    for (String secret : all) {
      // DataFiles looks for the start of the second and last third.
      if (!DataFiles.holding(directory, secret.repeat(3).getBytes(UTF_8)).isEmpty()) {
        found.add(secret);
      }
    }
    return found;
  }
}
