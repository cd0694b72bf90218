package dev.highwater.retention.archive;

import org.jspecify.annotations.Nullable;

/**
 * A snapshot of archive status. Counters start at zero with the process.
 *
 * @param location the location; null if archiving is disabled
 * @param upTo every hook up to this seq is archived
 * @param seenUpTo every hook up to this seq is archived or buffered
 * @param waitingSince timestamp of the oldest unarchived hook in milliseconds; null if there is
 *     none
 * @param segments segments uploaded
 * @param hooks hooks in those segments
 * @param bytes size of those segments
 * @param missed hooks deleted without being archived
 * @param lastError why the last attempt failed; null if it succeeded
 */
public record ArchiveStats(
    @Nullable String location,
    long upTo,
    long seenUpTo,
    @Nullable Long waitingSince,
    long segments,
    long hooks,
    long bytes,
    long missed,
    @Nullable String lastError) {
  static final ArchiveStats NONE = at(null, 0);

  static ArchiveStats at(@Nullable String location, long upTo) {
    return new ArchiveStats(location, upTo, upTo, null, 0, 0, 0, 0, null);
  }

  /**
   * The arrival of the oldest hook that should be in a segment by now and is not, or {@link
   * Long#MAX_VALUE}.
   *
   * @param dueBefore a hook that arrived before this time counts even if uploads work
   */
  long overdueSince(long dueBefore) {
    return waitingSince != null && (lastError != null || waitingSince < dueBefore)
        ? waitingSince
        : Long.MAX_VALUE;
  }

  /** Why archiving is failing, and what that has cost; null if it works. */
  public @Nullable String trouble() {
    return lastError == null || missed == 0
        ? lastError
        : lastError + "; " + missed + " hooks have been deleted without being archived";
  }

  ArchiveStats with(SegmentHeader put) {
    return new ArchiveStats(
        location,
        put.last(),
        seenUpTo,
        waitingSince,
        segments + 1,
        hooks + put.hooks(),
        bytes + put.length(),
        missed,
        lastError);
  }

  ArchiveStats rewound(long seq) {
    return new ArchiveStats(location, seq, seq, null, segments, hooks, bytes, missed, lastError);
  }

  ArchiveStats waiting(@Nullable Long since, long seen) {
    return new ArchiveStats(location, upTo, seen, since, segments, hooks, bytes, missed, lastError);
  }

  /** Sets or clears the last error. */
  ArchiveStats with(@Nullable String error) {
    return new ArchiveStats(
        location, upTo, seenUpTo, waitingSince, segments, hooks, bytes, missed, error);
  }

  ArchiveStats missing(long more) {
    return new ArchiveStats(
        location, upTo, seenUpTo, waitingSince, segments, hooks, bytes, missed + more, lastError);
  }

  /** Whether all hooks up to that seq are archived; always true without an archive. */
  public boolean hasAllUpTo(long seq) {
    return location == null || (waitingSince == null && seenUpTo >= seq);
  }
}
