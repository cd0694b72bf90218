package dev.highwater.queue;

import dev.highwater.queue.admission.DrainGate;
import dev.highwater.queue.admission.LockFreeIntakeLimiter;
import dev.highwater.queue.rows.ArrivalSpans;
import dev.highwater.store.Store;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Reports the queue's state. Thread-safe; never waits for the write path. */
public final class WriteQueueStatusReader {
  private final DurableMarks marks;
  private final WriteFence fence;
  private final WriterService writer;
  private final DrainGate gate;
  private final SyncerService syncer;
  private final LockFreeIntakeLimiter budget;
  private final MonotonicWallClock clock;
  private final Store store;

  WriteQueueStatusReader(
      DurableMarks marks,
      WriteFence fence,
      WriterService writer,
      DrainGate gate,
      SyncerService syncer,
      LockFreeIntakeLimiter budget,
      MonotonicWallClock clock,
      Store store) {
    this.marks = marks;
    this.fence = fence;
    this.writer = writer;
    this.gate = gate;
    this.syncer = syncer;
    this.budget = budget;
    this.clock = clock;
    this.store = store;
  }

  /** The counters alone; one volatile read. */
  public WatermarkSnapshot marks() {
    return marks.read();
  }

  /** The current monotonic timestamp in milliseconds, against which due rows are compared. */
  public long stamp() {
    return clock.now();
  }

  /** Converts between timestamps and the times that operators see. */
  public ClockHistory clockHistory() {
    // A reading notices a step.
    clock.now();
    return writer.clockHistory();
  }

  /**
   * How far this member's timestamps are ahead of the database's clock, which was set back. Always
   * 0 on a single node, whose {@link #clockHistory} accounts for its steps.
   */
  public long leadMillis() {
    long lead = clockHistory().timeOf(clock.now()) - writer.timekeeper().shownMillis();
    return lead > ClockHistory.TOLERANCE_MILLIS ? lead : 0;
  }

  /** The time to show for one of this node's own timestamps. */
  public Instant timeOf(long stamp) {
    return clockHistory().instantOf(stamp).minusMillis(stamp == 0 ? 0 : leadMillis());
  }

  /** The time by the clock that dates hooks. */
  public Instant time() {
    return Instant.ofEpochMilli(writer.timekeeper().shownMillis());
  }

  /** How many seconds timestamps are ahead of the clock, negative if behind; null if neither. */
  public @Nullable Long clockOffsetSeconds() {
    // The thread may be paused between any two readings, which must not look like an offset.
    long before = clock.now();
    long time = writer.timekeeper().shownMillis();
    long offset = time < before ? before - time : Math.min(0, clock.now() - time);
    return Math.abs(offset) > ClockHistory.TOLERANCE_MILLIS ? Math.round(offset / 1000.0) : null;
  }

  /** What a search by arrival time needs. It covers every seq that was durable before the call. */
  public ArrivalSpans arrivals() {
    return writer.timekeeper().arrivals();
  }

  /**
   * Whether commands that store no body are accepted. A drain or a full disk does not stop them.
   */
  public boolean acceptsCommands() {
    return writer.refusal(false) == null;
  }

  /** Whether commands that store a body are accepted. */
  public boolean acceptsBodies() {
    return writer.refusal(true) == null;
  }

  /** Says what about the disk makes this node refuse writes, or returns null if nothing does. */
  public @Nullable String diskTrouble() {
    WriteQueueStatus.FenceReport fence = marks.read().fenced() ? report() : null;
    if (fence != null) {
      return "a write to the disk failed: " + fence.reason();
    }
    if (writer.stalled()) {
      return "the disk is stalled in a write or an fsync";
    }
    return store.hasFreeSpace() ? null : store.describeShortage();
  }

  public WriteQueueStatus status() {
    WatermarkSnapshot now = marks.read();
    return new WriteQueueStatus(
        now,
        now.fenced() ? report() : null,
        writer.stalled(),
        store.hasFreeSpace(),
        writer.isStopping(),
        gate.drain(),
        now.unsynced()
            ? Duration.ofMillis(Math.max(0, clock.now() - now.unsyncedSince()))
            : Duration.ZERO,
        Duration.ofNanos(writer.diskWaitNanos()),
        budget.records(),
        budget.bytes(),
        writer.groups(),
        syncer.syncs(),
        fence.count(),
        fence.totalFencedTime());
  }

  private WriteQueueStatus.@Nullable FenceReport report() {
    WriteFence.Latched last = fence.last();
    return last == null ? null : new WriteQueueStatus.FenceReport(last.reason(), last.since());
  }
}
