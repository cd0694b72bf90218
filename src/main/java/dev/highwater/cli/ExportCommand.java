package dev.highwater.cli;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.io.IOException;
import java.net.http.HttpHeaders;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Streams the hooks that match a search, holding one in memory at a time. */
@Command(
    name = "export",
    description = "Write stored hooks with their bodies as NDJSON.",
    footer = "%nExample: export --source stripe --state dead > dead.ndjson")
final class ExportCommand implements Callable<Integer> {

  /** The node sends nothing while it reads hooks that do not match. */
  private static final Duration MAX_SILENCE = Duration.ofMinutes(30);

  private static final String HOOK_START = "{\"id\":";
  private static final String BROKE_OFF = "The export is incomplete: the response broke off.";

  @Mixin private OperatorApiClient node = new OperatorApiClient();
  @Mixin private CommandOutput out = new CommandOutput();
  @Mixin private HookFilterOptions filter;

  @Option(names = "--limit", paramLabel = "N", description = "The most hooks. Default: all.")
  private @Nullable Long limit;

  private @Nullable ChunkedLine lastHook;
  private long written;
  private boolean complete = true;

  ExportCommand(Clock clock) {
    this.filter = new HookFilterOptions(clock);
  }

  /** Returns 1 if the export is incomplete. */
  @Override
  public Integer call() {
    ApiQuery query = filter.applyTo("/api/v1/hooks/export");
    boolean ended;
    do {
      Long lastSeq = lastHook == null ? null : parse(lastHook).seq();
      if (lastHook != null && lastSeq == null) {
        throw new ApiClientException(BROKE_OFF);
      }
      ended =
          copy(query.with("cursor", lastSeq).with("limit", limit == null ? null : limit - written));
    } while (!ended && (limit == null || written < limit));
    if (written == 0 && complete) {
      filter.explainNoMatch(node, out);
    }
    return complete ? 0 : 1;
  }

  /**
   * Returns false if the response broke off after some hooks. A node ends one that is not read for
   * a while, as when the output goes to a pager or a slow loop.
   */
  private boolean copy(ApiQuery query) {
    long before = written;
    try (var response = node.openStream(query.target(), MAX_SILENCE, this::noteRetention)) {
      var lines = new ChunkedLine.Splitter(response, this::flush);
      for (var line = lines.next(); line != null; line = lines.next()) {
        // Parsing every line would take as long as the node takes to write it.
        String error = line.isPlain() && line.startsWith(HOOK_START) ? null : parse(line).error();
        if (error == null) {
          out.jsonLine(line);
          lastHook = line;
          written++;
        } else {
          out.note("The export is incomplete: " + error);
          complete = false;
        }
      }
      return true;
    } catch (IOException | JacksonException e) {
      if (written == before) {
        throw new ApiClientException(BROKE_OFF, e);
      }
      return false;
    } finally {
      flush();
    }
  }

  private void noteRetention(HttpHeaders headers) {
    if (written == 0) {
      SelectionOptions.noteRetention(
          headers.firstValue("Highwater-Kept-Since").orElse(""),
          headers.firstValue("Highwater-Archive").orElse(""),
          out);
    }
  }

  private void flush() {
    if (out.hasFailed()) {
      throw new ApiClientException("The export is incomplete: cannot write the output.");
    }
  }

  private static Line parse(ChunkedLine line) {
    return JsonMapper.shared().readValue(line.open(), Line.class);
  }

  /** The only fields that are parsed. Without the annotation, Jackson would buffer the body. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  private record Line(@Nullable String error, @Nullable Long seq) {}
}
