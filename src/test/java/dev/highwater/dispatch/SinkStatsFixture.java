package dev.highwater.dispatch;

import dev.highwater.hook.SourceRef;

/** Builds sink statistics for tests in other packages. */
public final class SinkStatsFixture {
  private SinkStatsFixture() {}

  public static SinkStats waiting(SourceRef source, String sink, long rows, long bytes) {
    var stats = new SinkStats(source, sink);
    stats.addPending(rows, bytes);
    return stats;
  }

  public static SinkStats dead(SourceRef source, String sink, long rows, long bytes) {
    var stats = new SinkStats(source, sink);
    stats.addDeadLetters(rows, bytes);
    return stats;
  }

  public static void park(SinkStats sink, long stamp) {
    sink.oldestParked(stamp);
  }
}
