package dev.highwater.cli;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** Retries what has not arrived of one event. Unlike {@code redeliver}, it repeats no delivery. */
@Command(
    name = "retry",
    description = "Retry an event's pending deliveries now, and its dead letters.",
    footer = {
      "%nSinks that have received it are left out; `redeliver` sends it to them again.",
      "%nExample: retry evt_1NG8Du2eZvKYlo2C"
    })
final class RetryCommand implements Callable<Integer> {
  private static final int MAX_NAMED_BATCHES = 5;

  @Mixin private OperatorApiClient node = new OperatorApiClient();
  @Mixin private CommandOutput out = new CommandOutput();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "ID", description = "The provider's event id, or the hook's id.")
  private String id = "";

  @Option(
      names = "--source",
      paramLabel = "SOURCE",
      description = "Only hooks of this source, as SOURCE or TENANT/SOURCE.")
  private @Nullable SourceName source;

  @Option(names = "--sink", paramLabel = "NAME", description = "Only this sink.")
  private @Nullable SinkName sink;

  @Option(names = "--all", description = "Retry every hook with this event id, if several have it.")
  private boolean all;

  private int queued;
  private int failed;
  private int batches;

  @Override
  public Integer call() {
    id = id.strip();
    if (id.isEmpty()) {
      throw new ParameterException(spec.commandLine(), "The id is empty.");
    }
    source = sink == null ? source : sink.narrow(source);
    List<JsonNode> hooks = find();
    if (hooks.isEmpty()) {
      out.note(
          "No stored hook%s has the id or event id %s. It may have expired; if it was refused, see `rejections`."
              .formatted(source == null ? "" : " of " + source, id));
      if (source != null) {
        source.noteIfUnknown(node, out);
      }
      return 1;
    }
    if (hooks.size() > 1 && !all) {
      hooks.forEach(out::json);
      SearchCommand.print(out, hooks);
      out.note(
          hooks.size()
              + " hooks have this event id, so nothing was retried. Give one hook's id, or add"
              + " --source or --all.");
      return 1;
    }
    // In order of arrival, which consumers expect.
    hooks.reversed().forEach(hook -> retry(hook.path("id").asString()));
    return queued > 0 && failed == 0 ? 0 : 1;
  }

  /** Some providers' event ids are UUIDs too, so the form of the id does not tell which it is. */
  private List<JsonNode> find() {
    if (CliRunner.isHookId(id)) {
      try {
        JsonNode hook = node.get("/api/v1/hooks/" + id);
        if (source == null || SourceName.labelOf(hook).equals(source.toString())) {
          return List.of(hook);
        }
      } catch (ApiClientException e) {
        if (e.status() != HookArgument.NOT_FOUND) {
          throw e;
        }
      }
    }
    return HookArgument.withEventId(node, source, id);
  }

  private void retry(String hook) {
    List<JsonNode> deliveries =
        node.get("/api/v1/hooks/" + hook)
            .path("deliveries")
            .valueStream()
            .filter(
                delivery -> sink == null || sink.name().equals(delivery.path("sink").asString()))
            .toList();
    if (deliveries.isEmpty()) {
      out.note(
          "Hook %s has no delivery%s; `attempts %s` says why."
              .formatted(hook, sink == null ? "" : " to " + sink.name(), hook));
    }
    int before = queued;
    for (JsonNode delivery : deliveries) {
      retry(hook, delivery.path("sink").asString(), delivery.path("state").asString());
    }
    if (queued > before && !hook.equalsIgnoreCase(id)) {
      noteIfBatch(hook);
    }
  }

  /** Counting reads the whole batch, so only the first few are named. */
  private void noteIfBatch(String hook) {
    if (batches >= MAX_NAMED_BATCHES) {
      return;
    }
    try {
      JsonNode events = node.get("/api/v1/hooks/" + hook + "/events");
      int count = events.path("count").asInt();
      boolean isCounted = events.path("complete").asBoolean(true);
      if (count > 1 || !isCounted) {
        out.note(
            "Hook %s is a batch, so all its %sevents are sent."
                .formatted(hook, isCounted ? count + " " : ""));
        if (++batches == MAX_NAMED_BATCHES) {
          out.note("Any further batches are also sent whole.");
        }
      }
    } catch (ApiClientException _) {
      // The retry stands, also if the node is busy.
    }
  }

  private void retry(String hook, String to, String state) {
    Map<String, Object> result =
        new TreeMap<>(Map.of("id", hook, "sink", to, "was", state, "queued", false));
    String line = hook + " to " + to + ": ";
    if (state.equals("pending") || state.equals("dead")) {
      try {
        JsonNode done =
            node.post(new ApiQuery("/api/v1/hooks/" + hook + "/retry").with("sink", to).target());
        boolean isQueued = done.path("deliveries").asLong() > 0;
        queued += isQueued ? 1 : 0;
        result.put("queued", isQueued);
        result.put("notes", done.path("notes").valueStream().toList());
        String outcome =
            state.equals("dead") ? "was a dead letter; queued again." : "retrying now.";
        boolean isSkipped = done.at("/notes/0/reason").asString("").equals("superseded");
        out.println(line + (isSkipped ? "not sent." : isQueued ? outcome : "not queued."));
        done.path("notes").forEach(note -> out.println(note.path("detail").asString()));
      } catch (ApiClientException e) {
        // A sink that has been removed must not keep the others from their retry.
        failed++;
        result.put("error", String.valueOf(e.getMessage()));
        out.note(line + e.getMessage());
      }
    } else if (state.equals("delivered")) {
      out.println(line + "already delivered; `redeliver` sends it again.");
    } else {
      out.println(line + state + ", so there is nothing to retry here.");
    }
    out.json(result);
  }
}
