package dev.highwater.sink.egress;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Matches host names exactly ({@code orders.example}) or by wildcard ({@code *.example}, which
 * excludes {@code example}). Ignores case and a trailing dot. Immutable.
 */
public final class HostNameMatcher {
  private static final String WILDCARD = "*.";
  private static final int MAX_LENGTH = 253;
  private static final Pattern LABELS =
      Pattern.compile(
          "[a-z0-9_](?:[a-z0-9_-]{0,61}[a-z0-9_])?(?:\\.[a-z0-9_](?:[a-z0-9_-]{0,61}[a-z0-9_])?)*");

  /** A host that ends in a number is some spelling of an IP address. */
  private static final Pattern NUMBER = Pattern.compile("(?:.*\\.)?(?:\\d+|0x[0-9a-f]*)");

  private final Set<String> exact = new HashSet<>();
  private final Set<String> wildcardDomains = new HashSet<>();

  /**
   * Parses the patterns.
   *
   * @throws IllegalArgumentException if one is invalid; the caller prefixes the message with the
   *     setting
   */
  public HostNameMatcher(List<String> names) {
    for (String name : names) {
      boolean wildcard = name.startsWith(WILDCARD);
      String normalized = normalized(wildcard ? name.substring(WILDCARD.length()) : name);
      if (normalized.length() > MAX_LENGTH
          || !LABELS.matcher(normalized).matches()
          || NUMBER.matcher(normalized).matches()) {
        throw new IllegalArgumentException(
            "is not a host name such as orders.example or *.example");
      }
      (wildcard ? wildcardDomains : exact).add(normalized);
    }
  }

  /** Whether the host matches. A literal address never does. */
  public boolean contains(String host) {
    String normalized = normalized(host);
    if (exact.contains(normalized)) {
      return true;
    }
    for (int dot = normalized.indexOf('.'); dot >= 0; dot = normalized.indexOf('.', dot + 1)) {
      if (wildcardDomains.contains(normalized.substring(dot + 1)) && dot > 0) {
        return true;
      }
    }
    return false;
  }

  private static String normalized(String host) {
    String lower = host.toLowerCase(Locale.ROOT);
    return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
  }

  @Override
  public String toString() {
    return exact.size() + " exact names, wildcards: " + wildcardDomains.size();
  }
}
