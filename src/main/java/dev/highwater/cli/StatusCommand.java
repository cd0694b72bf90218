package dev.highwater.cli;

import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Prints a summary of a node's state. */
@Command(
    name = "status",
    description = "Show whether hooks are accepted, what is wrong, and the sinks' backlogs.")
final class StatusCommand implements Callable<Integer> {
  private static final List<String> COLUMNS =
      List.of("SINK", "STATE", "WAITING", "OLDEST", "DEAD", "LAST FAILURE");

  /** The kinds of problem that stand as a sink's state, worst first. */
  private static final List<String> SINK_PROBLEMS =
      List.of("sink_down", "sink_unusable", "stalled", "failing", "not_pulled", "behind");

  /** With the limit on problems, these make the output fit a screen. */
  private static final int MAX_SINKS = 15;

  private static final int MAX_SOURCES = 3;

  /** Those that fail come first, then those with dead letters, then the longest backlogs. */
  private static final Comparator<Row> TROUBLE_FIRST =
      Comparator.comparing((Row row) -> row.state().equals("ok"))
          .thenComparing(row -> row.state().equals("paused"))
          .thenComparingLong(row -> -row.sink().path("deadLetters").asLong())
          .thenComparingLong(row -> -row.sink().path("pending").asLong());

  private record Row(JsonNode sink, String state) {
    boolean isIdle() {
      return state.equals("ok")
          && sink.path("deadLetters").asLong() + sink.path("pending").asLong() == 0;
    }
  }

  private final InstantSource clock;

  @Mixin private OperatorApiClient node = new OperatorApiClient();
  @Mixin private CommandOutput out = new CommandOutput();

  @Option(names = "--all", description = "List every sink, not only the worst " + MAX_SINKS + ".")
  private boolean all;

  StatusCommand(InstantSource clock) {
    this.clock = clock;
  }

  /** Returns 1 if the node is not accepting hooks. Problems do not change that. */
  @Override
  public Integer call() {
    JsonNode queue = node.get("/api/v1/queue");
    boolean accepting = queue.path("accepting").asBoolean();
    JsonNode cluster = node.get("/api/v1/node").has("member") ? node.get("/api/v1/cluster") : null;
    boolean outage = cluster != null && !cluster.path("connected").asBoolean();
    if (queue.path("fenced").asBoolean()) {
      out.println(
          "Fenced since "
              + queue.path("fencedSince").asString("")
              + ": "
              + queue.path("reason").asString("the disk failed")
              + ". Hooks are rejected with 503 until the store has been reopened.");
    } else if (queue.hasNonNull("diskTrouble")) {
      out.println(
          "Rejecting hooks with 503, because " + queue.path("diskTrouble").asString() + ".");
    } else if (!queue.path("drainingSince").asString("").isEmpty()) {
      out.println(
          "Draining since "
              + queue.path("drainingSince").asString()
              + ": rejecting hooks and "
              + (cluster == null ? "delivering" : "handing over")
              + " the backlog. Cancel with `drain --take-back`.");
    } else if (accepting && outage) {
      out.println("Rejecting hooks with 503, except for sources with on-outage: local.");
    } else {
      out.println(accepting ? "Accepting hooks." : "Rejecting hooks with 503.");
    }
    out.println("Hooks being received or written: " + queue.path("waitingRecords").asLong());
    long offset = queue.path("clockOffsetSeconds").asLong(0);
    if (offset != 0) {
      out.println(
          "The clock has stepped: the timestamps that schedule work are "
              + DurationFormatter.format(Duration.ofSeconds(Math.abs(offset)))
              + (offset > 0 ? " ahead of it." : " behind it."));
    }
    out.println();
    // A cluster dates everything by its database's clock.
    Instant now =
        cluster != null && cluster.has("time")
            ? Instant.parse(cluster.path("time").asString())
            : clock.instant();
    JsonNode problems = problems();
    new ProblemPrinter(out, now).printBriefly(problems);
    if (cluster != null) {
      new ClusterStatusPrinter(out, now).print(cluster);
    }
    List<JsonNode> sinks = sinks();
    printSinks(sinks, problems, now);
    printReplayHints(sinks);
    List<JsonNode> recovery = recovery();
    printComparisons(recovery, now);
    Long kept = keptDeliveries();
    if (kept != null && kept > 0) {
      out.println();
      out.println(
          "Deliveries waiting on this node for removed sinks: "
              + kept
              + ". Configure the same names again to deliver them.");
    }
    ObjectNode status =
        JsonMapper.shared().createObjectNode().put("accepting", accepting && !outage);
    status.put("kept", kept);
    status.putArray("recovery").addAll(recovery);
    status.set("problems", problems.path("items"));
    status.put("problemsPartial", problems.path("partial").asBoolean(false));
    status.set("queue", queue).putArray("sinks").addAll(sinks);
    out.json(cluster == null ? status : status.set("cluster", cluster));
    return accepting && !outage ? 0 : 1;
  }

