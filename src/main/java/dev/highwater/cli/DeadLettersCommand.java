package dev.highwater.cli;

import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** Prints dead letters, grouped by sink and cause. */
@Command(name = "dead-letters", description = "Count dead letters by sink and cause.")
final class DeadLettersCommand implements Runnable {
  private static final List<String> COLUMNS =
      List.of("SINK", "COUNT", "LAST", "EXAMPLE", "EVENT TYPE", "EVENT ID", "CAUSE");

  @Mixin private OperatorApiClient node = new OperatorApiClient();
  @Mixin private CommandOutput out = new CommandOutput();

  @Parameters(
      arity = "0..1",
      paramLabel = "SOURCE",
      description = "The source or sink, as " + SourceOrSink.FORMS + ". Default: all.")
  private @Nullable SourceOrSink scope;

  @Option(names = "--groups", description = "List one sink's groups, with their ids for --group.")
  private boolean groups;

  @Option(
      names = "--destination",
      paramLabel = "NAME",
      description = "Only the sinks of this destination.")
  private @Nullable String destination;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public void run() {
    if (groups) {
      printGroups();
      return;
    }
    var all = new ApiQuery("/api/v1/dead-letters/causes").with("destination", destination);
    JsonNode causes =
        node.get(scope == null ? all : all.with(scope.source()).with("sink", scope.sink()));
    JsonNode items = causes.path("items");
    items.forEach(out::json);
    if (items.isEmpty()) {
      out.println("No dead letters.");
      if (scope != null) {
        scope.noteIfUnknown(node, out);
      }
    } else {
      TextTable.print(out, COLUMNS, items.valueStream().map(DeadLettersCommand::row).toList());
    }
    if (!causes.path("complete").asBoolean()) {
      out.note(
          "Counted only " + causes.path("scanned").asLong() + " dead letters; there are more.");
    }
  }

  private void printGroups() {
    if (scope == null || scope.sink() == null) {
      throw new ParameterException(
          spec.commandLine(), "--groups needs a sink, as TENANT/SOURCE/SINK.");
    }
    JsonNode list =
        node.get("/api/v1/sinks/%s/%s/failures?state=dead".formatted(scope.source(), scope.sink()));
    list.path("items").forEach(out::json);
    TextTable.print(
        out,
        List.of("GROUP", "COUNT", "ERROR", "TYPE", "MESSAGE"),
        list.path("items"),
        "id",
        "count",
        "error",
        "eventType",
        "message");
    if (!list.path("complete").asBoolean(true)) {
      out.note("These groups do not cover all dead letters.");
    }
  }

  private static List<String> row(JsonNode item) {
    return List.of(
        SourceName.labelOf(item) + "/" + item.path("sink").asString(),
        item.path("count").asString(),
        item.path("lastAt").asString(),
        item.path("example").asString("-"),
        item.path("exampleEventType").asString("-"),
        item.path("exampleEventId").asString("-"),
        item.path("cause").asString());
  }
}
