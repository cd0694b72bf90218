package dev.highwater.ingest;

import dev.highwater.hook.Headers;
import dev.highwater.hook.HookId;
import dev.highwater.hook.IngestErrorCode;
import dev.highwater.hook.IntakeResult;
import dev.highwater.ingest.IngestProgress.Result;
import dev.highwater.ingest.IngestProgress.Submitted;
import dev.highwater.ingest.tomcat.RawRequestHeaders;
import dev.highwater.queue.HookSubmitter;
import dev.highwater.queue.admission.IntakeLimiter;
import dev.highwater.source.BodyPathMissCounters;
import dev.highwater.source.HeapBodyLimit;
import dev.highwater.source.Source;
import dev.highwater.source.signature.RequestVerifier;
import dev.highwater.source.signature.UnverifiedRequest;
import dev.highwater.task.CostlyWorkPool;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes a request for a known source from its headers to a durable hook. Runs on the request
 * thread, in this order:
 *
 * <ol>
 *   <li>Makes the checks that need no body: method, declared length, header bytes and client
 *       address.
 *   <li>Admits the request, if the queue takes hooks and the {@link IntakeLimiter} has a permit.
 *   <li>Reads the body, charging its bytes to that permit as they arrive.
 *   <li>Verifies it, which may wait for a certificate fetch.
 *   <li>Lets the {@link VerdictHandler} submit the hook, and waits until it is durable.
 * </ol>
 *
 * <p>A request may turn out to be one of the {@link Handshakes} on the way, and is then answered at
 * once.
 *
 * <p>After a crash or disconnect before the response, the hook is either durable or absent. A retry
 * of a durable hook is a duplicate if the source deduplicates. A truncated body is never stored.
 */
final class IngestPipeline {
  private static final long MAX_ARRAY_BYTES = Integer.MAX_VALUE - 64L;

  private final IntakeLimiter intakeLimiter;
  private final HookSubmitter intake;
  private final VerdictHandler verdicts;
  private final BodyReader bodies;
  private final HeapBodyLimit heapLimit;

  /** The largest body that this node takes, whatever a source allows. */
  private final long maxBodyBytes;

  private final ClientAddressResolver clients;
  private final IngestObserver observer;

  /** Without it, a burst of slow bodies would be verified for senders that have long gone. */
  private final Duration maxWaitForPool;

  IngestPipeline(
      IntakeLimiter intakeLimiter,
      HookSubmitter intake,
      VerdictHandler verdicts,
      BodyReader bodies,
      HeapBodyLimit heapLimit,
      ClientAddressResolver clients,
      IngestObserver observer,
      Duration maxWaitForPool) {
    this.intakeLimiter = intakeLimiter;
    this.intake = intake;
    this.verdicts = verdicts;
    this.bodies = bodies;
    this.heapLimit = heapLimit;
    this.maxBodyBytes = Math.min(heapLimit.bytes(), MAX_ARRAY_BYTES);
    this.clients = clients;
    this.observer = observer;
    this.maxWaitForPool = maxWaitForPool;
  }

  /**
   * Accepts or rejects a request. Waits without a timeout, since a started commit is never
   * abandoned.
   *
   * @param sourceIsCurrent checked after reading the body, so that a hook for a deleted source does
   *     not reach a new one of the same name
   * @param id called just before the hook is submitted, because a cluster's clock may be corrected
   *     while the body is read
   * @param receivedAt Unix milliseconds
   * @param isAtClosedUrl see {@link IncomingRequest}
   */
  Result receive(
      Source source,
      BooleanSupplier sourceIsCurrent,
      Supplier<HookId> id,
      long receivedAt,
      boolean isAtClosedUrl,
      HttpServletRequest request)
      throws IOException {
    String method = request.getMethod();
    boolean hasHookMethod = source.methods().contains(method);
    if (!hasHookMethod && !Handshakes.mayUse(source, method)) {
      return new Result(notAllowed(source));
    }
    if (request.getContentLengthLong() > limitOf(source)) {
      return new Result(tooLarge(source));
    }
    Headers headers = RawRequestHeaders.headers(request);
    if (headers == null) {
      return new Result(ProblemResponse.of(IngestErrorCode.INVALID_HEADER));
    }
    InetAddress client = clientOf(source, request, headers);
    if (!source.allows(client)) {
      return new Result(ProblemResponse.of(IngestErrorCode.CLIENT_REFUSED));
    }
    IngestResponse handshake = Handshakes.respondToHeaders(source, request, headers);
    if (handshake != null) {
      return new Result(handshake);
    }
    if (!hasHookMethod) {
      return new Result(notAllowed(source));
    }
    return admitAndStore(
        new IncomingRequest(
            source, sourceIsCurrent, id, receivedAt, isAtClosedUrl, request, headers, client));
  }

