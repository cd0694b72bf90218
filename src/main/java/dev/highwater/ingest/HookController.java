package dev.highwater.ingest;

import dev.highwater.hook.ClusterClock;
import dev.highwater.hook.Headers;
import dev.highwater.hook.HookPath;
import dev.highwater.hook.IngestErrorCode;
import dev.highwater.hook.IntakeResult;
import dev.highwater.hook.SourceRef;
import dev.highwater.hook.TrafficCounts.Kind;
import dev.highwater.ingest.IngestProgress.Result;
import dev.highwater.source.Source;
import dev.highwater.source.SourceDirectory;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.HttpRequestHandler;
import org.springframework.web.bind.annotation.RestController;

/**
 * Finds a request's source, runs the {@link IngestPipeline} and sends the response. Each request
 * has a virtual thread, which waits for the fsync that covers its hook.
 *
 * <p>Uses the raw URI and writes bytes, bypassing Spring's decoding and content negotiation. Mapped
 * by {@link HookHandlerMapping}, because annotated mappings leave {@code OPTIONS} and CORS
 * preflights to Spring.
 */
@RestController
final class HookController implements HttpRequestHandler {
  private static final Logger log = LoggerFactory.getLogger(HookController.class);

  private final SourceDirectory sources;
  private final HookRouteResolver routes;
  private final IngestPipeline pipeline;
  private final HookIdGenerator ids;
  private final InstantSource clock;
  private final ClusterClock clusterClock;
  private final IngestObserver observer;
  private final ArrivalObserver arrivals;
  private final HookRefusalRecorder refusals;

  HookController(
      SourceDirectory sources,
      HookRouteResolver routes,
      IngestPipeline pipeline,
      HookIdGenerator ids,
      InstantSource clock,
      ClusterClock clusterClock,
      IngestObserver observer,
      ArrivalObserver arrivals,
      HookRefusalRecorder refusals) {
    this.sources = sources;
    this.routes = routes;
    this.pipeline = pipeline;
    this.ids = ids;
    this.clock = clock;
    this.clusterClock = clusterClock;
    this.observer = observer;
    this.arrivals = arrivals;
    this.refusals = refusals;
  }

  @Override
  public void handleRequest(HttpServletRequest request, HttpServletResponse response) {
    long start = System.nanoTime();
    String path = NormalizedRequestPath.of(request);
    int end = HookRouteResolver.endOfAddress(path);
    String subPath = path.substring(end);
    SourceRef ref = routes.sourceOf(path.substring(0, end));
    // Read first: if the source is deleted and created again in between, the hook is then refused
    // instead of being verified by the old source and stored for the new one.
    Object identity = ref == null ? null : sources.identityOf(ref);
    Source source = ref == null ? null : sources.find(ref);
    if (source == null || refusesSubPath(source, subPath, request)) {
      refuseWithoutSource(ref, request, response, start);
      return;
    }

    Result result = receive(source, identity, routes.isClosed(path, source), subPath, request);
    switch (result.reply()) {
      case AcceptedResponse accepted -> {
        reportArrival(source, accepted, request);
        reportDuplicates(accepted, request, response);
        send(accepted, response);
      }
      case HandshakeResponse handshake -> send(handshake, response);
      case ProblemResponse problem -> refuse(source, problem, request, response);
    }
    observer.responded(
        source.ref(), result.reply().outcome(), result.bodyBytes(), System.nanoTime() - start);
  }

  /** Maps unexpected failures to 503, never 500. */
  private Result receive(
      Source source,
      @Nullable Object identity,
      boolean isAtClosedUrl,
      String subPath,
      HttpServletRequest request) {
    if (!subPath.isEmpty() && !HookPath.isSafe(subPath)) {
      return new Result(ProblemResponse.unsafeSubPath());
    }
    long receivedAt = clock.millis();
    try {
      return pipeline.receive(
          source,
          () -> Objects.equals(sources.identityOf(source.ref()), identity),
          () -> ids.next(clusterClock.arrivalMillis(receivedAt)),
          receivedAt,
          isAtClosedUrl,
          request);
    } catch (Throwable e) {
      // The exception message is omitted because it may quote the request.
      StackTraceElement[] trace = e.getStackTrace();
      log.error(
          "Receiving a hook for source {} failed: {} at {}",
          source.ref(),
          e.getClass().getName(),
          trace.length == 0 ? "an unknown location" : trace[0]);
      return new Result(ProblemResponse.of(IngestErrorCode.INTERNAL));
    }
  }

