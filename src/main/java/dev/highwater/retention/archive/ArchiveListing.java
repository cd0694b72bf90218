package dev.highwater.retention.archive;

import java.util.List;

/** The segments of a time range, and a description of each part that the archive lacks. */
record ArchiveListing(List<LocatedSegment> segments, List<String> missing) {
  /** Bounds the description, which a replay stores as its note. */
  private static final int MAX_NAMED_GAPS = 3;

  /** Counting by source reads every header while the request that starts a replay waits. */
  static final int MAX_SEGMENTS_TO_COUNT = 16;

  /** Whether a replay's size and progress leave out the hooks of other sources. */
  boolean countsBySource() {
    return segments.size() <= MAX_SEGMENTS_TO_COUNT;
  }

  String describeMissing() {
    if (missing.isEmpty()) {
      return "";
    }
    int named = Math.min(missing.size(), MAX_NAMED_GAPS);
    return "hooks of this period may be lacking: "
        + String.join("; ", missing.subList(0, named))
        + (named < missing.size() ? "; --verify-archive lists further gaps" : "");
  }
}
