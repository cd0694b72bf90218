package dev.highwater.cluster.replay;

import static org.awaitility.Awaitility.await;

import dev.highwater.cluster.TestNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** API calls that the tests of search, dead letters and replays share. JSON uses single quotes. */
final class OperatorCalls {

  private OperatorCalls() {}

  /** Follows the cursor to the last page. */
  static List<JsonNode> listAll(TestNode node, String query) {
    List<JsonNode> items = new ArrayList<>();
    String cursor = "";
    while (true) {
      JsonNode page = node.api().get("/api/v1/" + query + cursor).is(200).json();
      page.path("items").forEach(items::add);
      if (!page.hasNonNull("next")) {
        return items;
      }
      cursor = "&cursor=" + page.path("next").asString();
    }
  }

  static List<String> ids(TestNode node, String query) {
    return listAll(node, query).stream().map(item -> item.path("id").asString()).toList();
  }

  /** Waits until none of the hook's deliveries is pending and it has that state. */
  static JsonNode awaitState(TestNode node, String hook, String state) {
    return await()
        .pollDelay(Duration.ZERO)
        .until(
            () -> node.api().get("/api/v1/hooks/" + hook).json(),
            found ->
                found.path("state").asString().equals(state)
                    && !found.findValuesAsString("state").contains("pending"));
  }

  /** Returns the job's path. */
  static String startReplay(TestNode node, String request) {
    return "/api/v1/replays/"
        + node.api()
            .post("/api/v1/replays", request.replace('\'', '"'))
            .is(201)
            .json()
            .path("id")
            .asString();
  }

  static JsonNode changeReplay(TestNode node, String job, String change) {
    return node.api().call("PATCH", job, change.replace('\'', '"')).is(200).json();
  }

  /** Waits until the job has that state and all its deliveries have ended. */
  static JsonNode awaitReplay(TestNode node, String job, String state) {
    return await()
        .until(
            () -> node.api().get(job).json(),
            found ->
                found.path("state").asString().equals(state)
                    && found.path("due").asLong()
                        == found.path("delivered").asLong() + found.path("dead").asLong());
  }
}
