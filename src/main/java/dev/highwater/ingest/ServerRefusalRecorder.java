package dev.highwater.ingest;

import dev.highwater.hook.IngestErrorCode;
import dev.highwater.hook.SourceRef;
import dev.highwater.hook.TrafficCounts.Kind;
import dev.highwater.source.SourceDirectory;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
    if (request.getMethod() == null || !METHODS.contains(request.getMethod())) {
      return false;
    }
    SourceRef source = null;
    // There is no path if the server gave up within the URL.
    if (request.getRequestURI() != null) {
      String path = NormalizedRequestPath.resolve(request, basePath);
      if (!HookRouteResolver.matches(path)) {
        return false;
      }
      source = sourceOf(path);
    }
    if (problem.code() == IngestErrorCode.BAD_REQUEST) {
      RejectionRecorder.diagnoseFlawedHttp(request);
    }
    rejections.record(request, source, problem);
    if (source != null) {
      arrivals.arrived(source, Kind.REJECTED, false);
    }
    observer.responded(source, problem.outcome(), 0, 0);
    return true;
  }

  /** Null unless the source exists, because a name that no source has may be a secret. */
  private @Nullable SourceRef sourceOf(String path) {
    return Stream.of(
            routes.sourceOf(path.substring(0, HookRouteResolver.endOfAddress(path))),
            HookPathParser.parseWithoutTenant(path))
        .filter(ref -> ref != null && (sources.find(ref) != null || sources.isBroken(ref)))
        .findFirst()
        .orElse(null);
  }
}
