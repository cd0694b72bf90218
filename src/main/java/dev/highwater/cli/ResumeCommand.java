package dev.highwater.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;

@Command(name = "resume", description = "Resume delivery to a paused sink or destination.")
final class ResumeCommand implements Runnable {
  @Mixin private OperatorApiClient node = new OperatorApiClient();
  @Mixin private CommandOutput out = new CommandOutput();
  @Mixin private SinkArgument sink = new SinkArgument();

  @Override
  public void run() {
    JsonNode resumed = node.post(sink.route("resume"));
    out.json(resumed);
    out.println("Resumed. Waiting deliveries: " + resumed.path("pending").asLong() + ".");
    if (resumed.has("destinationName")) {
      String name = resumed.path("destinationName").asString();
      if (node.get("/api/v1/destinations")
          .path("items")
          .valueStream()
          .anyMatch(
              one -> one.path("name").asString().equals(name) && one.path("paused").asBoolean())) {
        out.note("The destination " + name + " is still paused.");
      }
    }
  }
}
