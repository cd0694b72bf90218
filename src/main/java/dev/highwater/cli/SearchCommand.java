package dev.highwater.cli;

import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Lists the hooks that match a search, or starts a job that replays or gives them up. */
@Command(
    name = "search",
    description = "Find stored hooks, newest first; deliver them again or give them up.",
    footer = "%nExample: search --source stripe --event-type 'invoice.*' --since 2h")
final class SearchCommand implements Callable<Integer> {
  private static final List<String> COLUMNS =
      List.of("RECEIVED", "HOOK", "SOURCE", "STATE", "TYPE", "EVENT ID", "PROGRESS");

  private static final int BAD_REQUEST = 400;

  @Mixin private OperatorApiClient node = new OperatorApiClient();
  @Mixin private CommandOutput out = new CommandOutput();
  @Mixin private HookFilterOptions filter;
  @Mixin private ListLimit limit = new ListLimit();

  @Option(names = "--replay", description = "Deliver all matches again instead of listing them.")
  private boolean replay;

  @Option(
      names = "--give-up",
      description = "Make the pending deliveries of all matches dead letters.")
  private boolean giveUp;

  @Mixin private JobOptions job;

  SearchCommand(Clock clock) {
    this.filter = new HookFilterOptions(clock);
    this.job = new JobOptions(node, out, filter);
  }

  @Override
  public Integer call() {
    if (replay && giveUp) {
      throw filter.mistake("Use either --replay or --give-up.");
    }
    if (replay || giveUp) {
      return act();
    }
    if (job.isDryRun() || filter.has("--rate")) {
      throw filter.mistake("--dry-run and --rate need --replay or --give-up.");
    }
    list();
    return 0;
  }

  private int act() {
    if (filter.has("--limit")) {
      throw filter.mistake(
          (replay ? "--replay" : "--give-up")
              + " takes all matches; narrow the search instead of using --limit.");
    }
    Map<String, String> selection = filter.selection();
    Map<String, Object> request =
        new HashMap<>(Map.of("action", replay ? "replay" : "give-up", "selection", selection));
    if (replay && Stream.of("state", "progress", "group").noneMatch(selection::containsKey)) {
      // As `redeliver` does: only a sink that is named gets hooks that it has not had.
      List<String> was = List.of("delivered", "dead", "waiting", "filtered");
      request.put("was", was.subList(0, selection.containsKey("sink") ? 4 : 3));
    }
    JsonNode result = job.run(request, false, null);
    out.json(job.isDryRun() ? result : withTotals(result, job.lastPreview()));
    long skipped = result.path("skipped").asLong();
    if (skipped > 0) {
      out.println(
          "Skipped: "
              + skipped
              + ". Their state has changed, or their sink is no longer configured. For those,"
              + " configure a sink of that name again, or erase the hooks.");
    }
    if (giveUp && result.path("due").asLong() > 0) {
      out.note("To send them later in order, use `replay SOURCE --kind stored --was dead`.");
    }
    return JobOptions.isSuccess(result) ? 0 : 1;
  }

  /** Adds the fields that scripts read, which a job does not have under these names. */
  private static JsonNode withTotals(JsonNode result, JsonNode preview) {
    ObjectNode totals = result.deepCopy().asObject();
    totals
        .put("hooks", preview.path("hooks").asLong())
        .put("deliveries", result.path("due").asLong())
        .put("skipped", result.path("skipped").asLong());
    ArrayNode notes = totals.putArray("notes");
    if (preview.path("batches").asLong() > 0) {
      notes.addObject().put("reason", "whole-batch").put("detail", "Batches are taken whole.");
    }
    return totals;
  }

  private void list() {
    List<JsonNode> hooks = limit.read(node, filter.applyTo("/api/v1/hooks"), out);
    for (String parameter : List.of("event-id", "event-type")) {
      ApiQuery other = filter.withTextAs(parameter, "/api/v1/hooks");
      if (hooks.isEmpty() && other != null) {
        hooks = readUnlessRefused(other);
        if (!hooks.isEmpty()) {
          out.note("No body has this text; these hooks match it as --" + parameter + ".");
        }
      }
    }
    hooks.forEach(out::json);
    if (hooks.isEmpty()) {
      out.println("No hooks match.");
      filter.explainNoMatch(node, out);
    } else {
      print(out, hooks);
    }
  }

  static void print(CommandOutput out, List<JsonNode> hooks) {
    TextTable.print(out, COLUMNS, hooks.stream().map(SearchCommand::row).toList());
  }

  /** A text may be too long for an id, or no valid list of types. */
  private List<JsonNode> readUnlessRefused(ApiQuery search) {
    try {
      return limit.read(node, search, out);
    } catch (ApiClientException e) {
      if (e.status() != BAD_REQUEST) {
        throw e;
      }
      return List.of();
    }
  }

  private static List<String> row(JsonNode hook) {
    return List.of(
        hook.path("receivedAt").asString(),
        hook.path("id").asString(),
        SourceName.labelOf(hook),
        hook.path("state").asString(),
        hook.path("eventType").asString("-"),
        hook.path("eventId").asString("-"),
        progressOf(hook));
  }

  private static String progressOf(JsonNode hook) {
    var text = new StringBuilder(hook.path("progress").asString("-"));
    JsonNode failure = hook.path("lastFailure");
    if (failure.path("attempt").asInt(0) > 0) {
      int number = failure.path("attempt").asInt();
      boolean isCounted = failure.path("attempts").asInt(number) >= number;
      text.append(isCounted ? ": attempt " + number : ": an extra attempt");
      text.append(failure.has("status") ? " got " + failure.path("status").asInt() : " failed");
    }
    if (failure.has("nextAttemptAt")) {
      text.append(", next at ").append(failure.path("nextAttemptAt").asString());
    }
    return text.toString();
  }
}
