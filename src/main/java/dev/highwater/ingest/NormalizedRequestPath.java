package dev.highwater.ingest;

import jakarta.servlet.http.HttpServletRequest;
import java.util.regex.Pattern;

/**
 * The path by which a request is routed: without the base path, and without the repeated or
 * trailing slashes that come from joining URLs. Dot segments, escapes and path parameters are not
 * resolved, because a proxy that restricts paths may read them differently.
 */
public final class NormalizedRequestPath {
  private static final String ATTRIBUTE = NormalizedRequestPath.class.getName();
  private static final Pattern REPEATED_SLASHES = Pattern.compile("//+");

  private NormalizedRequestPath() {}

  /** Computes the path and keeps it for {@link #of}. Empty when outside {@code basePath}. */
  static String resolve(HttpServletRequest request, String basePath) {
    String path = request.getRequestURI();
    if (path.contains("//")) {
      path = REPEATED_SLASHES.matcher(path).replaceAll("/");
    }
    path = path.startsWith(basePath) ? path.substring(basePath.length()) : "";
    // "/webhooks/" keeps its slash: it is that route with an empty name.
    int last = path.length() - 1;
    if (path.endsWith("/") && path.indexOf('/', 1) < last) {
      path = path.substring(0, last);
    }
    request.setAttribute(ATTRIBUTE, path);
    return path;
  }

  public static String of(HttpServletRequest request) {
    return (String) request.getAttribute(ATTRIBUTE);
  }

  /** Whether the request has reached the handlers. */
  public static boolean isResolved(HttpServletRequest request) {
    return request.getAttribute(ATTRIBUTE) != null;
  }
}
