package dev.highwater.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.cli.CliRunner;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Clock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the quarantine replay kinds, through the CLI and the API behind it. */
class ReplayKindTest extends OperatorApiFixture {
  @ParameterizedTest
  @CsvSource({"quarantine, pen, 200", "quarantine-unverified, pen-unverified, 404"})
  void aQuarantineReplayIsReportedUnderItsStoredName(
      String kind, String reported, int quarantineStatus) {
    String unsigned = send("guarded", "{}");
    var output = new StringWriter();
    var writer = new PrintWriter(output, true);
    String[] arguments = {
      "replay", "guarded", "--kind", kind, "--url=http://localhost:" + operatorPort
    };

    int exitCode = new CliRunner(Clock.systemUTC()).run(arguments, writer, writer);

    assertThat(exitCode).as(output.toString()).isZero();
    assertThat(api.get("/api/v1/replays").json().at("/items/0/kind").asString())
        .isEqualTo(reported);
    api.get("/api/v1/quarantine/" + unsigned).is(quarantineStatus);
  }

  @ParameterizedTest
  @ValueSource(strings = {"pen", "pen-unverified"})
  void aStoredNameIsRefusedWithTheKindsThatARequestTakes(String kind) {
    String request = "{\"source\":\"guarded\",\"kind\":\"%s\"}".formatted(kind);

    assertThat(api.post("/api/v1/replays", request).is(400).body())
        .contains("quarantine-unverified");
  }
}
