package dev.highwater.cli;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** Has every node read its settings files again, and prints the result of each. */
@Command(
    name = "reload",
    description = "Reload sources, sinks and secret files, applying removals too.")
final class ReloadCommand implements Callable<Integer> {
  private static final String PATH = "/api/v1/reload";
  private static final int MAX_CHANGED = 20;

  @Mixin private OperatorApiClient node = new OperatorApiClient();
  @Mixin private CommandOutput out = new CommandOutput();

  @Option(names = "--status", description = "Show the last reload and change nothing.")
  private boolean statusOnly;

  /** Returns 0 if every node runs the sources in its files. */
  @Override
  public Integer call() {
    JsonNode reload = statusOnly ? node.get(PATH) : node.post(PATH);
    out.json(reload);
    for (JsonNode member : reload.path("nodes")) {
      out.println(
          member.path("node").asString("This node") + ": " + member.path("state").asString());
      if (member.has("problem")) {
        out.println("  " + member.path("problem").asString());
      }
      printList("  Added", member.path("added"));
      // An edit of a destination changes every source that names it.
      int changed = member.path("changed").size();
      if (changed > MAX_CHANGED) {
        out.println("  Changed: " + changed + " entries; --json lists them.");
      } else {
        printList("  Changed", member.path("changed"));
      }
      printList("  Removed", member.path("removed"));
      if (!member.path("removed").isEmpty()) {
        out.println("  Their pending deliveries are kept; `status` counts them.");
      }
      printList("  Kept until you run `reload`", member.path("held"));
      printList("  Needs a restart", member.path("restartRequired"));
    }
    printList("Not confirmed by", reload.path("unconfirmed"));
    return reload.path("state").asString().equals("current") && reload.path("unconfirmed").isEmpty()
        ? 0
        : 1;
  }

  private void printList(String label, JsonNode names) {
    if (!names.isEmpty()) {
      out.println(
          label + ": " + String.join(", ", names.valueStream().map(JsonNode::asString).toList()));
    }
  }
}
