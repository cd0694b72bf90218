package dev.highwater.cli;

import java.time.Clock;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** Drops what {@code replay} would send, after a question. */
@Command(
    name = "discard",
    description = "Discard dead letters, or delete quarantined requests.",
    footer = "%nExample: discard shop --event-type 'test.*' --until 7d")
final class DiscardCommand implements Callable<Integer> {
  @Mixin private OperatorApiClient node = new OperatorApiClient();
  @Mixin private CommandOutput out = new CommandOutput();

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "SOURCE",
      description = "The source or sink, as " + SourceOrSink.FORMS + ".")
  private @Nullable String source;

  @Mixin private HookFilterOptions filter;

  @Option(
      names = "--kind",
      paramLabel = "KIND",
      description = "dead-letters (the default) or quarantine.")
  private String kind = "dead-letters";

  @Mixin private JobOptions job;

  @Option(names = "--yes", description = "Do not ask.")
  private boolean yes;

  DiscardCommand(Clock clock) {
    this.filter = new HookFilterOptions(clock);
    this.job = new JobOptions(node, out, filter);
  }

  @Override
  public Integer call() {
    filter.requireSource(source);
    boolean isQuarantine = kind.equals("quarantine");
    if (!isQuarantine && !kind.equals("dead-letters")) {
      throw filter.mistake("--kind must be dead-letters or quarantine.");
    }
    String question =
        isQuarantine
            ? "Delete %s requests? This cannot be undone."
            : "Discard the dead letters of %s hooks? Later replays leave them out, but"
                + " `search --state discarded --replay` sends them while the hooks are stored.";
    JsonNode result =
        job.run(
            Map.of("action", isQuarantine ? "delete" : "discard", "selection", filter.selection()),
            false,
            new JobOptions.Question(question, yes));
    out.json(result);
    return JobOptions.isSuccess(result) ? 0 : 1;
  }
}
