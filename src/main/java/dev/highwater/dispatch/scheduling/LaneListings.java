package dev.highwater.dispatch.scheduling;

import org.jspecify.annotations.Nullable;

/**
 * Which of the scheduler's queues list a lane, so that none has to be searched for it. Owned by the
 * dispatch thread.
 */
public final class LaneListings {
  private boolean queued;
  private boolean pausedForOthers;
  private boolean queuedForRemoval;
  private boolean queuedForRepair;
  private LaneScanSchedule.@Nullable Entry scanEntry;
  private LaneBackoffQueue.@Nullable Entry suspensionEntry;

  boolean isQueued() {
    return queued;
  }

  void queued(boolean value) {
    queued = value;
  }

  boolean isQueuedForRemoval() {
    return queuedForRemoval;
  }

  void queuedForRemoval(boolean value) {
    queuedForRemoval = value;
  }

  public boolean isQueuedForRepair() {
    return queuedForRepair;
  }

  public void queuedForRepair(boolean value) {
    queuedForRepair = value;
  }

  LaneScanSchedule.@Nullable Entry scanEntry() {
    return scanEntry;
  }

  void scanEntry(LaneScanSchedule.@Nullable Entry value) {
    scanEntry = value;
  }

  LaneBackoffQueue.@Nullable Entry suspensionEntry() {
    return suspensionEntry;
  }

  void suspensionEntry(LaneBackoffQueue.@Nullable Entry value) {
    suspensionEntry = value;
  }

  /** Whether the lane is in the {@link ParsingPauses}. */
  public boolean isPausedForOthers() {
    return pausedForOthers;
  }

  void pausedForOthers(boolean value) {
    pausedForOthers = value;
  }
}
