package dev.highwater.replay;

import dev.highwater.hook.ReplayJob;
import dev.highwater.hook.ReplayOutcomeCounts;

/** A replay's durable job state and the outcome counts of its deliveries. */
public record ReplayStatus(ReplayJob job, ReplayOutcomeCounts tally) {
  /** Estimates the fraction of the range scanned, from 0 to 1. */
  public double progress() {
    if (job.state() == ReplayJob.State.DONE) {
      return 1;
    }
    return job.total() == 0 ? 0 : Math.min(1, (double) job.cursor().passed() / job.total());
  }

  /** Counts entries not yet scanned. Not all of them need match. */
  public long remaining() {
    return job.state() == ReplayJob.State.DONE
        ? 0
        : Math.max(0, job.total() - job.cursor().passed());
  }

  /** Counts deliveries that were made due and have not finished. */
  public long outstanding() {
    return Math.max(0, job.cursor().moved() - tally.ended());
  }
}
