package dev.highwater.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command replay. */
class ReplayCommandTest extends FakeNodeFixture {
  @ParameterizedTest
  @CsvSource({"--since, ''", "--until, ' '", "--sink, ','", "--was, ','"})
  void aReplayWithAnUnsetVariableIsNotStarted(String option, String value) {
    assertThat(run("replay", "shop", "--kind", "stored", option, value)).isEqualTo(2);
    assertThat(err.toString()).contains("must not be empty");
    assertThat(requests).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"14.30", "-30", "1", "1.5", "20261302"})
  void aReplayIsNotStartedFromANumberThatIsNoTime(String time) {
    assertThat(run("replay", "shop", "--since=" + time)).isEqualTo(1);
    assertThat(err.toString()).contains(time + " is not a time");
    assertThat(requests).isEmpty();
  }

  @Test
  void aDateInDigitsReachesTheNodeAsATime() {
    responses.put("POST /api/v1/replays", "{\"id\":\"7\",\"state\":\"done\"}");
    responses.put("GET /api/v1/replays/7", "{\"id\":\"7\",\"state\":\"done\"}");

    assertThat(run("replay", "shop", "--since=20260302")).isZero();

    // The day starts in the local zone.
    assertThat(requests.toString()).containsPattern("2026-03-0[12]T").doesNotContain("20260302");
  }

  @Test
  void aSignedAgeWithAnUnknownUnitIsExplainedByTheCommand() {
    assertThat(run("replay", "shop", "--since=-1xy")).isEqualTo(1);
    assertThat(err.toString()).contains("-1xy is not a time", "expected an age");
  }

  @Test
  void replayCreatesAJobAndWaitsForIt() {
    responses.put("POST /api/v1/replays", "{\"id\":\"7\",\"state\":\"running\"}");
    responses.put(
        "GET /api/v1/replays/7",
        "{\"id\":\"7\",\"state\":\"done\",\"share\":1.0,\"due\":2,\"delivered\":2,\"dead\":0}");

    assertThat(run("replay", "acme/shop", "--sink", "orders", "--rate", "7")).isZero();
    assertThat(requests.getFirst())
        .contains("\"tenant\":\"acme\"", "\"source\":\"shop\"", "\"rate\":7", "[\"orders\"]");
    assertThat(out.toString()).contains("2 delivered, 0 dead-lettered");
  }

  @Test
  void replayFromTheArchiveShowsWhatItWaitsForAndThatItsCountIsABound() {
    responses.put(
        "POST /api/v1/replays",
        """
        {"id":"7","kind":"archived","state":"running","left":9,"rate":100,
         "note":"waiting for the archive: no route"}""");
    responses.put("GET /api/v1/replays/7", "{\"id\":\"7\",\"state\":\"done\"}");

    assertThat(run("replay", "shop", "--kind", "archived")).isZero();

    assertThat(out.toString()).contains("at most 9 remaining", "dead-lettered, 0 remaining");
    assertThat(err.toString()).contains("The replay is waiting for the archive: no route.");
  }

  @Test
  void replayTakesListsWithCommas() {
    responses.put("POST /api/v1/replays", "{\"id\":\"7\",\"state\":\"done\"}");

    assertThat(run("replay", "shop", "--sink", "a,default/shop/b", "--was", "dead, pending"))
        .isZero();
    assertThat(requests.getFirst()).contains("[\"a\",\"b\"]", "[\"dead\",\"waiting\"]");
  }

  @Test
  void replayReportsSkippedEntries() {
    responses.put("POST /api/v1/replays", "{\"id\":\"7\",\"state\":\"done\",\"skipped\":3}");

    assertThat(run("replay", "shop", "--kind", "quarantine")).isZero();
    assertThat(out.toString()).contains("3 skipped");
  }

  @Test
  void replayCanSelectPendingDeliveries() {
    responses.put("POST /api/v1/replays", "{\"id\":\"7\",\"state\":\"done\"}");

    assertThat(run("replay", "shop", "--kind", "stored", "--was", "waiting")).isZero();
    assertThat(requests.getFirst()).contains("\"was\":[\"waiting\"]");
  }

  @Test
  void aStartWithoutAResponseMayStillTakeEffect() {
    node.createContext("/api/v1/replays", HttpExchange::close);

    assertThat(run("replay", "shop", "--kind", "archived")).isOne();
    assertThat(err.toString())
        .contains("may still take effect")
        .doesNotContain("No node is reachable");
  }

  @Test
  void aStartThatAProxyGaveUpOnMayStillTakeEffect() {
    errorStatus = 504;

    assertThat(run("replay", "shop")).isOne();
    assertThat(err.toString()).contains("may still take effect");
  }

  @Test
  void aStartAtAClosedPortHasNoEffect() {
    node.stop(0);

    assertThat(run("replay", "shop")).isOne();
    assertThat(err.toString()).contains("No node is reachable").doesNotContain("take effect");
  }
}
