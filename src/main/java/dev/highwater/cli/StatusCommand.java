package dev.highwater.cli;

import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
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
  private static final int MAX_SOURCES = 3;

  private final InstantSource clock;

  @Mixin private OperatorApiClient node = new OperatorApiClient();
  @Mixin private CommandOutput out = new CommandOutput();

  @Option(
      names = "--all",
      description = "List every sink, not only the worst " + SinkStatusPrinter.MAX_ROWS + ".")
  private boolean all;

  StatusCommand(InstantSource clock) {
    this.clock = clock;
  }

  /** Returns 1 if the node is not accepting hooks. Problems do not change that. */
  @Override
  public Integer call() {
    ObjectNode status = JsonMapper.shared().createObjectNode();
    if (node.isLimited()) {
      printDeliveries(status, null, true);
      out.json(status);
      return 0;
    }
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
    status.put("accepting", accepting && !outage).set("queue", queue);
    printDeliveries(status, cluster, false);
    Long kept = keptDeliveries();
    if (kept != null && kept > 0) {
      out.println();
      out.println(
          "Deliveries waiting on this node for removed sinks: "
              + kept
              + ". Configure the same names again to deliver them.");
    }
    status.put("kept", kept);
    out.json(cluster == null ? status : status.set("cluster", cluster));
    return accepting && !outage ? 0 : 1;
  }

  /**
   * Prints the problems, sinks and recoveries, and adds them to the JSON.
   *
   * @param isLimited whether the caller has only some tenants, and so gets its own sinks in place
   *     of the destinations that they share with others
   */
  private void printDeliveries(ObjectNode status, @Nullable JsonNode cluster, boolean isLimited) {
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
    List<JsonNode> destinations =
        node.getIfKnown("/api/v1/destinations").path("items").valueStream().toList();
    boolean folds = !destinations.isEmpty() && !isLimited && !all && !out.isJson();
    List<JsonNode> sinks =
        node.getAll(new ApiQuery("/api/v1/sinks").with("folded", folds ? true : null));
    new SinkStatusPrinter(out, now, problems)
        .print(isLimited ? List.of() : destinations, sinks, all);
    List<JsonNode> recovery = recovery();
    printComparisons(recovery, now);
    status.putArray("recovery").addAll(recovery);
    status.set("problems", problems.path("items"));
    status.put("problemsPartial", problems.path("partial").asBoolean(false));
    status.putArray("sinks").addAll(sinks);
    status.putArray("destinations").addAll(destinations);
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
}