  private Result admitAndStore(IncomingRequest incoming) throws IOException {
    IntakeResult.Refused refusal = intake.refusal();
    if (refusal != null) {
      return Handshakes.respondOrRefuse(incoming, bodies, ProblemResponse.of(refusal));
    }
    IntakeLimiter.Permit permit = tryAcquirePermit(incoming);
    if (permit == null) {
      return Handshakes.respondOrRefuse(
          incoming, bodies, ProblemResponse.of(IngestErrorCode.OVERLOAD));
    }
    // The wait is here and not deeper, where stack frames would keep the body on the heap.
    return switch (readAndSubmit(incoming, permit)) {
      case Submitted hook -> awaitDurable(incoming.source(), hook);
      case SubmittedParts parts -> awaitParts(incoming.source(), parts);
      case Result notSubmitted -> notSubmitted;
    };
  }

  /** Checks the declared length too, so that no capacity goes to a body that cannot fit. */
  private IntakeLimiter.@Nullable Permit tryAcquirePermit(IncomingRequest incoming) {
    IntakeLimiter.Permit permit = intakeLimiter.tryAcquire(incoming.source().ref().tenant());
    if (permit != null && !permit.hasCapacityFor(incoming.request().getContentLengthLong())) {
      permit.close();
      return null;
    }
    return permit;
  }

  /** Closes the permit, unless it has passed to the queue with the hook. */
  private IngestProgress readAndSubmit(IncomingRequest incoming, IntakeLimiter.Permit permit)
      throws IOException {
    try (var reservation = new IntakeReservation(permit)) {
      return switch (bodies.read(
          incoming.request().getInputStream(),
          incoming.request().getContentLengthLong(),
          limitOf(incoming.source()),
          incoming.mayBeHandshake() ? new HandshakeBodyPermit() : permit)) {
        case BodyReadResult.Complete(byte[] body) -> verifyAndSubmit(incoming, body, reservation);
        case BodyReadResult.TooLarge() -> new Result(tooLarge(incoming.source()));
        case BodyReadResult.NoCapacity() ->
            new Result(ProblemResponse.of(IngestErrorCode.OVERLOAD));
        case BodyReadResult.Failed() ->
            new Result(ProblemResponse.of(IngestErrorCode.BODY_READ_FAILED));
      };
    }
  }

  private IngestProgress verifyAndSubmit(
      IncomingRequest incoming, byte[] body, IntakeReservation reservation) {
    Source source = incoming.source();
    UnverifiedRequest received = incoming.with(body);
    Result offer = OfferKeeper.keep(incoming, received, intake, reservation);
    if (offer != null) {
      return offer;
    }
    Checked checked =
        mayBeSlowToVerify(source, received)
            ? verifyInPoolIfCostly(source, received)
            : verify(source, received);
    return switch (checked) {
      case Checked.Event(var verdict) -> {
        // A body that might have been a handshake was read without being charged.
        if (incoming.mayBeHandshake() && !reservation.grow(body.length)) {
          yield new Result(ProblemResponse.of(IngestErrorCode.OVERLOAD), body.length);
        }
        yield verdicts.actOn(verdict, incoming, received, reservation);
      }
      case Checked.Answered(var response) -> new Result(response, body.length);
    };
  }

