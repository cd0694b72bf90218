package dev.highwater.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Prints a node's live events until the command or the node stops. */
@Command(
    name = "tail",
    description = "Print live counts of accepted, delivered and dead-lettered hooks.")
final class TailCommand implements Callable<Integer> {

  /** The node sends a comment several times a minute. */
  private static final Duration MAX_SILENCE = Duration.ofMinutes(1);

  private static final String EVENT = "event: ";
  private static final String DATA = "data: ";

  private final Clock clock;

  @Mixin private OperatorApiClient node = new OperatorApiClient();
  @Mixin private CommandOutput out = new CommandOutput();

  private record Event(Instant at, String event, JsonNode data) {}

  TailCommand(Clock clock) {
    this.clock = clock;
  }

  @Override
  public Integer call() {
    try (var events =
        new BufferedReader(
            new InputStreamReader(
                node.openStream("/api/v1/events", MAX_SILENCE), StandardCharsets.UTF_8))) {
      String event = "";
      String line = events.readLine();
      while (line != null && !out.hasFailed()) {
        if (line.startsWith(EVENT)) {
          event = line.substring(EVENT.length());
        } else if (line.startsWith(DATA)) {
          JsonNode data = JsonMapper.shared().readTree(line.substring(DATA.length()));
          out.println(format(event, data));
          out.json(new Event(clock.instant(), event, data));
        }
        line = events.readLine();
      }
      if (line == null) {
        out.note("The node has ended the stream: it is stopping, or your access has ended.");
      }
    } catch (IOException e) {
      throw new ApiClientException("Lost the connection to the node.", e);
    }
    return 0;
  }

  private String format(String event, JsonNode data) {
    var line = new StringBuilder();
    line.append(LocalTime.now(clock).truncatedTo(ChronoUnit.SECONDS)).append("  ");
    line.append(event);
    if (data.has("count")) {
      line.append(' ').append(data.path("count").asLong());
    }
    String separator = "  ";
    for (String part : new String[] {"tenant", "source", "sink"}) {
      if (data.has(part)) {
        line.append(separator).append(data.path(part).asString());
        separator = "/";
      }
    }
    if (data.has("reason")) {
      line.append("  ").append(data.path("reason").asString());
    }
    return line.toString();
  }
}
