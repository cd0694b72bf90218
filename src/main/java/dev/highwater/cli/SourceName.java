package dev.highwater.cli;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;
import tools.jackson.databind.JsonNode;

/**
 * A source as typed on the command line. The node validates the names further.
 *
 * @param command asks the node for a tenant that was not typed, which must wait until it is parsed
 */
record SourceName(@Nullable String typedTenant, String source, @Nullable CommandLine command) {
  static final String DEFAULT_TENANT = "default";

  SourceName(String tenant, String source) {
    this(tenant, source, null);
  }

  static SourceName parse(String text, CommandLine command) {
    if (!text.matches("(\\w[\\w.-]*/)?\\w[\\w.-]*")) {
      throw new TypeConversionException("expected SOURCE or TENANT/SOURCE");
    }
    int slash = text.indexOf('/');
    return new SourceName(
        slash < 0 ? null : text.substring(0, slash), text.substring(slash + 1), command);
  }

  String tenant() {
    if (typedTenant != null) {
      return typedTenant;
    }
    return requireNonNull(command)
        .getParseResult()
        .asCommandLineList()
        .getLast()
        .getMixins()
        .values()
        .stream()
        .filter(OperatorApiClient.class::isInstance)
        .map(node -> ((OperatorApiClient) node).usualTenant())
        .findAny()
        .orElse(DEFAULT_TENANT);
  }

  /** Formats the source of an API object, or "-" if it has none. */
  static String labelOf(JsonNode item) {
    return item.has("source")
        ? item.path("tenant").asString("") + "/" + item.path("source").asString()
        : "-";
  }

  /** False also if the node cannot tell. */
  boolean isUnknownTo(OperatorApiClient node) {
    try {
      node.get("/api/v1/tenants/" + tenant() + "/sources/" + source);
      return false;
    } catch (ApiClientException e) {
      return e.status() == 404;
    }
  }

  /** Explains an empty list. An unknown source is no error, as a deleted one's entries remain. */
  void noteIfUnknown(OperatorApiClient node, CommandOutput out) {
    if (isUnknownTo(node)) {
      out.note("There is no source " + this + ".");
    }
  }

  @Override
  public String toString() {
    return tenant() + "/" + source;
  }
}
