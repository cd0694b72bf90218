package dev.highwater.retention.archive;

import dev.highwater.retention.objectstore.ObjectStore;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Seqs that were archived between two segments of a location, but that no segment covers now. */
record SegmentGap(SegmentName before, SegmentName after) {
  /** Finds the gaps of a location, given its segments in {@link SegmentName#ORDER}. */
  static List<SegmentGap> in(ObjectStore objects, List<SegmentName> names) throws IOException {
    List<SegmentGap> gaps = among(names);
    for (SegmentName end : GenerationEnds.list(objects)) {
      int older = -Collections.binarySearch(names, end, SegmentName.ORDER) - 1;
      // Otherwise it is there, or has expired with all before it.
      if (older > 0) {
        SegmentName before = names.get(older - 1);
        if (before.generation() != end.generation()) {
          before = end.at(end.first() - 1, end.from());
        }
        SegmentName start = before;
        gaps.removeIf(gap -> gap.before().equals(start));
        gaps.add(new SegmentGap(before, end.at(end.last() + 1, end.to())));
      }
    }
    return gaps;
  }

  /**
   * Finds the gaps among segments in {@link SegmentName#ORDER}. A segment starts right after the
   * end of an earlier one, or at 1. That holds across generations too, because a restored store
   * continues from its backup's position. The oldest segments may have expired, which is no gap.
   */
  private static List<SegmentGap> among(List<SegmentName> names) {
    List<SegmentGap> gaps = new ArrayList<>();
    SegmentName furthest = null;
    SegmentName before = null;
    for (SegmentName name : names) {
      if (before != null && before.generation() != name.generation()) {
        before = furthest;
      }
      if (before != null && name.first() > before.last() + 1) {
        gaps.add(new SegmentGap(before, name));
      }
      if (before == null
          || before.generation() != name.generation()
          || name.last() > before.last()) {
        before = name;
      }
      if (furthest == null || name.last() > furthest.last()) {
        furthest = name;
      }
    }
    return gaps;
  }

  /** Whether a missing hook may have arrived in that period, judging by the two neighbours. */
  boolean overlaps(long since, long until) {
    return from() <= until && to() > since;
  }

  // The neighbours' times are reversed if the clock was set back between them.
  private long from() {
    return Math.min(before.to(), after.from());
  }

  private long to() {
    // A refilled segment can start with old hooks that a replay had restored.
    return after.from() > before.to() ? after.from() : Math.max(before.to(), after.to());
  }

  @Override
  public String toString() {
    return "seqs %d-%d (between %s and %s)"
        .formatted(
            before.last() + 1,
            after.first() - 1,
            Instant.ofEpochMilli(from()),
            Instant.ofEpochMilli(to()));
  }
}
