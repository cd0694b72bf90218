package dev.highwater.source.registry.catchurl;

import dev.highwater.hook.SourceRef;
import org.jspecify.annotations.Nullable;

/**
 * An unguessable URL for a source.
 *
 * <p>The first one of an unverified source comes with a second, the <em>node's own</em>, which is
 * not listed. It takes the place of the usual URL for test hooks, and while it exists the usual URL
 * is closed. As an ordinary catch URL it is shared, backed up and deleted with its source, and any
 * release can read it.
 *
 * @param id never reused
 * @param createdAt Unix milliseconds; 0 if the row is corrupt
 * @param label may be empty
 * @param token the secret path segment; null if the row is corrupt
 */
public record CatchUrl(
    long id, SourceRef source, long createdAt, String label, @Nullable String token) {
  /** The id of the node's own. Others count from 1. */
  static final long OWN_ID = 0;

  /** Marks it also if a cluster has given it another id. No other label has a control character. */
  static final String OWN_LABEL = "Test hooks; closes the usual URL\n";

  boolean isOwn() {
    return id == OWN_ID || label.equals(OWN_LABEL);
  }

  /** Omits the secret token. */
  @Override
  public String toString() {
    return "catch URL " + id + " of " + source;
  }
}