  private sealed interface Checked {
    /** A request that is meant as a hook, whether or not it verified. */
    record Event(RequestVerifier.Verdict verdict) implements Checked {}

    /** A handshake, or a request that waited too long to be verified. */
    record Answered(IngestResponse response) implements Checked {}
  }

  private static Checked verify(Source source, UnverifiedRequest received) {
    IngestResponse unsigned = Handshakes.respondToUnverified(source, received);
    if (unsigned != null) {
      return new Checked.Answered(unsigned);
    }
    RequestVerifier.Verdict verdict = source.verifier().verify(received);
    IngestResponse signed = Handshakes.respondToVerified(source, verdict);
    return signed == null ? new Checked.Event(verdict) : new Checked.Answered(signed);
  }

  private Result awaitDurable(Source source, Submitted hook) {
    IntakeResult result = hook.result().join();
    hook.trace().end(result);
    IngestResponse reply =
        switch (result) {
          case IntakeResult.Accepted accepted -> {
            if (accepted instanceof IntakeResult.Stored && !hook.misses().isEmpty()) {
              countMisses(source, hook.misses());
            }
            yield new AcceptedResponse(accepted, source.success());
          }
          case IntakeResult.Refused refused -> {
            hook.refundRate(source, refused);
            yield ProblemResponse.of(refused);
          }
        };
    return new Result(reply, hook.bodyBytes());
  }

  private Result awaitParts(Source source, SubmittedParts parts) {
    return new Result(
        parts.await(source, observer, misses -> countMisses(source, misses)), parts.bodyBytes());
  }

  /**
   * Hashing a body is about as fast as receiving it, so the network limits that work. Nothing does
   * for a body that has to be decompressed or parsed first.
   */
  private static boolean mayBeSlowToVerify(Source source, UnverifiedRequest received) {
    return received.headers().first("content-encoding") != null
        || received.view().form().isLabelledUrlEncoded()
        || source.isCostlyToRead(received.body().length);
  }

  private Checked verifyInPoolIfCostly(Source source, UnverifiedRequest received) {
    try {
      return CostlyWorkPool.VERIFICATION.runForRequest(
          source.ref(),
          received.view(),
          source.isCostlyToRead(received.body().length),
          maxWaitForPool,
          () -> verify(source, received));
    } catch (TimeoutException _) {
      return new Checked.Answered(ProblemResponse.of(IngestErrorCode.OVERLOAD));
    }
  }

  /** Null if unknown, or if no setting needs the address. */
  private @Nullable InetAddress clientOf(
      Source source, HttpServletRequest request, Headers headers) {
    boolean needed =
        clients.hasTrustedProxies()
            || !source.allowFrom().isEmpty()
            || source.rateLimits().client() != null;
    return needed ? clients.clientOf(request.getRemoteAddr(), headers) : null;
  }

  private long limitOf(Source source) {
    return Math.min(source.maxBody(), maxBodyBytes);
  }

  private ProblemResponse tooLarge(Source source) {
    return heapLimit.lowers(source.maxBody())
        ? ProblemResponse.tooLargeForHeap(limitOf(source))
        : ProblemResponse.tooLarge(limitOf(source));
  }

  private static ProblemResponse notAllowed(Source source) {
    Set<String> allowed = new TreeSet<>(source.methods());
    allowed.addAll(source.handshake().methods());
    return ProblemResponse.methodNotAllowed(allowed);
  }

  /** Counts the configured body paths that found nothing in a stored hook. */
  private void countMisses(Source source, List<BodyPathMissCounters.PathCounter> misses) {
    misses.forEach(counter -> counter.increment(source.ref()));
    misses.stream()
        .map(BodyPathMissCounters.PathCounter::rule)
        .distinct()
        .forEach(rule -> observer.pathMissed(source.ref(), rule));
  }
}
