package dev.highwater.hook;

/**
 * The public port's error codes and their HTTP statuses. Codes are stable API. Server-side problems
 * use 503, because some providers do not retry a 4xx. The manual's table of errors shows each
 * title, followed by the constant's Javadoc.
 */
public enum IngestErrorCode {
  INVALID_HEADER("invalid_header", 400, "A header contains a control character."),
  BODY_READ_FAILED("body_read_failed", 400, "The body was truncated, too slow or unreadable."),
  /** This code is reserved and never sent. */
  INVALID_ENCODING("invalid_encoding", 400, "The body does not match its Content-Encoding."),
  /** Oversized headers can cause this too. */
  BAD_REQUEST("bad_request", 400, "The request is not valid HTTP."),
  INVALID_HANDSHAKE(
      "invalid_handshake", 400, "The handshake challenge is not in the provider's format."),
  /** The field {@code detail} says what is wrong. */
  INVALID_PULL_REQUEST("invalid_pull_request", 400, "The body of this pull request is not valid."),
  INVALID_TOKEN("invalid_token", 401, "There is no pull sink with this address and token."),
  /** The field {@code reason} says why. */
  VERIFICATION_FAILED(
      "verification_failed", 401, "The request is not signed as this source requires."),
  /** Check {@code allow-from}, and behind a proxy {@code trusted-proxies}. */
  CLIENT_REFUSED("client_refused", 403, "This source does not accept requests from this address."),
  /**
   * The {@code verify-token} is wrong, or the source has {@code handshake: off} or takes no more
   * offered secrets.
   */
  HANDSHAKE_REFUSED("handshake_refused", 403, "This source rejected the handshake."),
  /** Check the tenant and source in the URL, or the catch URL. */
  UNKNOWN_SOURCE("unknown_source", 404, "There is no such source."),
  NOT_FOUND("not_found", 404, "There is nothing at this path."),
  /** The URL was altered, or comes from another cluster or independent node. */
  UNKNOWN_CLAIM("unknown_claim", 404, "There is no such claim."),
  /** The header {@code Allow} lists those that are. */
  METHOD_NOT_ALLOWED("method_not_allowed", 405, "This method is not allowed here."),
  // The only 410. Hook routes never use it, since providers may disable the endpoint.
  /** The hook has expired or was erased, so do not retry. */
  CLAIM_GONE("claim_gone", 410, "The claimed body is no longer stored."),
  /** A chunked body is accepted too. */
  LENGTH_REQUIRED("length_required", 411, "The request must have a Content-Length."),
  /**
   * It is over {@code max-body}, or too large for the heap, in which case the field {@code limit}
   * gives that size.
   */
  PAYLOAD_TOO_LARGE("payload_too_large", 413, "The body exceeds this source's size limit."),
  /** This code is reserved and never sent. */
  UNSUPPORTED_ENCODING(
      "unsupported_encoding", 415, "The Content-Encoding of the body is not supported."),
  RANGE_NOT_SATISFIABLE(
      "range_not_satisfiable", 416, "The requested range is beyond the end of the body."),
  /** A rate limit of the source, its tenant or the client is reached. */
  RATE_LIMITED("rate_limited", 429, "Too many requests for this source."),
  TOO_MANY_PULLERS("too_many_pullers", 429, "Too many pull requests are waiting."),
  HEADERS_TOO_LARGE("headers_too_large", 431, "The headers are too large."),
  /** See the log. */
  INTERNAL("internal_error", 503, "The request could not be handled; it was not stored."),
  /** The stored source is corrupt or unsupported, so replace it. */
  SOURCE_UNUSABLE(
      "source_unusable", 503, "This source cannot be used right now; the request was not stored."),
  /**
   * A limit under {@code highwater.queue} is reached, or the disk or a cluster's database was too
   * slow.
   */
  OVERLOAD("overload", 503, "The node is overloaded; the request was not stored."),
  /** The disk is full, stalled or failing, and the list of problems says which. */
  STORE_UNAVAILABLE(
      "store_unavailable", 503, "The store cannot write; the request was not stored."),
  /** Fix or resume the sink. */
  BACKLOG_FULL(
      "backlog_full", 503, "This source's delivery backlog is full; the request was not stored."),
  /**
   * Release or discard its requests, unless {@code detail} says that this one alone exceeds the
   * limit.
   */
  QUARANTINE_FULL(
      "quarantine_full", 503, "The request does not fit into the quarantine of this source."),
  /** Replay or discard the dead letters. */
  DEAD_LETTERS_FULL(
      "dead_letters_full",
      503,
      "This source has reached its dead-letter limit, which is lower while the disk is nearly full."),
  /**
   * Its certificate or keys could not be fetched, or a subscription could not be confirmed. An
   * unsigned Vonage callback gets this too.
   */
  PROVIDER_UNAVAILABLE(
      "provider_unavailable",
      503,
      "A required call to the provider failed; the request was not stored."),
  /**
   * The store failed, or the running downloads have reached {@code highwater.claims.max-bytes} or
   * number 1,024.
   */
  CLAIM_UNAVAILABLE("claim_unavailable", 503, "The claimed body is temporarily unavailable."),
  /**
   * The store, the database or the source is unavailable, memory for bodies is short, or the node
   * is stopping.
   */
  PULL_UNAVAILABLE("pull_unavailable", 503, "Leases cannot be given or changed right now."),
  DATABASE_UNAVAILABLE(
      "database_unavailable",
      503,
      "The cluster's database is unavailable; the request was not stored."),
  /**
   * This happens only in a cluster. If the sender retries with the same dedupe key, the hook is
   * stored only once.
   */
  OUTCOME_UNKNOWN(
      "outcome_unknown", 504, "The request may have been stored, and may be delivered."),
  /** A node that is stopping sends this too. */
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
