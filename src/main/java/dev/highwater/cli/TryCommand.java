package dev.highwater.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;

/** Probes a sink now. */
@Command(
    name = "try",
    description = "Attempt a waiting delivery of a sink or a destination now.",
    footer = "%nA failure uses no attempt. After a success the other deliveries follow.")
final class TryCommand implements Runnable {
  @Mixin private OperatorApiClient node = new OperatorApiClient();
  @Mixin private CommandOutput out = new CommandOutput();
  @Mixin private SinkArgument sink = new SinkArgument();

  @Override
  public void run() {
    JsonNode before = node.post(sink.route("try"));
    out.json(before);
    boolean isOpen = before.at("/breaker/state").asString().matches("open|half.open");
    out.println(
        before.path("pending").asLong() == 0
            ? "No delivery is waiting."
                + (isOpen
                    ? " The next one tests the consumer, so send a hook or start a replay."
                    : "")
            : "Trying one delivery"
                + (before.has("sinks") ? " of each sink" : "")
                + "; `status` shows the result.");
  }
}
