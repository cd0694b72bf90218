package dev.highwater.cli;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;
import tools.jackson.databind.JsonNode;

/** The value of {@code --sink}: a name, alone or after its source, as {@code status} prints it. */
record SinkName(@Nullable SourceName source, String name) {
  static SinkName parse(String text, CommandLine command) {
    int slash = text.lastIndexOf('/');
    if (slash < 0) {
      return new SinkName(null, text);
    }
    if (!text.matches("([^/]+/){1,2}[^/]+")) {
      throw new TypeConversionException("expected SINK or [TENANT/]SOURCE/SINK");
    }
    return new SinkName(
        SourceName.parse(text.substring(0, slash), command), text.substring(slash + 1));
  }

  /**
   * The source to search, given that of {@code --source}. Sinks of other sources may share the
   * name.
   */
  @Nullable SourceName narrow(@Nullable SourceName chosen) {
    if (chosen != null) {
      requireSource(chosen.toString());
    }
    return chosen == null ? source : chosen;
  }

  /** The name, unless the hook at that route is of another source. */
  String nameFor(OperatorApiClient node, String hookRoute) {
    if (source != null) {
      JsonNode hook = node.get(hookRoute);
      requireSource(SourceName.labelOf(hook));
    }
    return name;
  }

  private void requireSource(String label) {
    if (source != null && !source.toString().equals(label)) {
      throw new ApiClientException("--sink names a sink of " + source + ", not of " + label + ".");
    }
  }
}
