package dev.highwater.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;

@Command(
    name = "pause",
    description = "Pause delivery to a sink or a destination.",
    footer = "%nHooks are still accepted and stored. The pause survives restarts.")
final class PauseCommand implements Runnable {
  @Mixin private OperatorApiClient node = new OperatorApiClient();
  @Mixin private CommandOutput out = new CommandOutput();
  @Mixin private SinkArgument sink = new SinkArgument();

  @Override
  public void run() {
    JsonNode paused = node.post(sink.route("pause"));
    out.json(paused);
    out.println("Paused. Hooks are kept until `resume`.");
  }
}
