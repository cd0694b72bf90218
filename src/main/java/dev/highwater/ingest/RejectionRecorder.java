package dev.highwater.ingest;

import dev.highwater.hook.IngestErrorCode;
import dev.highwater.hook.SourceRef;
import dev.highwater.ingest.rejection.Rejection;
import dev.highwater.ingest.rejection.RejectionLog;
import dev.highwater.source.Source;
import dev.highwater.source.VerificationHints;
import dev.highwater.source.signature.RequestVerifier;
import dev.highwater.source.signature.UnverifiedRequest;
import dev.highwater.source.signature.VerificationFailure;
import jakarta.servlet.http.HttpServletRequest;
import java.net.InetAddress;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Collections;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;

/**
 * Describes refused requests for the {@link RejectionLog}. Hints never reach the sender.
 * Thread-safe.
 */
final class RejectionRecorder {

  private static final int MAX_HINT_LENGTH = 400;
  private static final Set<String> METHODS =
      Set.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS");
  private static final String SUB_PATH_REFUSED = "sub_path_refused";
  private static final String DIAGNOSIS = Diagnosis.class.getName();

  private final RejectionLog log;
  private final ClientAddressResolver clients;

  private record Diagnosis(String reason, @Nullable String hint) {}

  RejectionRecorder(RejectionLog log, ClientAddressResolver clients) {
    this.log = log;
    this.clients = clients;
  }

  /** Notes for {@link #record} why verification failed, while the body is still in memory. */
  static void diagnose(
      HttpServletRequest request,
      Source source,
      UnverifiedRequest received,
      VerificationFailure reason) {
    request.setAttribute(DIAGNOSIS, new Diagnosis(reason.code(), hintOf(source, received, reason)));
  }

  static @Nullable String hintOf(
      Source source, UnverifiedRequest received, VerificationFailure reason) {
    return shortened(VerificationHints.of(source, received, reason));
  }

  private static @Nullable String shortened(@Nullable String hint) {
    return hint == null ? null : hint.substring(0, Math.min(hint.length(), MAX_HINT_LENGTH));
  }

  /** Notes that the source exists, although the response says otherwise. */
  static void diagnoseSubPath(HttpServletRequest request) {
    request.setAttribute(
        DIAGNOSIS,
        new Diagnosis(
            SUB_PATH_REFUSED,
            "The path continues after the source's URL. Shorten it, or set sub-paths: true."));
  }

  /** Notes that the URL has the name of {@code source} where the tenant belongs. */
  static void diagnoseSubPathWithoutTenant(HttpServletRequest request, SourceRef source) {
    request.setAttribute(
        DIAGNOSIS,
        new Diagnosis(
            SUB_PATH_REFUSED,
            "The path continues after /webhooks/"
                + source.name()
                + ", so that was read as a tenant. Shorten it, or use /webhooks/"
                + source
                + "/PATH with sub-paths: true."));
  }

  /** The server's own message is of no use, since it quotes the request. */
  static void diagnoseFlawedHttp(HttpServletRequest request) {
    request.setAttribute(
        DIAGNOSIS,
        new Diagnosis(
            IngestErrorCode.BAD_REQUEST.code(),
            "The request is not valid HTTP. Check the sender and any proxy for spaces or control"
                + " characters in the URL or the headers, a # in the URL, a URL or headers that are too large, or"
                + " both Content-Length and Transfer-Encoding."));
  }

  /** Notes that the URL names no source, and that what it names instead may be a secret. */
  static void diagnoseSecretAsName(HttpServletRequest request) {
    request.setAttribute(
        DIAGNOSIS,
        new Diagnosis(
            IngestErrorCode.UNKNOWN_SOURCE.code(),
            "There is no such source. Its name in the URL looks like a secret, so it is not shown."));
  }

