package dev.highwater.operator.sink;

import static dev.highwater.config.SettingDescription.uniform;

import dev.highwater.hook.SourceRef;
import dev.highwater.operator.security.AuthenticatedCaller;
import dev.highwater.redaction.RequestSecrets;
import dev.highwater.source.SinkDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Says where a sink sends. Of a URL it shows only the origin, as the rest may be a credential,
 * unless the sink says that it is none.
 */
public final class SinkDestination {

  private static final Pattern URL =
      Pattern.compile(
          "((?:jdbc:)?[A-Za-z][A-Za-z0-9+]*://)(?:[^/?#]*@)?([^/?#\\s,]+)/?(.*)", Pattern.DOTALL);

  /** What names the destination within a broker. */
  private static final List<String> NAMES =
      List.of("topic", "subject", "exchange", "routing-key", "stream", "table");

  private SinkDestination() {}

  /**
   * Whether the caller of this request is limited, and the sink's address that of a destination.
   */
  public static boolean isHidden(SinkDefinition sink) {
    return sink.destination() != null && !AuthenticatedCaller.currentTenants().isAll();
  }

  /** Null if it {@linkplain #isHidden is hidden}. */
  public static @Nullable String shown(SourceRef source, SinkDefinition sink) {
    return isHidden(sink) ? null : of(source, sink);
  }

  /** Returns null for a sink without a destination, such as the log. */
  static @Nullable String of(SourceRef source, SinkDefinition sink) {
    return sink.type().equals("pull")
        ? "from /pull/%s/%s/%s on the public port"
            .formatted(source.tenant(), source.name(), sink.name())
        : of(sink.settings());
  }

  static @Nullable String of(Map<String, String> settings) {
    List<String> parts = new ArrayList<>();
    String url = setting(settings, "url");
    Matcher parsed = URL.matcher(url == null ? "" : url.strip());
    if (parsed.matches()) {
      boolean isPublic =
          "false".equalsIgnoreCase(setting(settings, "secret-url"))
              && !RequestSecrets.hasCatchUrl(parsed.group());
      String rest = isPublic ? parsed.group(3).split("#", -1)[0] : RequestSecrets.HIDDEN;
      parts.add(parsed.group(1) + parsed.group(2) + (parsed.group(3).isEmpty() ? "" : "/" + rest));
    }
    for (String name : NAMES) {
      String value = setting(settings, name);
      if (value != null && !value.isBlank()) {
        parts.add(name.replace('-', ' ') + " " + value);
      }
    }
    String queue = setting(settings, "queue-url");
    if (queue != null && queue.matches("[^?#]*/[\\w.-]+")) {
      parts.add("queue " + queue.substring(queue.lastIndexOf('/') + 1));
    }
    return parts.isEmpty() ? null : String.join(", ", parts);
  }

  /** Of a list, its first entry. */
  private static @Nullable String setting(Map<String, String> settings, String name) {
    for (Map.Entry<String, String> entry : settings.entrySet()) {
      if (uniform(entry.getKey().replace("[0]", "")).equals(uniform(name))) {
        return entry.getValue();
      }
    }
    return null;
  }
}
