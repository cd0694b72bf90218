package dev.highwater.sink.http;

import dev.highwater.hook.Hook;
import dev.highwater.hook.HookPath;
import dev.highwater.hook.RawQuery;
import java.net.URI;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Combines a sink's URL with a hook's sub-path and query, both as they were sent. */
public final class ForwardedTarget {
  private ForwardedTarget() {}

  /** Returns the path and query to request. */
  static String of(URI url, Set<ForwardedPart> parts, Hook.Content hook) {
    int mark = hook.target().indexOf('?');
    return of(
        url,
        parts.contains(ForwardedPart.PATH)
            ? HookPath.of(hook.source(), hook.target()).subPath()
            : "",
        parts.contains(ForwardedPart.QUERY) && mark >= 0 ? hook.target().substring(mark + 1) : "");
  }

  /** Returns the path and query to request. A part that is not forwarded is empty. */
  public static String of(URI url, String subPath, String sentQuery) {
    URI ascii = URI.create(url.toASCIIString());
    String path = ascii.getRawPath().isEmpty() ? "/" : ascii.getRawPath();
    // Intake refuses unsafe ones; this check does not depend on how the hook was stored.
    if (subPath.startsWith("/") && HookPath.isSafe(subPath)) {
      path = path.replaceFirst("/$", "") + subPath;
    }
    String query = merge(Objects.requireNonNullElse(ascii.getRawQuery(), ""), sentQuery);
    return query.isEmpty() ? path : path + "?" + query;
  }

  /**
   * A sender must not override the sink's own parameters, even at a consumer that ignores case or
   * splits at semicolons.
   */
  static String merge(String own, String sent) {
    if (own.isEmpty()) {
      return sent;
    }
    Set<String> reserved = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    reserved.addAll(names(own));
    reserved.remove("");
    String others =
        Arrays.stream(sent.split("&", -1))
            .filter(parameter -> names(parameter).stream().noneMatch(reserved::contains))
            .collect(Collectors.joining("&"));
    return others.isEmpty() ? own : own + "&" + others;
  }

  private static Set<String> names(String query) {
    return RawQuery.names(query.replace(';', '&'));
  }
}
