package dev.highwater.cli;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** The arguments and the call that {@code redeliver} and {@code give-up} share. */
final class HookActionOptions {
  @Mixin private HookArgument argument = new HookArgument();

  @Option(names = "--sink", paramLabel = "NAME", description = "Only this sink.")
  private @Nullable SinkName sink;

  /**
   * Posts to the hook's route of that name, and prints the number of deliveries after the label.
   */
  void post(OperatorApiClient node, CommandOutput out, String action, String label) {
    argument.use(
        node,
        out,
        hook -> {
          String name = sink == null ? null : sink.nameFor(node, hook);
          JsonNode result =
              node.post(new ApiQuery(hook + "/" + action).with("sink", name).target());
          out.json(result);
          out.println(label + ": " + result.path("deliveries").asLong() + ".");
          result.path("notes").forEach(note -> out.println(note.path("detail").asString()));
        });
  }
}
