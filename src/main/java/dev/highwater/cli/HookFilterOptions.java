package dev.highwater.cli;

import java.time.Clock;
import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** The options that select hooks, shared by {@code search} and {@code export}. */
final class HookFilterOptions {
  static final String ONE_EVENT_ID = "--event-id takes one exact id, not a list or a pattern.";

  private static final List<String> STATES = List.of("pending", "delivered", "dead");
  private static final List<String> PROGRESSES =
      List.of("queued", "retrying", "delivered", "superseded", "filtered", "dead", "discarded");

  static final class States implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return STATES.iterator();
    }
  }

  static final class Progresses implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return PROGRESSES.iterator();
    }
  }

  @Parameters(arity = "0..1", paramLabel = "TEXT", description = "Text in the body, in any case.")
  private @Nullable String text;

  @Option(
      names = "--source",
      paramLabel = "SOURCE",
      description = "The source, as SOURCE or TENANT/SOURCE.")
  private @Nullable SourceName source;

  @Option(names = "--event-id", paramLabel = "ID", description = "The provider's event id.")
  private @Nullable String eventId;

  @Option(
      names = "--event-type",
      paramLabel = "TYPE",
      description = "Event types, with commas; * matches any text. Repeatable.")
  private List<String> eventTypes = List.of();

  @Option(
      names = "--state",
      paramLabel = "STATE",
      completionCandidates = States.class,
      description = "pending, delivered or dead.")
  private @Nullable String state;

  @Option(
      names = "--progress",
      paramLabel = "PROGRESS",
      completionCandidates = Progresses.class,
      description = "queued, retrying, delivered, superseded, filtered, dead or discarded.")
  private @Nullable String progress;

  @Option(
      names = "--header",
      paramLabel = "NAME[:VALUE]",
      description = "A request header; NAME=VALUE works too.")
  private @Nullable String header;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description = "Start of the time range: " + TimeParser.EXAMPLES + ".")
  private @Nullable String since;

  @Option(names = "--until", paramLabel = "TIME", description = TimeParser.END)
  private @Nullable String until;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  private final TimeParser times;
  private boolean isTextReadOtherwise;

  HookFilterOptions(Clock clock) {
    this.times = new TimeParser(clock);
  }

  /** Notes likely mistakes. An unknown source is no error, as a deleted one's hooks remain. */
  void explainNoMatch(OperatorApiClient node, CommandOutput out) {
    if (source != null && source.isUnknownTo(node)) {
      out.note("There is no source " + source + ". If it was deleted, search by TEXT or --header.");
    } else if (since != null && times.convert(since).isAfter(currentTimeOf(node))) {
      out.note(
          "--since is in the future: it is "
              + times.convert(since)
              + ", and the node's time is "
              + currentTimeOf(node)
              + ".");
    } else if (eventId != null && looksLikeSeveralIds(eventId)) {
      out.note(ONE_EVENT_ID);
    } else if (text != null && CliRunner.isHookId(text)) {
      out.note("For a hook's own id, use `attempts`.");
    } else if (text != null && eventId == null && !isTextReadOtherwise) {
      out.note("Here TEXT searches only bodies. For an id sent in a header, use --event-id.");
    } else {
      out.note("Refused requests are not stored; `rejections` lists them.");
    }
  }

  void noteUnknownSource(OperatorApiClient node, CommandOutput out) {
    if (source != null) {
      source.noteIfUnknown(node, out);
    }
  }

  /** Only a hint, because an id may have these characters. */
  static boolean looksLikeSeveralIds(String eventId) {
    return eventId.contains(",") || eventId.contains("*");
  }

  private static Instant currentTimeOf(OperatorApiClient node) {
    return Instant.parse(node.get("/api/v1/queue").path("time").asString());
  }

  ApiQuery applyTo(String route) {
    return applyTo(route, null);
  }

  /** The searches for TEXT as an event id and as an event type, by what they take it for. */
  Map<String, ApiQuery> otherReadingsOfText(String route) {
    Map<String, ApiQuery> searches = new LinkedHashMap<>();
    if (text != null && !text.isBlank() && eventId == null && eventTypes.isEmpty()) {
      isTextReadOtherwise = true;
      searches.put("event-id", applyTo(route, null, "event-id"));
      searches.put("event-type", applyTo(route, null, "event-type"));
    }
    return searches;
  }

  ApiQuery applyTo(String route, @Nullable SinkName sink) {
    return applyTo(route, sink, "q");
  }

  private ApiQuery applyTo(String route, @Nullable SinkName sink, String parameterOfText) {
    Instant from = timeOf("--since", since, times::convert);
    Instant to = timeOf("--until", until, times::end);
    TimeParser.checkNotEmpty(since, until, command);
    // A list shows both columns, and they are easily confused.
    String state = apiNameOf(this.state);
    String progress = apiNameOf(this.progress);
    boolean isProgress =
        progress == null && state != null && PROGRESSES.contains(state) && !STATES.contains(state);
    return new ApiQuery(route)
        .with(sink == null ? source : sink.narrow(source))
        .with(parameterOfText, text)
        .with("event-id", eventId)
        .with("event-type", eventTypes.isEmpty() ? null : String.join(",", eventTypes))
        .with("state", isProgress ? null : state)
        .with("progress", isProgress ? state : progress)
        .with("header", header)
        .with("since", from)
        .with("until", to)
        .with("sink", sink == null ? null : sink.name());
  }

  /** A list shows a superseded hook as skipped. */
  private static @Nullable String apiNameOf(@Nullable String shown) {
    return "skipped".equals(shown) ? "superseded" : shown;
  }

  private @Nullable Instant timeOf(
      String option, @Nullable String typed, Function<String, Instant> reader) {
    try {
      return typed == null ? null : reader.apply(typed);
    } catch (TypeConversionException e) {
      throw new ParameterException(
          command.commandLine(), "Invalid value for option '" + option + "': " + e.getMessage(), e);
    }
  }
}
