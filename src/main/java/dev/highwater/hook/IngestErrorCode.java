package dev.highwater.hook;

/**
 * The public port's error codes and their HTTP statuses. Codes are stable API. Server-side problems
 * use 503, because some providers do not retry a 4xx.
 */
public enum IngestErrorCode {
  INVALID_HEADER("invalid_header", 400, "A header contains a control character."),
  BODY_READ_FAILED("body_read_failed", 400, "The body was truncated, too slow or unreadable."),
  INVALID_ENCODING("invalid_encoding", 400, "The body does not match its Content-Encoding."),
  BAD_REQUEST("bad_request", 400, "The request is not valid HTTP."),
  INVALID_HANDSHAKE(
      "invalid_handshake", 400, "The handshake challenge is not in the provider's format."),
  INVALID_PULL_REQUEST("invalid_pull_request", 400, "The body of this pull request is not valid."),
  INVALID_TOKEN("invalid_token", 401, "There is no pull sink with this address and token."),
  VERIFICATION_FAILED(
      "verification_failed", 401, "The request is not signed as this source requires."),
  CLIENT_REFUSED("client_refused", 403, "This source does not accept requests from this address."),
  HANDSHAKE_REFUSED("handshake_refused", 403, "This source rejected the handshake."),
  UNKNOWN_SOURCE("unknown_source", 404, "There is no such source."),
  NOT_FOUND("not_found", 404, "There is nothing at this path."),
  UNKNOWN_CLAIM("unknown_claim", 404, "There is no such claim."),
  METHOD_NOT_ALLOWED("method_not_allowed", 405, "This method is not allowed here."),
  /** The only 410. Hook routes never use it, since providers may disable the endpoint. */
  CLAIM_GONE("claim_gone", 410, "The claimed body is no longer stored."),
  LENGTH_REQUIRED("length_required", 411, "The request must have a Content-Length."),
  PAYLOAD_TOO_LARGE("payload_too_large", 413, "The body exceeds this source's size limit."),
  UNSUPPORTED_ENCODING(
      "unsupported_encoding", 415, "The Content-Encoding of the body is not supported."),
  RANGE_NOT_SATISFIABLE(
      "range_not_satisfiable", 416, "The requested range is beyond the end of the body."),
  RATE_LIMITED("rate_limited", 429, "Too many requests for this source."),
  TOO_MANY_PULLERS("too_many_pullers", 429, "Too many pull requests are waiting."),
  HEADERS_TOO_LARGE("headers_too_large", 431, "The headers are too large."),
  INTERNAL("internal_error", 503, "The request could not be handled; it was not stored."),
  SOURCE_UNUSABLE(
      "source_unusable", 503, "This source cannot be used right now; the request was not stored."),
  OVERLOAD("overload", 503, "The node is overloaded; the request was not stored."),
  STORE_UNAVAILABLE(
      "store_unavailable", 503, "The store cannot write; the request was not stored."),
  BACKLOG_FULL(
      "backlog_full", 503, "This source's delivery backlog is full; the request was not stored."),
  QUARANTINE_FULL(
      "quarantine_full", 503, "The request does not fit into the quarantine of this source."),
  DEAD_LETTERS_FULL(
      "dead_letters_full",
      503,
      "This source has reached its dead-letter limit, which is lower while the disk is nearly full."),
  PROVIDER_UNAVAILABLE(
      "provider_unavailable",
      503,
      "A required call to the provider failed; the request was not stored."),
  CLAIM_UNAVAILABLE("claim_unavailable", 503, "The claimed body is temporarily unavailable."),
  PULL_UNAVAILABLE("pull_unavailable", 503, "Leases cannot be given or changed right now."),
  DATABASE_UNAVAILABLE(
      "database_unavailable",
      503,
      "The cluster's database is unavailable; the request was not stored."),
  OUTCOME_UNKNOWN(
      "outcome_unknown", 504, "The request may have been stored, and may be delivered."),
  DRAINING("draining", 503, "This node is draining; the request was not stored.");

  private final String code;
  private final int status;
  private final String title;

  IngestErrorCode(String code, int status, String title) {
    this.code = code;
    this.status = status;
    this.title = title;
  }

  public String code() {
    return code;
  }

  /** The HTTP status. */
  public int status() {
    return status;
  }

  /** A human-readable summary. */
  public String title() {
    return title;
  }
}