  /** Counts the request in its source's history, which also shows when a source falls silent. */
  private void reportArrival(Source source, AcceptedResponse reply, HttpServletRequest request) {
    Kind outcome =
        switch (reply.accepted()) {
          case IntakeResult.Stored _ -> Kind.ACCEPTED;
          case IntakeResult.Duplicate _ -> Kind.DUPLICATES;
          case IntakeResult.Quarantined _ -> Kind.REJECTED;
        };
    boolean isTest = request.getHeader(Headers.TEST_HOOK) != null;
    if (isTest && isVerified(outcome, request)) {
      observer.testHookVerified(source.ref());
    }
    boolean endsSilence = source.expectEvery() != null && !isTest && isVerified(outcome, request);
    arrivals.arrived(source.ref(), outcome, endsSilence);
    reportFurtherParts(source, reply);
  }

  /** The response that a provider expects may not tell the sender of a test hook. */
  private static void reportDuplicates(
      AcceptedResponse reply, HttpServletRequest request, HttpServletResponse response) {
    boolean isDuplicate = reply.accepted() instanceof IntakeResult.Duplicate;
    if ((isDuplicate || reply.duplicateParts() > 0)
        && request.getHeader(Headers.TEST_HOOK) != null) {
      response.setHeader(
          Headers.TEST_DUPLICATES, isDuplicate ? "all" : Integer.toString(reply.duplicateParts()));
    }
  }

  private static boolean isVerified(Kind outcome, HttpServletRequest request) {
    return outcome != Kind.REJECTED && request.getAttribute(VerdictHandler.FLAGGED) == null;
  }

  /** The history counts hooks, so a request that was split counts once for each part. */
  private void reportFurtherParts(Source source, AcceptedResponse reply) {
    int stored = reply.parts() - reply.duplicateParts();
    for (int i = 1; i < reply.parts(); i++) {
      arrivals.arrived(source.ref(), i < stored ? Kind.ACCEPTED : Kind.DUPLICATES, false);
    }
  }

  private static void send(IngestResponse reply, HttpServletResponse response) {
    try {
      reply.writeTo(response);
    } catch (IOException e) {
      logDisconnect(reply);
    }
  }

  private static boolean refusesSubPath(Source source, String subPath, HttpServletRequest request) {
    boolean refuses = !subPath.isEmpty() && !source.subPaths();
    if (refuses) {
      RejectionRecorder.diagnoseSubPath(request);
    }
    return refuses;
  }

  /** A source that exists but is unusable gets a 503: a 404 would stop the provider's retries. */
  private void refuseWithoutSource(
      @Nullable SourceRef ref,
      HttpServletRequest request,
      HttpServletResponse response,
      long startNanos) {
    boolean isUnusable = ref != null && sources.isBroken(ref);
    ProblemResponse problem =
        ProblemResponse.of(
            isUnusable ? IngestErrorCode.SOURCE_UNUSABLE : IngestErrorCode.UNKNOWN_SOURCE);
    SourceRef meant = refusals.record(request, ref, null, problem);
    send(problem, response);
    // Only a source that exists may label a metric, or senders could create series.
    boolean countsForSource =
        isUnusable || HookRefusalRecorder.mayBeHookFor(meant, request, sources);
    observer.responded(
        countsForSource ? meant : null, problem.outcome(), 0, System.nanoTime() - startNanos);
  }

  private void refuse(
      Source source,
      ProblemResponse problem,
      HttpServletRequest request,
      HttpServletResponse response) {
    refusals.record(request, source.ref(), source, problem);
    if (problem.code() == IngestErrorCode.VERIFICATION_FAILED
        && source.handshake().needsEmptyRejection()) {
      sendWithoutBody(problem, response);
    } else {
      send(problem, response);
    }
  }

  private static void sendWithoutBody(ProblemResponse problem, HttpServletResponse response) {
    try {
      IngestResponse.send(response, problem.code().status(), "text/plain", new byte[0]);
    } catch (IOException e) {
      logDisconnect(problem);
    }
  }

  private static void logDisconnect(IngestResponse reply) {
    log.debug("Client disconnected before the response was sent (outcome: {})", reply.outcome());
  }
}