  private void printSinks(List<JsonNode> sinks, JsonNode problems, Instant now) {
    List<JsonNode> listed = ProblemPrinter.withoutParts(problems);
    boolean isComplete = !ProblemPrinter.isPartial(problems);
    List<Row> rows =
        sinks.stream()
            .map(sink -> new Row(sink, stateOf(sink, listed, isComplete)))
            .sorted(TROUBLE_FIRST)
            .toList();
    int shown = all ? rows.size() : Math.min(rows.size(), MAX_SINKS);
    TextTable.print(
        out,
        COLUMNS,
        rows.stream().limit(shown).map(row -> row(row.sink(), row.state(), now)).toList());
    if (shown < rows.size()) {
      out.println(
          "Sinks not shown: %d, of which %d are ok with nothing waiting. --all lists them."
              .formatted(
                  rows.size() - shown, rows.stream().skip(shown).filter(Row::isIdle).count()));
    }
  }

  private JsonNode problems() {
    try {
      return node.get(ProblemsCommand.PATH);
    } catch (ApiClientException e) {
      // The exit status must not depend on this call, but saying nothing would read as healthy.
      ObjectNode unknown = JsonMapper.shared().createObjectNode().put("partial", true);
      unknown.putArray("items");
      return unknown;
    }
  }

  /** Null if unknown: the call reads the store, and the status must also work while that fails. */
  private @Nullable Long keptDeliveries() {
    try {
      return node.get("/api/v1/drain").path("kept").asLong(0);
    } catch (ApiClientException e) {
      return null;
    }
  }

  /** Empty while the store cannot be read. */
  private List<JsonNode> recovery() {
    try {
      return node.get("/api/v1/recovery").path("items").valueStream().toList();
    } catch (ApiClientException e) {
      return List.of();
    }
  }

  private void printComparisons(List<JsonNode> sources, Instant now) {
    if (!sources.isEmpty()) {
      out.println();
    }
    sources.stream()
        .sorted(
            Comparator.comparing(source -> source.at("/status/nothingMissing").asBoolean(false)))
        .limit(all ? sources.size() : MAX_SOURCES)
        .map(source -> SourceName.labelOf(source) + ": " + comparison(source.path("status"), now))
        .forEach(out::println);
    if (!all && sources.size() > MAX_SOURCES) {
      out.println("Sources not shown: " + (sources.size() - MAX_SOURCES) + ". --all lists them.");
    }
  }

  private static String comparison(JsonNode status, Instant now) {
    String provider = status.path("provider").asString();
    String findings =
        status.path("findings").valueStream().map(JsonNode::asString).collect(joining("; "));
    if (!status.has("comparedUpTo")) {
      return "Not yet compared with " + provider + (findings.isEmpty() ? "" : ": " + findings);
    }
    if (status.path("nothingMissing").asBoolean()) {
      JsonNode since = status.path("comparedSince");
      findings = "nothing missing" + (since.isString() ? " since " + timeOf(since, now) : "");
    }
    String time = timeOf(status.path("comparedUpTo"), now);
    return "Compared with "
        + provider
        + " up to "
        + time
        + (findings.isEmpty() ? "" : ": " + findings);
  }

