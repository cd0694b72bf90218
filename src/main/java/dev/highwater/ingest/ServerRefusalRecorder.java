package dev.highwater.ingest;

import dev.highwater.hook.SourceRef;
import dev.highwater.hook.TrafficCounts.Kind;
import dev.highwater.source.SourceDirectory;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Set;

/**
 * Lists and counts the hooks that the HTTP server refuses, as {@link HookController} does with its
 * own. A sender or proxy that writes flawed HTTP would otherwise lose every hook unseen.
 */
record ServerRefusalRecorder(
    String basePath,
    HookRouteResolver routes,
    SourceDirectory sources,
    RejectionRecorder rejections,
    ArrivalObserver arrivals,
    IngestObserver observer)
    implements ServerRefusals {
  /** Other methods are mostly crawlers. */
  private static final Set<String> METHODS = Set.of("POST", "PUT", "PATCH");

  @Override
  public boolean recordHook(HttpServletRequest request, ProblemResponse problem) {
    if (request.getMethod() == null
        || request.getRequestURI() == null
        || !METHODS.contains(request.getMethod())) {
      return false;
    }
    String path = NormalizedRequestPath.resolve(request, basePath);
    if (!HookRouteResolver.matches(path)) {
      return false;
    }
    SourceRef named = routes.sourceOf(path.substring(0, HookRouteResolver.endOfAddress(path)));
    // A name that no source has may be a secret.
    SourceRef source = named != null && sources.find(named) != null ? named : null;
    rejections.record(request, source, problem);
    if (source != null) {
      arrivals.arrived(source, Kind.REJECTED, false);
    }
    observer.responded(source, problem.outcome(), 0, 0);
    return true;
  }
}
