package dev.highwater.ingest;

import dev.highwater.hook.IngestErrorCode;
import dev.highwater.hook.IntakeResult;
import dev.highwater.source.signature.VerificationFailure;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * An error response as an RFC 9457 problem document. Never echoes the request.
 *
 * @param detail what the sender can do about the error
 * @param member an extra JSON member with its leading comma, or empty
 * @param header the name of an extra header, or null
 * @param headerValue its value, or empty
 */
public record ProblemResponse(
    IngestErrorCode code, String detail, String member, @Nullable String header, String headerValue)
    implements IngestResponse {

  private static final Duration DEFAULT_RETRY_AFTER = Duration.ofSeconds(1);
  private static final String HEAP_CAUSE = "The node's heap limits bodies to ";
  private static final String QUARANTINE_CAUSE =
      "The request failed verification and is too large for the quarantine, even an empty one.";

  public static ProblemResponse of(IngestErrorCode code) {
    return switch (code.status()) {
      case 429, 503 -> retryable(code, DEFAULT_RETRY_AFTER);
      default -> new ProblemResponse(code, advice(code), "", null, "");
    };
  }

  static ProblemResponse of(IntakeResult.Refused refused) {
    ProblemResponse problem = retryable(refused.code(), refused.retryAfter());
    return refused.exceededLimit() == null
        ? problem
        : problem.withDetail(
            QUARANTINE_CAUSE
                + " The limit of this source is "
                + refused.exceededLimit()
                + " bytes, including headers.");
  }

  public static ProblemResponse methodNotAllowed(Collection<String> methods) {
    String allow = String.join(", ", methods.stream().sorted().toList());
    IngestErrorCode code = IngestErrorCode.METHOD_NOT_ALLOWED;
    return new ProblemResponse(code, "Allowed methods: " + allow + ".", "", "Allow", allow);
  }

  /** The detail must be ASCII that needs no escaping in JSON. */
  public ProblemResponse withDetail(String text) {
    return new ProblemResponse(code, text, member, header, headerValue);
  }

  static ProblemResponse unsafeSubPath() {
    return new ProblemResponse(
        IngestErrorCode.BAD_REQUEST,
        "A sub-path must not contain dot segments or control characters.",
        "",
        null,
        "");
  }

  static ProblemResponse tooLarge(long limitBytes) {
    return new ProblemResponse(
        IngestErrorCode.PAYLOAD_TOO_LARGE,
        "The limit of this source is " + limitBytes + " bytes.",
        ",\"limit\":" + limitBytes,
        null,
        "");
  }

  static ProblemResponse tooLargeForHeap(long limitBytes) {
    return tooLarge(limitBytes)
        .withDetail(
            HEAP_CAUSE
                + limitBytes
                + " bytes, which is less than the source's max-body. Raise -Xmx.");
  }

  boolean isTooLargeForQuarantine() {
    return detail.startsWith(QUARANTINE_CAUSE);
  }

  boolean isCausedByHeap() {
    return detail.startsWith(HEAP_CAUSE);
  }

  /**
   * @param challenge the WWW-Authenticate value, for clients that send credentials only when asked
   */
  static ProblemResponse unverified(VerificationFailure reason, @Nullable String challenge) {
    IngestErrorCode code = IngestErrorCode.VERIFICATION_FAILED;
    String member = ",\"reason\":\"" + reason.code() + "\"";
    return challenge == null
        ? new ProblemResponse(code, advice(code), member, null, "")
        : new ProblemResponse(code, advice(code), member, "WWW-Authenticate", challenge);
  }

  static ProblemResponse unsigned() {
    String detail = "The request has no signature and was not stored; send it again with one.";
    return new ProblemResponse(IngestErrorCode.PROVIDER_UNAVAILABLE, detail, "", null, "");
  }

  static ProblemResponse rangeNotSatisfiable(long length) {
    IngestErrorCode code = IngestErrorCode.RANGE_NOT_SATISFIABLE;
    return new ProblemResponse(code, advice(code), "", "Content-Range", "bytes */" + length);
  }

  static ProblemResponse rateLimited(Duration retryAfter) {
    return retryable(IngestErrorCode.RATE_LIMITED, retryAfter);
  }

  static ProblemResponse providerUnavailable(Duration retryAfter) {
    return retryable(IngestErrorCode.PROVIDER_UNAVAILABLE, retryAfter);
  }

  private static ProblemResponse retryable(IngestErrorCode code, Duration retryAfter) {
    long seconds = retryAfter.toSeconds() + (retryAfter.toNanosPart() > 0 ? 1 : 0);
    return new ProblemResponse(
        code, advice(code), "", "Retry-After", Long.toString(Math.max(1, seconds)));
  }

  @Override
  public String outcome() {
    return code.code();
  }

  /** Leaves out the document. */
  public void writeHeadTo(HttpServletResponse response) {
    response.setStatus(code.status());
    if (header != null) {
      response.setHeader(header, headerValue);
    }
  }

  @Override
  public void writeTo(HttpServletResponse response) throws IOException {
    writeHeadTo(response);
    IngestResponse.send(
        response,
        code.status(),
        "application/problem+json",
        document().getBytes(StandardCharsets.US_ASCII));
  }

  /** Needs no escaping: all text comes from this class and {@link IngestErrorCode}. */
  private String document() {
    return "{\"type\":\"urn:highwater:problem:"
        + code.code()
        + "\",\"title\":\""
        + code.title()
        + "\",\"status\":"
        + code.status()
        + ",\"code\":\""
        + code.code()
        + "\",\"detail\":\""
        + detail
        + "\""
        + member
        + "}";
  }

  private static String advice(IngestErrorCode code) {
    return switch (code) {
      case INVALID_HEADER -> "Header values must not contain control characters other than TAB.";
      case BODY_READ_FAILED -> "Nothing was stored. Send the whole request again.";
      case INVALID_ENCODING -> "Check the body against its Content-Encoding.";
      case BAD_REQUEST ->
          "Check the request line, the headers and the framing of the body. The request "
              + "line and headers must fit the header size limit (32 KiB by default).";
      case INVALID_HANDSHAKE -> "Send one short challenge of printable characters.";
      case INVALID_PULL_REQUEST -> "Send a JSON object, or no body for the defaults.";
      case INVALID_TOKEN ->
          "Send the token of the sink as Authorization: Bearer TOKEN to /pull/{tenant}/{source}/{sink}. The tenant is default unless the source has another.";
      case VERIFICATION_FAILED ->
          "Check the signature or token. The operator can see the cause under Rejections.";
      case CLIENT_REFUSED -> "Ask the operator to add the address to the source's allow list.";
      case HANDSHAKE_REFUSED ->
          "Check the verify token and that the handshake is enabled. A secret is taken only until one has verified a hook, and while fewer than 20 wait.";
      case UNKNOWN_SOURCE, NOT_FOUND ->
          "Send hooks to /webhooks/{source}, /webhooks/{tenant}/{source} or /in/{token}. "
              + "Paths are case-sensitive. A sub-path needs the tenant, as in /webhooks/default/{source}/{path}.";
      case UNKNOWN_CLAIM -> "Use the claim URL exactly as given in the message.";
      case CLAIM_GONE -> "Download the body before the hook's retention period ends.";
      case RANGE_NOT_SATISFIABLE -> "See Content-Range for the length of the body.";
      case METHOD_NOT_ALLOWED -> "Hooks are sent with POST.";
      case LENGTH_REQUIRED -> "Send a Content-Length or a chunked body.";
      case PAYLOAD_TOO_LARGE ->
          "Send a smaller body, or ask the operator to raise the source's limit.";
      case UNSUPPORTED_ENCODING -> "Content-Encoding may be gzip, deflate or identity.";
      case HEADERS_TOO_LARGE -> "Send fewer or shorter headers.";
      case STORE_UNAVAILABLE ->
          "The disk is full, stalled or failing. Send it again after the time in Retry-After.";
      case RATE_LIMITED,
          INTERNAL,
          SOURCE_UNUSABLE,
          OVERLOAD,
          DATABASE_UNAVAILABLE,
          OUTCOME_UNKNOWN,
          BACKLOG_FULL,
          QUARANTINE_FULL,
          DEAD_LETTERS_FULL,
          PROVIDER_UNAVAILABLE,
          CLAIM_UNAVAILABLE,
          TOO_MANY_PULLERS,
          PULL_UNAVAILABLE,
          DRAINING ->
          "Send it again after the time in Retry-After.";
    };
  }
}
