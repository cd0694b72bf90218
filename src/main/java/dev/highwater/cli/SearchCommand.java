package dev.highwater.cli;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** Lists, redelivers or gives up the hooks that match a search. */
@Command(
    name = "search",
    description = "Find stored hooks, newest first; deliver them again or give them up.",
    footer = "%nExample: search --source stripe --event-type 'invoice.*' --since 2h")
final class SearchCommand implements Runnable {
  static final List<String> COLUMNS =
      List.of("RECEIVED", "HOOK", "SOURCE", "STATE", "TYPE", "EVENT ID", "PROGRESS");

  private static final int BAD_REQUEST = 400;

  @Mixin private OperatorApiClient node = new OperatorApiClient();
  @Mixin private CommandOutput out = new CommandOutput();
  @Mixin private HookFilterOptions filter;
  @Mixin private ListLimit limit = new ListLimit();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(names = "--replay", description = "Deliver all matches again instead of listing them.")
  private boolean replay;

  @Option(
      names = "--give-up",
      description = "Make the pending deliveries of all matches dead letters.")
  private boolean giveUp;

  @Option(
      names = "--sink",
      paramLabel = "NAME",
      description = "With --replay or --give-up: only this sink.")
  private @Nullable SinkName sink;

  /** Only the note on batches has no sink, and counts events. */
  private record Note(
      @JsonInclude(Include.NON_EMPTY) String sink,
      String reason,
      long deliveries,
      String detail,
      @JsonInclude(Include.NON_DEFAULT) long otherEvents,
      @JsonInclude(Include.NON_DEFAULT) long uncountedHooks) {
    static Note of(JsonNode note) {
      return new Note(
          note.path("sink").asString(""),
          note.path("reason").asString(),
          note.path("deliveries").asLong(),
          note.path("detail").asString(),
          note.path("otherEvents").asLong(0),
          note.path("uncountedHooks").asLong(0));
    }

    Note plus(Note other) {
      return new Note(
          sink,
          reason,
          deliveries + other.deliveries,
          detail,
          otherEvents + other.otherEvents,
          uncountedHooks + other.uncountedHooks);
    }

    String line() {
      if (!reason.equals("whole-batch")) {
        return detail + " Deliveries: " + deliveries + ".";
      }
      String uncounted =
          uncountedHooks == 0 ? "" : " Hooks that may hold more: " + uncountedHooks + ".";
      return detail + " Other events: " + otherEvents + "." + uncounted;
    }
  }

  /** Has one note for each sink and reason. */
  private record Total(long hooks, long deliveries, long skipped, List<Note> notes) {
    Total plus(JsonNode page) {
      Map<List<String>, Note> merged = new LinkedHashMap<>();
      Stream.concat(notes.stream(), page.path("notes").valueStream().map(Note::of))
          .forEach(note -> merged.merge(List.of(note.sink(), note.reason()), note, Note::plus));
      return new Total(
          hooks + page.path("hooks").asLong(),
          deliveries + page.path("deliveries").asLong(),
          skipped + page.path("skipped").asLong(),
          List.copyOf(merged.values()));
    }
  }

  SearchCommand(Clock clock) {
    this.filter = new HookFilterOptions(clock);
  }

  @Override
  public void run() {
    if (replay && giveUp) {
      throw new ParameterException(spec.commandLine(), "Use either --replay or --give-up.");
    }
    if ((replay || giveUp) && spec.commandLine().getParseResult().hasMatchedOption("--limit")) {
      throw new ParameterException(
          spec.commandLine(),
          (replay ? "--replay" : "--give-up")
              + " takes all matches; narrow the search instead of using --limit.");
    }
    if (replay) {
      changeAll(
          "redeliver",
          total ->
              "Hooks replayed: %s, deliveries queued: %s, skipped: %s."
                  .formatted(total.hooks(), total.deliveries(), total.skipped()));
    } else if (giveUp) {
      Total result =
          changeAll(
              "give-up",
              total ->
                  "Hooks given up: %s, deliveries: %s, skipped: %s."
                      .formatted(total.hooks(), total.deliveries(), total.skipped()));
      if (result.deliveries() > 0) {
        out.note("To send them later in order, use `replay SOURCE --kind stored --was dead`.");
      }
    } else if (sink != null) {
      throw new ParameterException(spec.commandLine(), "--sink needs --replay or --give-up.");
    } else {
      list();
    }
  }

  private void list() {
    List<JsonNode> hooks = limit.read(node, filter.applyTo("/api/v1/hooks"), out);
    for (var other : filter.otherReadingsOfText("/api/v1/hooks").entrySet()) {
      if (hooks.isEmpty()) {
        hooks = readUnlessRefused(other.getValue());
        if (!hooks.isEmpty()) {
          out.note("No body has this text; these hooks match it as --" + other.getKey() + ".");
        }
      }
    }
    hooks.forEach(out::json);
    if (hooks.isEmpty()) {
      out.println("No hooks match.");
      filter.explainNoMatch(node, out);
    } else {
      TextTable.print(out, COLUMNS, hooks.stream().map(SearchCommand::row).toList());
    }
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

  static List<String> row(JsonNode hook) {
    return List.of(
        hook.path("receivedAt").asString(),
        hook.path("id").asString(),
        SourceName.labelOf(hook),
        stateOf(hook),
        hook.path("eventType").asString("-"),
        hook.path("eventId").asString("-"),
        progressOf(hook));
  }

  /** The API calls a superseded hook delivered, although no sink got it. */
  private static String stateOf(JsonNode hook) {
    return hook.path("progress").asString("").equals("superseded")
        ? "skipped"
        : hook.path("state").asString();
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

  private Total changeAll(String action, Function<Total, String> summary) {
    ApiQuery query = filter.applyTo("/api/v1/hooks/" + action, sink);
    JsonNode page = node.postAndWaitLong(query.target());
    Total total = new Total(0, 0, 0, List.of()).plus(page);
    try {
      while (page.has("next")) {
        page = node.postAndWaitLong(query.with("cursor", page.path("next").asString()).target());
        total = total.plus(page);
      }
    } finally {
      // Also after a failure, because the earlier pages stay changed.
      out.json(total);
      out.println(summary.apply(total));
      total.notes().forEach(note -> out.println(note.line()));
    }
    if (total.hooks() + total.skipped() == 0) {
      filter.explainNoMatch(node, out);
    } else if (total.hooks() == 0) {
      filter.noteUnknownSource(node, out);
    }
    return total;
  }
}
