package dev.highwater.cli;

import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;
import tools.jackson.databind.JsonNode;

/** Starts the recovery of a period and shows progress. Ctrl-C does not cancel it. */
@Command(
    name = "recover",
    description = "Ask Stripe or GitHub for the events of a period that a source lacks.")
final class RecoverCommand implements Callable<Integer> {
  private static final long POLL_INTERVAL_NANOS = 500_000_000;

  private final TimeParser times;

  @Mixin private OperatorApiClient node = new OperatorApiClient();
  @Mixin private CommandOutput out = new CommandOutput();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(index = "0", paramLabel = "SOURCE", description = "SOURCE or TENANT/SOURCE.")
  private SourceName source = new SourceName("", "");

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description =
          "Start of the time range: "
              + TimeParser.EXAMPLES
              + ". Without it, the latest recovery is shown.")
  private @Nullable String since;

  @Option(names = "--until", paramLabel = "TIME", description = TimeParser.END + " Default: now.")
  private @Nullable String until;

  @Option(names = "--dry-run", description = "Count what is missing, and request nothing.")
  private boolean dryRun;

  @Option(
      names = "--force",
      description = "Allow a time beyond the dedupe window, whose hooks may be delivered again.")
  private boolean force;

  @Option(names = "--cancel", description = "Stop the recovery that is running.")
  private boolean cancel;

  @Option(
      names = "--dismiss",
      description = "Do without the events that were given up on, or that a dry run found.")
  private boolean dismiss;

  RecoverCommand(Clock clock) {
    this.times = new TimeParser(clock);
  }

  @Override
  public Integer call() {
    boolean hasRange = since != null || until != null || dryRun || force;
    if ((cancel || dismiss) && (hasRange || cancel == dismiss)) {
      throw new ParameterException(
          spec.commandLine(), (cancel ? "--cancel" : "--dismiss") + " takes no other option.");
    }
    if (hasRange && since == null) {
      throw new ParameterException(spec.commandLine(), "Give the start of the range with --since.");
    }
    String path =
        "/api/v1/tenants/" + source.tenant() + "/sources/" + source.source() + "/recovery";
    if (cancel) {
      node.delete(path + "/job");
      out.println("No recovery of " + source + " is running now.");
      return 0;
    }
    if (dismiss) {
      node.post(path + "/dismiss");
      out.println("Dismissed what " + source + " lacks and no longer requests.");
      return 0;
    }
    JsonNode job = since == null ? latest(path) : node.post(path + "/job", request(since));
    job.path("warnings").forEach(warning -> out.note(warning.asString()));
    if (since != null) {
      out.println(
          (dryRun ? "Dry run for " : "Recovery of ")
              + source
              + " started. It continues if you exit.");
    }
    try {
      return report(follow(path, job));
    } catch (ApiClientException e) {
      out.note("The node goes on, also after a restart. `recover " + source + "` shows how far.");
      throw e;
    }
  }

  private Map<String, Object> request(String start) {
    TimeParser.checkNotEmpty(start, until, spec);
    Map<String, Object> request = new HashMap<>(Map.of("dryRun", dryRun, "force", force));
    try {
      request.put("since", times.convert(start).toString());
      if (until != null) {
        request.put("until", times.end(until).toString());
      }
    } catch (TypeConversionException e) {
      throw new ParameterException(spec.commandLine(), "Not a time: " + e.getMessage() + ".", e);
    }
    return request;
  }

  private JsonNode latest(String path) {
    JsonNode job = node.get(path + "?limit=1").path("job");
    if (!job.isObject()) {
      throw new ParameterException(
          spec.commandLine(), source + " has no recovery to show. Start one with --since.");
    }
    return job;
  }

  private JsonNode follow(String path, JsonNode started) {
    var bar = new ProgressBar(out);
    JsonNode job = started;
    String told = "";
    while (job.path("state").asString().equals("running")) {
      String error = job.path("error").asString("");
      if (!error.isEmpty() && !error.equals(told)) {
        bar.interrupt();
        out.note("Still trying: " + error);
        told = error;
      }
      long requested = job.path("requested").asLong();
      double share = Math.min(1, (double) requested / Math.max(1, job.path("missing").asLong()));
      bar.show(share, counts(job) + (requested == 0 ? "" : " of " + requested + " requested"));
      LockSupport.parkNanos(POLL_INTERVAL_NANOS);
      job = latest(path);
    }
    bar.interrupt();
    return job;
  }

  private int report(JsonNode job) {
    out.json(job);
    String state = job.path("state").asString();
    boolean isDry = job.path("dryRun").asBoolean();
    long abandoned = job.path("abandoned").asLong();
    out.println(
        counts(job) + (isDry ? ". Nothing was requested." : ", " + abandoned + " not recovered."));
    job.path("missingIds").forEach(id -> out.println("  " + id.asString()));
    if (state.equals("cancelled")) {
      out.note("The recovery was cancelled.");
    } else if (job.has("error")) {
      out.note("The recovery failed: " + job.path("error").asString());
    } else if (abandoned > 0) {
      out.note(
          "Some did not arrive. `rejections` shows whether this node refused them. One from GitHub may instead have been a duplicate of a hook that retention has removed.");
    }
    return state.equals("done") && abandoned == 0 && !job.has("error") ? 0 : 1;
  }

  private static String counts(JsonNode job) {
    return job.path("compared").asLong()
        + " compared, "
        + job.path("missing").asLong()
        + " missing"
        + (job.path("dryRun").asBoolean()
            ? ""
            : ", " + job.path("recovered").asLong() + " recovered");
  }
}
