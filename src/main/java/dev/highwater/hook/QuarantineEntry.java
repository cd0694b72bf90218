package dev.highwater.hook;

/**
 * A stored request that failed verification. It has no sinks and no dedupe key.
 *
 * @param request the request with its seq and timestamp
 * @param reason the verification failure, from a fixed set
 * @param bytes the size charged to the quarantine quota
 */
public record QuarantineEntry(Hook request, String reason, long bytes) {

  public HookId id() {
    return request.content().id();
  }

  /** The source it was posted to. */
  public SourceRef source() {
    return request.content().source();
  }

  public long seq() {
    return request.seq();
  }

  /** The same entry at another position, as in another store. */
  public QuarantineEntry withSeq(long seq) {
    return new QuarantineEntry(
        new Hook(seq, request.at(), request.content(), request.sinkIds()), reason, bytes);
  }

  /** Omits headers and body, which can hold secrets. */
  @Override
  public String toString() {
    return request + ", quarantined: " + reason;
  }
}