  /** Records a request whose URL names {@code source}, which need not exist. */
  void record(HttpServletRequest request, @Nullable SourceRef source, ProblemResponse problem) {
    IngestErrorCode code = problem.code();
    Diagnosis diagnosis =
        request.getAttribute(DIAGNOSIS) instanceof Diagnosis noted
            ? noted
            : problem.isTooLargeForQuarantine()
                ? new Diagnosis(Rejection.TOO_LARGE_FOR_QUARANTINE, problem.detail())
                : new Diagnosis(code.code(), hintFor(request, source, problem));

    log.record(
        new Rejection.Details(
            source,
            clientOf(request),
            METHODS.contains(request.getMethod()) ? request.getMethod() : "OTHER",
            code.status(),
            code.code(),
            diagnosis.reason(),
            shortened(diagnosis.hint())));
  }

  /**
   * Records a failed TLS handshake. The cause's message is of no use, since it quotes the client.
   */
  void recordCertificate(String client, @Nullable SourceRef source, CertificateException cause) {
    String flaw =
        switch (NestedExceptionUtils.getMostSpecificCause(cause)) {
          case CertificateExpiredException _ -> "or its issuer has expired";
          case CertificateNotYetValidException _ -> "is not valid yet by this node's clock";
          default -> "has no trusted issuer, or is not meant for clients";
        };
    IngestErrorCode code = IngestErrorCode.VERIFICATION_FAILED;
    log.record(
        new Rejection.Details(
            source,
            client,
            "OTHER",
            code.status(),
            code.code(),
            VerificationFailure.NO_MATCH.code(),
            "The TLS handshake failed: the client certificate " + flaw + "."));
  }

  /** Counts a hook for an unknown source that is recorded without its name. */
  void countUnshown(HttpServletRequest request, SourceRef source) {
    if (!RejectionLog.isProbe(
        METHODS.contains(request.getMethod()) ? request.getMethod() : "OTHER")) {
      log.countUnshown(source);
    }
  }

  private String clientOf(HttpServletRequest request) {
    InetAddress peer = ClientAddressResolver.parsePeer(request.getRemoteAddr());
    if (peer == null) {
      return "unknown";
    }
    InetAddress behind =
        clients.isTrusted(peer)
            ? clients.clientBehind(
                peer, Collections.list(request.getHeaders(ClientAddressResolver.FORWARDED_FOR)))
            : null;
    return Objects.requireNonNullElse(behind, peer).getHostAddress();
  }

  private String hintFor(
      HttpServletRequest request, @Nullable SourceRef source, ProblemResponse problem) {
    return switch (problem.code()) {
      case UNKNOWN_SOURCE ->
          source == null
              ? hintForUnnamedSource(request)
              : "There is no source " + source + ". Check the URL at the provider.";
      case NOT_FOUND, METHOD_NOT_ALLOWED, BAD_REQUEST -> problem.detail();
      case PAYLOAD_TOO_LARGE ->
          problem.isCausedByHeap() ? problem.detail() : problem.detail() + " Raise max-body.";
      case CLIENT_REFUSED ->
          isFromUntrustedProxy(request)
              ? "X-Forwarded-For was ignored. If this address is your proxy, add it to trusted-proxies."
              : "The address is not in the source's allow-from.";
      case HANDSHAKE_REFUSED -> problem.code().title() + " " + problem.detail();
      case PROVIDER_UNAVAILABLE ->
          request.getAttribute(RequestVerifier.Unavailable.class.getName()) instanceof String hint
              ? hint
              : problem.code().title();
      case BODY_READ_FAILED ->
          problem.code().title()
              + ("HTTP/2.0".equals(request.getProtocol())
                  ? " Over HTTP/2, a request sends at most 64 KiB per round trip; HTTP/1.1 has no such limit."
                  : "");
      case RATE_LIMITED -> "The rate limit of the client, source or tenant was reached.";
      default -> problem.code().title();
    };
  }

  private static String hintForUnnamedSource(HttpServletRequest request) {
    return HookPathParser.matches(NormalizedRequestPath.of(request))
        ? "The URL has no valid source name. Names are lower case: " + SourceRef.NAME_RULE + "."
        : "The URL is an unknown or revoked catch URL.";
  }

  private boolean isFromUntrustedProxy(HttpServletRequest request) {
    InetAddress peer = ClientAddressResolver.parsePeer(request.getRemoteAddr());
    return request.getHeader(ClientAddressResolver.FORWARDED_FOR) != null
        && peer != null
        && !clients.isTrusted(peer);
  }
}