  private static String timeOf(JsonNode text, Instant now) {
    Instant time = Instant.parse(text.asString());
    String pattern = Duration.between(time, now).toHours() < 12 ? "HH:mm" : "yyyy-MM-dd HH:mm";
    return DateTimeFormatter.ofPattern(pattern, Locale.ROOT)
        .format(time.atZone(ZoneId.systemDefault()));
  }

  private List<JsonNode> sinks() {
    List<JsonNode> sinks = new ArrayList<>();
    String next = "";
    do {
      String cursor = next.isEmpty() ? "" : "&cursor=" + next;
      JsonNode page = node.get("/api/v1/sinks?limit=200" + cursor);
      page.path("items").forEach(sinks::add);
      next = page.path("next").asString("");
    } while (!next.isEmpty());
    return sinks;
  }

  /** Suggests a replay command for sources with dead letters. */
  private void printReplayHints(List<JsonNode> sinks) {
    Map<String, Long> letters = new TreeMap<>();
    for (JsonNode sink : sinks) {
      String source = sink.path("tenant").asString() + "/" + sink.path("source").asString();
      letters.merge(source, sink.path("deadLetters").asLong(), Long::sum);
    }
    letters.values().removeIf(count -> count == 0);
    if (!letters.isEmpty()) {
      out.println();
      out.println("Dead letters are not retried automatically. When the sink has recovered, run:");
      letters.keySet().stream()
          .sorted(Comparator.comparingLong(source -> -letters.getOrDefault(source, 0L)))
          .limit(MAX_SOURCES)
          .forEach(source -> out.println("  highwater replay " + source));
    }
  }

  private static List<String> row(JsonNode sink, String state, Instant now) {
    return List.of(
        sink.path("tenant").asString()
            + "/"
            + sink.path("source").asString()
            + "/"
            + sink.path("name").asString(),
        state,
        sink.path("pending").asString(),
        ageOf(sink.path("oldestDue").asString(""), now),
        sink.path("deadLetters").asString(),
        failureOf(sink.path("lastFailure"), now));
  }

  /**
   * Follows the list of problems, as the console does.
   *
   * @param isComplete if not, the sink's last failure stands in for a problem that may be missing
   */
  private static String stateOf(JsonNode sink, List<JsonNode> problems, boolean isComplete) {
    String breaker = sink.path("breaker").path("state").asString("");
    if (sink.path("paused").asBoolean()) {
      return "paused";
    }
    if (breaker.equals("half-open")) {
      return "trying";
    }
    for (String kind : SINK_PROBLEMS) {
      if (has(problems, kind, sink)) {
        return kind.equals("sink_down") ? "down" : kind;
      }
    }
    if (breaker.equals("open")) {
      return sink.path("breaker").path("holding").asBoolean(true) ? "down" : "failing";
    }
    boolean hasFailed = sink.path("failing").asBoolean(false) && sink.path("pending").asLong() > 0;
    return hasFailed && !isComplete ? "failing" : "ok";
  }

  private static boolean has(List<JsonNode> problems, String kind, JsonNode sink) {
    return problems.stream()
        .anyMatch(
            problem ->
                problem.path("kind").asString("").equals(kind)
                    && problem.path("sink").equals(sink.path("name"))
                    && SourceName.labelOf(problem).equals(SourceName.labelOf(sink)));
  }

  /** Includes the age, because the failure may have been fixed long ago. */
  private static String failureOf(JsonNode failure, Instant now) {
    return failure.has("why")
        ? failure.path("why").asString()
            + ", "
            + DurationFormatter.ago(Instant.parse(failure.path("at").asString()), now)
        : "-";
  }

  private static String ageOf(String since, Instant now) {
    return since.isEmpty()
        ? "-"
        : DurationFormatter.format(Duration.between(Instant.parse(since), now));
  }
}
