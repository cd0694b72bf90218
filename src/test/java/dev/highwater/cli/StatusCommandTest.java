package dev.highwater.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands status and problems. */
class StatusCommandTest extends FakeNodeFixture {
  @Test
  void statusShowsProblemsWithoutChangingItsExitStatus() {
    queueIs(true);
    responses.put("GET /api/v1/problems", "{\"partial\":true,\"items\":[" + PROBLEM + "]}");

    assertThat(run("status")).isZero();
    assertThat(out.toString())
        .contains("Backups are failing (began 5m ago)", "HTTP 403\\u001b.", "may be incomplete");
  }

  @ParameterizedTest
  @ValueSource(strings = {"problems", "rejections"})
  void aPartialListIsNamedBesideJson(String command) {
    responses.put("GET /api/v1/node", "{}");
    responses.put("GET /api/v1/" + command, "{\"partial\":true,\"items\":[]}");

    assertThat(run(command, "--json")).isZero();
    assertThat(err.toString()).contains("incomplete");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stalled", "failing", "not_pulled", "behind"})
  void statusShowsASinksProblemAsItsState(String kind) {
    queueIs(true);
    String sink = "\"tenant\":\"default\",\"source\":\"shop\",";
    responses.put(
        "GET /api/v1/sinks",
        "{\"items\":[{" + sink + "\"name\":\"out\",\"pending\":3,\"deadLetters\":0}]}");
    String problem =
        PROBLEM.replace("\"kind\":\"backup\"", sink + "\"sink\":\"out\",\"kind\":\"" + kind + "\"");
    responses.put("GET /api/v1/problems", "{\"items\":[" + problem + "]}");

    assertThat(run("status")).isZero();
    assertThat(out.toString()).containsPattern("default/shop/out +" + kind + " +3 ");
  }

  @ParameterizedTest
  @CsvSource({"false, ok", "true, failing"})
  void aFailedAttemptIsASinksStateOnlyIfProblemsMayBeMissing(boolean partial, String state) {
    queueIs(true);
    responses.put(
        "GET /api/v1/sinks",
        """
        {"items":[{"tenant":"default","source":"shop","name":"out","pending":1,"deadLetters":0,"failing":true}]}\
        """);
    responses.put("GET /api/v1/problems", "{\"items\":[],\"partial\":" + partial + "}");

    assertThat(run("status")).isZero();
    assertThat(out.toString()).containsPattern("default/shop/out +" + state + " +1 ");
  }

  @Test
  void statusSaysSoIfTheProblemsCannotBeFetched() {
    queueIs(true);
    responses.remove("GET /api/v1/problems");
    errorStatus = 503;

    assertThat(run("status")).isZero();
    assertThat(out.toString()).contains("The list of problems may be incomplete.");
  }

  @Test
  void problemsListsMutesAndUnmutes() {
    queueIs(true);
    responses.put("GET /api/v1/problems", "{\"items\":[" + PROBLEM + "]}");
    responses.put("PUT /api/v1/problems/backup/mute", "{\"mutedUntil\":\"then\"}");
    responses.put("DELETE /api/v1/problems/backup/mute", "{}");

    assertThat(run("problems")).isZero();
    assertThat(run("problems", "mute", "backup", "--for", "4h")).isZero();
    assertThat(run("problems", "unmute", "backup")).isZero();
    assertThat(run("problems", "mute")).isEqualTo(2);
    assertThat(run("problems", "mute", "../drain")).isEqualTo(2);
    assertThat(out.toString()).contains("Action: Fix it.", "Muted backup until then.");
    assertThat(requests)
        .contains(
            "PUT /api/v1/problems/backup/mute {\"for\":\"4h\"}",
            "DELETE /api/v1/problems/backup/mute ");
  }

  @Test
  void statusCountsTheBacklogOfRemovedSinks() {
    queueIs(true);
    responses.put("GET /api/v1/drain", "{\"kept\":3}");

    assertThat(run("status")).isZero();
    assertThat(out.toString()).contains("for removed sinks: 3.");
  }

  @Test
  void statusShowsEachSinksBacklogAndAge() {
    queueIs(true);

    assertThat(run("status")).isZero();
    assertThat(out.toString().lines())
        .contains("Accepting hooks.", "Hooks being received or written: 1")
        .anyMatch(
            line -> line.matches("default/shop/orders +down +12 +2h30m +3 +answered 500, 2m ago"))
        .as("replay hint for the dead letters")
        .contains("  highwater replay default/shop");
  }

  @Test
  void statusExitsWith1WhenNotAccepting() {
    queueIs(false);

    assertThat(run("status")).isEqualTo(1);
  }

  @Test
  void statusOfThousandsOfSinksFitsAScreenWithTroubleFirst() {
    queueIs(true);
    String sink =
        "{\"tenant\":\"t\",\"source\":\"%s\",\"name\":\"out\",\"pending\":%d,\"deadLetters\":%d,\"breaker\":{\"state\":\"%s\"}}";
    List<String> sinks = new ArrayList<>();
    IntStream.range(0, 5000).forEach(i -> sinks.add(sink.formatted("idle" + i, 0, 0, "closed")));
    sinks.add(sink.formatted("busy", 900, 0, "closed"));
    sinks.add(sink.formatted("dead", 0, 2, "closed"));
    sinks.add(sink.formatted("down", 1, 0, "open"));
    responses.put("GET /api/v1/sinks", "{\"items\":" + sinks + "}");

    assertThat(run("status")).isZero();
    assertThat(out.toString().lines()).hasSizeLessThanOrEqualTo(24);
    assertThat(out.toString())
        .containsSubsequence("t/down/out", "t/dead/out", "t/busy/out", "t/idle0/out")
        .contains("Sinks not shown: 4988, of which 4988 are ok");

    assertThat(run("status", "--all")).isZero();
    assertThat(out.toString()).contains("t/idle4999/out");
  }
}
