package dev.highwater.queue;

import dev.highwater.hook.HookHead;
import dev.highwater.queue.rows.ArrivalSpans;
import dev.highwater.queue.rows.HookRows;
import dev.highwater.store.CorruptionTolerantHookCursor;
import dev.highwater.store.RowKind;
import dev.highwater.store.StorageEngine.Direction;
import dev.highwater.store.Store;
import dev.highwater.store.StoreBatch;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreHandle;
import dev.highwater.store.codec.MetadataKeyCodec;
import dev.highwater.store.codec.TimeValue;
import dev.highwater.store.codec.UnreadableValueException;
import java.time.InstantSource;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps what relates timestamps to the times that operators see: the {@link ClockHistory} and the
 * {@link ArrivalSpans}. Any thread may read them. The writer thread stores them in the group that
 * needs them, and only if they have changed.
 */
public final class Timekeeper {
  private static final Logger log = LoggerFactory.getLogger(Timekeeper.class);

  private final InstantSource shown;

  /** Null in a cluster, whose timestamps follow the database's clock. */
  private final @Nullable SteadyClock steady;

  private volatile ArrivalSpans arrivals;

  private TimeValue stored;
  private ClockHistory lastSaved;

  /** A fence may lose the row, so it is stored again after each one. */
  private long storedFenceCount;

  private Timekeeper(InstantSource shown, @Nullable SteadyClock steady, TimeValue stored) {
    this.shown = shown;
    this.steady = steady;
    this.stored = stored;
    this.arrivals = new ArrivalSpans(stored.spans());
    this.lastSaved = history();
  }

  /** Keeps nothing, and lets timestamps follow that clock. */
  public static Timekeeper following(InstantSource clock) {
    return new Timekeeper(clock, null, TimeValue.EMPTY);
  }

  /** Continues a single node's history. {@code lastAt} is the last stored timestamp, or 0. */
  static Timekeeper load(Store store, InstantSource wall, LongSupplier nanoTime, long lastAt)
      throws StoreException {
    try (StoreHandle handle = store.acquire();
        var hooks =
            new CorruptionTolerantHookCursor(handle, 0, Long.MAX_VALUE, Direction.BACKWARD)) {
      TimeValue stored = read(handle);
      var history = new ClockHistory(stored.highestTime(), stored.lowestTime(), stored.steps());
      var time = new Timekeeper(wall, new SteadyClock(wall, nanoTime, history, lastAt), stored);
      // An older release may have run since, and recorded nothing.
      HookHead newest = !stored.spans().isEmpty() && hooks.next() ? hooks.head() : null;
      if (newest != null && newest.seq() >= stored.spans().getLast().firstSeq()) {
        time.arrivals = time.arrivals.widenedTo(newest.hook().at() - newest.content().arrivedAt());
      }
      return time;
    }
  }

  private static TimeValue read(StoreHandle handle) throws StoreException {
    byte[] value = handle.get(RowKind.MARKER, MetadataKeyCodec.time());
    try {
      return value == null ? TimeValue.EMPTY : TimeValue.decode(value);
    } catch (UnreadableValueException e) {
      log.error("Earlier steps of the clock are forgotten: {}", e.getMessage());
      return TimeValue.EMPTY;
    }
  }

  /** The clock that timestamps follow. */
  InstantSource source() {
    return steady == null ? shown : steady;
  }

  /** The current time as operators see it. */
  long shownMillis() {
    return shown.millis();
  }

  ClockHistory history() {
    return steady == null ? ClockHistory.NONE : steady.history();
  }

  ArrivalSpans arrivals() {
    return arrivals;
  }

  /** Records a group's hooks, and adds the row to its batch if that has changed. */
  void record(List<HookRows.Footprint> hooks, StoreBatch batch, long fenceCount) {
    if (steady == null) {
      return;
    }
    ArrivalSpans spans = arrivals;
    for (HookRows.Footprint hook : hooks) {
      spans = spans.with(hook.seq(), hook.at(), hook.at() - hook.id().unixMillis());
    }
    arrivals = spans;
    ClockHistory history = steady.history();
    var value =
        new TimeValue(history.highestTime(), history.lowestTime(), history.steps(), spans.spans());
    if (!value.equals(fenceCount == storedFenceCount ? stored : TimeValue.EMPTY)) {
      batch.put(RowKind.MARKER, MetadataKeyCodec.time(), value.encode());
      stored = value;
      storedFenceCount = fenceCount;
    }
  }

  /** Runs the action, which must not block, whenever {@link #hasNewStep} becomes true. */
  void onStep(Runnable action) {
    if (steady != null) {
      steady.onStep(action);
    }
  }

  /** Whether the clock has stepped since the last {@link #save}. */
  boolean hasNewStep() {
    return !history().equals(lastSaved);
  }

  /** Stores a step that no group has stored, so that a restart does not take it for downtime. */
  void save(Store store, long fenceCount) {
    lastSaved = history();
    try (StoreHandle handle = store.acquire()) {
      var batch = new StoreBatch();
      record(List.of(), batch, fenceCount);
      if (!batch.isEmpty()) {
        handle.write(batch);
      }
    } catch (StoreException e) {
      // The failure fences the queue, and the row is stored again after the fence.
      log.debug("The history of the clock cannot be stored: {}", e.getMessage());
    }
  }
}
