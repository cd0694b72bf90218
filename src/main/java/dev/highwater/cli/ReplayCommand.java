package dev.highwater.cli;

import dev.highwater.config.PastedTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;
import tools.jackson.databind.JsonNode;

/** Starts a replay and shows progress. Ctrl-C does not cancel the replay. */
@Command(
    name = "replay",
    description = "Replay dead letters, stored or archived hooks, or quarantined requests.")
final class ReplayCommand implements Callable<Integer> {
  private static final int MAX_REMARKS = 100;
  private static final int POLLS_UNTIL_REMARK = 20;
  private static final long POLL_INTERVAL_NANOS = 500_000_000;

  private final TimeParser times;

  @Mixin private OperatorApiClient node = new OperatorApiClient();
  @Mixin private CommandOutput out = new CommandOutput();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      index = "0",
      paramLabel = "SOURCE",
      description = "What to replay, as " + SourceOrSink.FORMS + ".")
  private String source = "";

  @Option(
      names = "--kind",
      paramLabel = "KIND",
      defaultValue = "dead-letters",
      description =
          "dead-letters, stored, quarantine, quarantine-unverified or archived. Default: "
              + "${DEFAULT-VALUE}.")
  private String kind = "";

  @Option(
      names = "--sink",
      paramLabel = "NAME",
      split = "\\s*,\\s*",
      splitSynopsisLabel = ",",
      description = "Replay only to these sinks. Repeatable.")
  private List<String> sinks = List.of();

  @Option(
      names = "--was",
      paramLabel = "STATE",
      split = "\\s*,\\s*",
      splitSynopsisLabel = ",",
      description =
          "Select stored hooks by their state at the sink: delivered, dead, waiting or "
              + "filtered. Repeatable. Default: delivered and dead.")
  private List<String> was = List.of();

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description = "Start of the time range: " + TimeParser.EXAMPLES + ".")
  private @Nullable String since;

  @Option(names = "--until", paramLabel = "TIME", description = TimeParser.END + " Default: now.")
  private @Nullable String until;

  @Option(
      names = "--rate",
      paramLabel = "N",
      defaultValue = "100",
      description = "Maximum deliveries per second. Default: ${DEFAULT-VALUE}.")
  private int rate;

  ReplayCommand(Clock clock) {
    this.times = new TimeParser(clock);
  }

  @Override
  public Integer call() {
    TimeParser.checkNotEmpty(since, until, spec);
    takeSinkFromSource();
    Map<String, Object> request = new LinkedHashMap<>();
    int slash = source.indexOf('/');
    request.put("tenant", slash < 0 ? "default" : source.substring(0, slash));
    request.put("source", source.substring(slash + 1));
    request.put("kind", kind);
    request.put("rate", rate);
    // As `status` prints a sink.
    String prefix = "^(default/)?" + Pattern.quote(source.replaceFirst("^default/", "") + "/");
    putList(
        request,
        "sinks",
        "--sink",
        sinks.stream().map(sink -> sink.replaceFirst(prefix, "")).toList());
    // A search calls that state pending.
    putList(
        request,
        "was",
        "--was",
        was.stream().map(state -> state.equals("pending") ? "waiting" : state).toList());
    if (since != null) {
      request.put("since", timeOf(since, times::convert));
    }
    if (until != null) {
      request.put("until", timeOf(until, times::end));
    }
    boolean isArchived = kind.strip().equalsIgnoreCase("archived");
    if (isArchived) {
      out.note("Listing the archive, which can take minutes.");
    }
    JsonNode replay =
        isArchived
            ? node.postAndWaitLong("/api/v1/replays", request)
            : node.post("/api/v1/replays", request);
    String path = "/api/v1/replays/" + replay.path("id").asString();
    out.println("Replay " + replay.path("id").asString() + " started. It continues if you exit.");

    var bar = new ProgressBar(out);
    int pollsSinceQueued = 0;
    Set<String> told = new HashSet<>();
    while (isUnderway(replay)) {
      if (state(replay).equals("done") && ++pollsSinceQueued == POLLS_UNTIL_REMARK) {
        bar.interrupt();
        out.note(
            "Everything is queued. A delivery that fails again follows its retry schedule, which"
                + " can take days, and one to a paused sink waits for it; `status` shows why.");
      }
      // A delivery that was erased, or taken over by another replay, is never counted.
      List<String> news = new ArrayList<>();
      if (pollsSinceQueued > 0 && pollsSinceQueued % POLLS_UNTIL_REMARK == 0) {
        List<JsonNode> busy = busySinksOf(replay);
        if (busy.isEmpty()) {
          replay = node.get(path);
          break;
        }
        for (JsonNode sink : busy) {
          String failure = failureDuring(replay, sink);
          if (failure != null && told.size() < MAX_REMARKS && told.add(failure)) {
            news.add(failure + latestResponse(replay, sink.path("name").asString()));
          }
        }
      }
      String waits = state(replay).equals("running") ? replay.path("note").asString("") : "";
      if (!waits.isEmpty() && told.add(waits)) {
        news.add("The replay is " + waits + (waits.endsWith(".") ? "" : "."));
      }
      bar.show(shareEnded(replay), line(replay));
      for (String one : news) {
        bar.interrupt();
        out.note(one);
      }
      LockSupport.parkNanos(POLL_INTERVAL_NANOS);
      replay = node.get(path);
    }
    bar.end(replay.path("share").asDouble(), line(replay));
    out.json(replay);
    long skipped = replay.path("skipped").asLong();
    if ((since != null || until != null)
        && state(replay).equals("done")
        && skipped + replay.path("due").asLong() == 0) {
      explainEmptyRange(replay);
    }
    if (skipped > 0) {
      out.println(
          skipped
              + " skipped: not in a state to replay; behind an earlier hook of their key, which they follow; a handshake; or still failing verification, which `--kind quarantine-unverified` releases.");
    }
    if (replay.path("superseded").asLong() > 0) {
      out.println(
          replay.path("superseded").asLong()
              + " skipped as superseded: the sink already has newer state. `redeliver HOOK` sends one anyway.");
    }
    String note = replay.path("note").asString("");
    if (!note.isEmpty()) {
      out.println("The replay is " + state(replay) + ": " + note);
    }
    if (sinks.isEmpty() && replay.path("kind").asString("").equals("dead-letters")) {
      tellOfRemovedSinks(replay);
    }
    return state(replay).equals("done") && replay.path("dead").asLong() == 0 ? 0 : 1;
  }

  private void takeSinkFromSource() {
    if (!SourceOrSink.namesSink(source)) {
      return;
    }
    if (spec.commandLine().getParseResult().hasMatchedOption("--sink")) {
      throw new ParameterException(
          spec.commandLine(), "Use TENANT/SOURCE/SINK or --sink, not both.");
    }
    sinks = List.of(source.substring(source.lastIndexOf('/') + 1));
    source = source.substring(0, source.lastIndexOf('/'));
  }

  /** Unset shell variables between commas leave no values, which would select the default. */
  private void putList(
      Map<String, Object> request, String field, String option, List<String> values) {
    if (!values.isEmpty()) {
      request.put(field, values);
    } else if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
      throw new ParameterException(spec.commandLine(), option + " must not be empty.");
    }
  }

  /** A job covers the sinks that are configured, but others may have dead letters too. */
  private void tellOfRemovedSinks(JsonNode replay) {
    var name = new SourceName(replay.path("tenant").asString(), replay.path("source").asString());
    JsonNode causes;
    try {
      causes =
          node.get(
              new ApiQuery("/api/v1/dead-letters/causes")
                  .with(name)
                  .with("since", since == null ? null : replay.path("since").asString())
                  .with("until", until == null ? null : replay.path("until").asString()));
    } catch (ApiClientException e) {
      // A failure here takes nothing from the replay's result.
      out.note("Could not check for dead letters of removed sinks: " + e.getMessage());
      return;
    }
    Map<String, Long> left = new TreeMap<>();
    for (JsonNode cause : causes.path("items")) {
      left.merge(cause.path("sink").asString(), cause.path("count").asLong(), Long::sum);
    }
    replay.path("sinks").forEach(sink -> left.remove(sink.asString()));
    String atLeast = causes.path("complete").asBoolean(true) ? "" : "at least ";
    left.forEach(
        (sink, count) -> {
          out.note(
              "The removed sink %s has %s%d dead letter%s, which this replay did not send."
                  .formatted(sink, atLeast, count, count == 1 ? "" : "s"));
          out.note(
              "  To send them, configure a sink named %s again and repeat this command."
                  .formatted(sink));
          out.note(
              "  To discard them, use the console or DELETE "
                  + new ApiQuery("/api/v1/dead-letters").with(name).with("sink", sink).target());
        });
  }

  /** Shows the range as the node read it, since a wrong time zone or clock is the usual cause. */
  private void explainEmptyRange(JsonNode replay) {
    out.note(
        "Nothing matched from "
            + replay.path("since").asString()
            + " to "
            + replay.path("until").asString()
            + ". The node's time was "
            + replay.path("createdAt").asString()
            + ".");
  }

  /** Leaves other text to the node, whose refusal exits with 1, as released. */
  private String timeOf(String typed, Function<String, Instant> reader) {
    try {
      return reader.apply(typed).toString();
    } catch (TypeConversionException e) {
      if (typed.isBlank()) {
        throw new ParameterException(spec.commandLine(), "--since and --until must not be empty.");
      }
      // A mistyped age or time. The node would read 1 as a second after the start of 1970.
      if (typed.strip().matches("(?!0$)[-+]?\\d{0,8}(\\.\\d*)?|[-+]\\d+[a-z]+")
          || PastedTime.isDigitsOfDateAndTime(typed)) {
        throw new ApiClientException(typed + " is not a time; " + e.getMessage() + ".", e);
      }
      return typed;
    }
  }

  /** A replay is done once everything is queued, so also wait for those deliveries. */
  private static boolean isUnderway(JsonNode replay) {
    return state(replay).equals("running") || (state(replay).equals("done") && pending(replay) > 0);
  }

  /** The deliveries that the replay has queued, and that have not ended. */
  private static long pending(JsonNode replay) {
    return replay.path("due").asLong()
        - replay.path("delivered").asLong()
        - replay.path("dead").asLong();
  }

  private static double shareEnded(JsonNode replay) {
    double open = (double) Math.max(0, pending(replay)) / Math.max(1, replay.path("due").asLong());
    return replay.path("share").asDouble() * (1 - open);
  }

  private static @Nullable String failureDuring(JsonNode replay, JsonNode sink) {
    Instant start = Instant.parse(replay.path("createdAt").asString(Instant.EPOCH.toString()));
    JsonNode failure = sink.path("lastFailure");
    return failure.isObject() && !Instant.parse(failure.path("at").asString()).isBefore(start)
        ? "An attempt at %s failed and will be retried: %s"
            .formatted(sink.path("name").asString(), failure.path("why").asString())
        : null;
  }

  /**
   * The start of the sink's response to the source's newest hook that is retried, if it has one.
   */
  private String latestResponse(JsonNode replay, String sink) {
    var name = new SourceName(replay.path("tenant").asString(), replay.path("source").asString());
    try {
      var retrying =
          new ApiQuery("/api/v1/hooks").with(name).with("progress", "retrying").with("limit", 1);
      for (JsonNode hook : node.get(retrying).path("items")) {
        var attempts = new ApiQuery("/api/v1/hooks/" + hook.path("id").asString() + "/attempts");
        JsonNode all = node.get(attempts.with("sink", sink)).path("items");
        String body = all.path(all.size() - 1).at("/response/body").asString("").strip();
        if (!body.isEmpty()) {
          return ", with the response " + StringUtils.truncate(body.replaceAll("\\s+", " "), 200);
        }
      }
    } catch (ApiClientException _) {
      // The status is shown all the same.
    }
    return "";
  }

  /** The replay's sinks at which something is pending. One from the quarantine lists none. */
  private List<JsonNode> busySinksOf(JsonNode replay) {
    var name = new SourceName(replay.path("tenant").asString(), replay.path("source").asString());
    List<JsonNode> served = replay.path("sinks").valueStream().toList();
    return node.get(new ApiQuery("/api/v1/sinks").with(name).with("limit", "200"))
        .path("items")
        .valueStream()
        .filter(sink -> served.isEmpty() || served.contains(sink.path("name")))
        .filter(sink -> sink.path("pending").asLong() > 0)
        .toList();
  }

  private static String state(JsonNode replay) {
    return replay.path("state").asString("");
  }

  private static String line(JsonNode replay) {
    long left = replay.path("left").asLong();
    long superseded = replay.path("superseded").asLong();
    String outcomes =
        (replay.path("delivered").asLong() - superseded)
            + " delivered, "
            + (superseded == 0 ? "" : superseded + " superseded, ")
            + replay.path("dead").asLong()
            + " dead-lettered, ";
    if (left == 0) {
      return outcomes
          + (isUnderway(replay) && pending(replay) > 0
              ? pending(replay) + " being tried"
              : "0 remaining");
    }
    long perSecond = Math.max(1, replay.path("rate").asLong());
    String time = DurationFormatter.format(Duration.ofSeconds(left / perSecond + 1));
    // These count the hooks to look at, of which some may be of other sources or times.
    boolean isBound = List.of("stored", "archived").contains(replay.path("kind").asString(""));
    return outcomes + (isBound ? "at most " : "") + left + " remaining, about " + time;
  }
}
