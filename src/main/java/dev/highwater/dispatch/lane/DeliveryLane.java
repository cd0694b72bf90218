package dev.highwater.dispatch.lane;

import dev.highwater.dispatch.SinkStats;
import dev.highwater.dispatch.instance.SinkInstance;
import dev.highwater.dispatch.ordering.OrderedLane;
import dev.highwater.dispatch.retry.AttemptReason;
import dev.highwater.hook.SourceRef;
import dev.highwater.sink.SinkRateLimit;
import dev.highwater.sink.pull.PullSinkSettings;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One sink's delivery queue. The store has a <em>due row</em> for each delivery that waits for an
 * attempt, sorted by the time at which it is due. The lane holds the next few in memory.
 *
 * <p>A scan adds rows with {@link LaneRows#addScanned}. A row is <em>ready</em> until {@link
 * #takeReady} gives it a slot, and then <em>in flight</em> until its outcome is written and {@link
 * #drop} forgets it. A retry is a new due row with a later time, which a later scan finds.
 *
 * <p>The <em>floor</em> is where the next scan starts. Every due row below it is in memory, or was
 * skipped because the cluster holds it back ({@link #gate}). A scan raises the floor to the first
 * unread row; new rows, retries and a reopened store lower it. After the last row it is {@link
 * #END}. Scans therefore skip the tombstones of past deliveries, and an empty lane is not scanned.
 *
 * <p>Its {@link LaneState} decides whether the rows are delivered, kept or dead-lettered, and its
 * {@link LanePolicies} whether they must wait.
 *
 * <p>Owned by the dispatch thread, except for {@link #mailbox}, to which any thread may post.
 */
public final class DeliveryLane implements OrderedLane {
  /** More rows are read when fewer than this are ready. */
  static final int READY_LOW = 8;

  /** The floor when all rows are in memory; also stands for no timestamp. */
  public static final long END = Long.MAX_VALUE;

  private static final Duration INITIAL_BACKOFF = Duration.ofMillis(50);
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(30);

  private final int id;
  private final SourceRef source;
  private final String name;
  private final SinkStats stats;
  private final LaneStatsPublisher publisher;
  private final AttemptSlotUsage usage = new AttemptSlotUsage();
  private final StoreBackoff readBackoff = new StoreBackoff(INITIAL_BACKOFF, MAX_BACKOFF);

  private final LaneRows rows = new LaneRows();
  private final LanePolicies policies = new LanePolicies();
  private LaneState state = new LaneState.Removed();
  private @Nullable TenantLaneQueue tenant;
  private @Nullable DestinationLaneQueue destination;
  private @Nullable TenantLaneQueue tenantAtDestination;
  private @Nullable LaneRateLimiter rateLimiter;
  private @Nullable AdaptiveConcurrencyLimit concurrency;
  private @Nullable LaneOffers offers;
  private long floorAt = END;
  private long floorSeq;
  private long abandoned;

  /** When the first ready row of a serial lane may be retried; 0 if it is not waiting. */
  private long headUntil;

  private final LaneGateState gate = new LaneGateState();
  private final LaneListings listings = new LaneListings();
  private final LaneMailbox mailbox = new LaneMailbox();
  private final LogSuppressor logSuppressor = new LogSuppressor();

  public DeliveryLane(int id, SourceRef source, String name) {
    this.id = id;
    this.source = source;
    this.name = name;
    this.stats = new SinkStats(source, name);
    this.publisher = new LaneStatsPublisher(this, rows, stats);
  }

  @Override
  public int id() {
    return id;
  }

  public SourceRef source() {
    return source;
  }

  public String name() {
    return name;
  }

  public LaneState state() {
    return state;
  }

  /** Returns the sink of an open lane, the retired sink of a kept one, or null. */
  public @Nullable SinkInstance sinkInstance() {
    return state.sink();
  }

  public boolean hasSink() {
    return state.sink() != null;
  }

  /** Installs or replaces the sink. */
  public void open(SinkInstance next, TenantLaneQueue owner) {
    SinkInstance previous = state.sink();
    state = new LaneState.Open(next);
    tenant = owner;
    concurrency = null;
    policies.sinkChanged(next, isIdle());
    publisher.publishSettings();
    if (previous != null && (LanePolicies.orderDiffers(previous, next) || rows.hasChosenRows())) {
      // Ready rows were ordered by the previous rule, or chosen by the previous breaker.
      clearReady();
    }
  }

  /** Applies the sink's limit, unless that is its destination's. */
  public void limitRate(@Nullable SinkRateLimit limit, LongSupplier stamp, LongSupplier elapsed) {
    rateLimiter =
        destination == null ? LaneRateLimiter.of(limit, rateLimiter, stamp, elapsed) : null;
  }

  /** The bucket from which its attempts take their tokens. */
  private @Nullable LaneRateLimiter bucket() {
    return destination == null ? rateLimiter : destination.rateLimiter();
  }

  /** Null unless the lane shares its limits with others. */
  public @Nullable DestinationLaneQueue destination() {
    return destination;
  }

  /** Moves the lane and its running attempts. It must not be in a {@link #queue}. */
  public void destination(@Nullable DestinationLaneQueue next) {
    if (destination != null) {
      destination.leave(this);
    }
    destination = next;
    tenantAtDestination = next == null ? null : next.join(this);
  }

  /** Where it waits for a slot. */
  public TenantLaneQueue queue() {
    return tenantAtDestination == null ? tenant() : tenantAtDestination;
  }

  /** Stops delivering, but keeps the rows and their order. */
  public void keep() {
    state = new LaneState.Kept(state.sink());
  }

  /** Removes the sink, if any. Running attempts still count against the tenant. */
  public void close() {
    boolean hadSink = hasSink();
    state = new LaneState.Removed();
    if (!hadSink) {
      return;
    }
    policies.sinkChanged(null, isIdle());
    publisher.publishSettings();
    rateLimiter = null;
    headUntil = 0;
    if (rows.hasChosenRows()) {
      clearReady();
    }
  }

  public LanePolicies policies() {
    return policies;
  }

  /** Whether each delivery must wait for the previous one to finish. */
  public boolean isSerial() {
    return policies.isSerial();
  }

  public boolean isKeyed() {
    return policies.isKeyed();
  }

  public boolean isOrdered() {
    return isSerial() || isKeyed();
  }

  /** Whether only the cluster member that holds the sink's lease delivers to it. */
  public boolean needsLease() {
    return isOrdered() || bucket() != null;
  }

  public LaneGateState gate() {
    return gate;
  }

  public LaneRows rows() {
    return rows;
  }

  /** Counts the rows that are running or have an unwritten change. */
  public int inFlight() {
    return rows.inFlight();
  }

  /** Counts the rows in flight that are neither running nor offered. */
  public int unwritten() {
    return inFlight()
        - usage.running()
        - (offers == null ? 0 : offers.unleased() + offers.leased());
  }

  private boolean isIdle() {
    return inFlight() == 0;
  }

  /**
   * Whether nothing but the breaker, the rate limit and its order keeps the lane from delivering.
   */
  public boolean isActive() {
    SinkInstance sink = state.sink();
    return !stats.isPaused()
        && sink != null
        && !sink.definition().lacksDestination()
        && isActiveOrPaused();
  }

  public boolean isActiveOrPaused() {
    return state instanceof LaneState.Open && !gate.holdsAll() && !policies.isRepairing();
  }

  /** Whether the circuit breaker blocks ordinary attempts. */
  boolean isBlockedByBreaker() {
    return policies.isBlockedByBreaker();
  }

  /** Returns how many deliveries could serve as a probe. */
  public long probeCandidates() {
    return isSerial() ? Math.min(1, stats.pending()) : stats.pending();
  }

  public boolean canBeRepaired() {
    return policies.wantsRepair(stats.pending()) && isIdle();
  }

  /**
   * Forces a full rescan, since a store that was reopened after a disk failure may have lost
   * writes.
   */
  public void resetAfterFence() {
    readBackoff.expireNow();
    floor(0, 0);
    policies.resetAfterFence();
    if (isSerial() || policies.isRepairing() || rows.hasChosenRows()) {
      // Rows that reappear must precede those already read.
      clearReady();
    }
    floor(0, 0);
  }

  /** Returns when the lane may resume, or {@link #END} if it is not waiting for a time. */
  public long suspendedUntil() {
    if (!hasSink()) {
      return END;
    }
    long until = policies.wakeAt();
    if (policies.isRepairing()) {
      return until;
    }
    until = headUntil == 0 ? until : Math.min(until, headUntil);
    return rateLimiter == null ? until : Math.min(until, rateLimiter.resumeAt());
  }

  public void resumeIfDue(long now) {
    if (rateLimiter != null) {
      rateLimiter.refresh();
    }
    policies.wakeIfDue(now);
    if (headUntil <= now) {
      headUntil = 0;
    }
  }

  /** Puts the row back at the front and, if the lane is serial, suspends it until that time. */
  public void hold(DueDelivery row, long until) {
    policies.rowLeft(row);
    rows.addFirst(row, AttemptReason.DUE);
    headUntil = isSerial() ? until : 0;
    if (isKeyed()) {
      // Attempts end in any order, and a scan restores that of their rows.
      clearReady();
    }
  }

  /**
   * Forgets the matching ready rows. They stay in the store, where a scan finds them in their turn.
   */
  public void dropReady(AttemptReason reason, Predicate<DueDelivery> which) {
    forget(rows.dropReady(reason, which));
  }

  /** Makes a row that an operator has requeued the next to start. */
  public void requeued(DueDelivery row, long at) {
    if (!isActive() && !isSerial()) {
      lowerFloor(at);
    } else {
      rows.addLast(new DueDelivery(this, at, row.seq(), row.length()), AttemptReason.REQUESTED);
    }
  }

  /** Returns the tenant of the current or last sink. */
  public TenantLaneQueue tenant() {
    if (tenant == null) {
      throw new IllegalStateException(this + " has never been open");
    }
    return tenant;
  }

  /** Null until the limiter first needs it for the current sink. */
  public @Nullable AdaptiveConcurrencyLimit concurrency() {
    return concurrency;
  }

  public void concurrency(AdaptiveConcurrencyLimit value) {
    concurrency = value;
  }

  /** Null unless the lane has had a pull sink. */
  public @Nullable LaneOffers offers() {
    return offers;
  }

  public void offers(LaneOffers value) {
    offers = value;
  }

  public AttemptSlotUsage usage() {
    return usage;
  }

  public SinkStats stats() {
    return stats;
  }

  /** Returns the backoff that delays only this lane's scans. */
  public StoreBackoff readBackoff() {
    return readBackoff;
  }

  public LaneListings listings() {
    return listings;
  }

  public LaneMailbox mailbox() {
    return mailbox;
  }

  public LogSuppressor logSuppressor() {
    return logSuppressor;
  }

  /** Lowers the floor to the earliest timestamp posted to the mailbox. */
  public void takeWake() {
    long at = mailbox.takeWake();
    if (at != END) {
      lowerFloor(at);
      policies.rowsArrived(at);
    }
  }

  /**
   * Takes a row out of turn, whether or not it has been scanned. It is then in flight.
   *
   * @return null if it is already in flight
   */
  public @Nullable DueDelivery claim(long at, long seq, long length) {
    DueDelivery row = rows.get(seq);
    if (row == null) {
      row = new DueDelivery(this, at, seq, length);
      rows.add(row);
      return row;
    }
    if (!row.isReady()) {
      return null;
    }
    if (row == rows.ready(AttemptReason.DUE).peek()) {
      headUntil = 0;
    }
    policies.rowLeft(row);
    rows.take(row);
    return row;
  }

  /** Undoes {@link #claim}. The ready rows are scanned again, since none may overtake this one. */
  public void unclaim(DueDelivery row) {
    forget(List.of(row));
    rows.drop(row);
    clearReady();
  }

  public void attemptStarted(DueDelivery row) {
    LaneRateLimiter bucket = bucket();
    if (bucket != null) {
      bucket.started(row);
    }
  }

  /** Returns a timestamp below which the lane has no due row. */
  public long firstAt() {
    return Math.min(rows.firstAt(), firstUnreadAt());
  }

  long firstUnreadAt() {
    return Math.min(floorAt, gate.firstSkippedAt());
  }

  public void lowerFloor(long at) {
    if (at < floorAt || (at == floorAt && floorSeq > 0)) {
      floor(at, 0);
    }
  }

  /** Sets where the next scan starts. */
  public void floor(long at, long seq) {
    floorAt = at;
    floorSeq = seq;
  }

  public long floorAt() {
    return floorAt;
  }

  public long floorSeq() {
    return floorSeq;
  }

  /** Whether a scan may find rows and the lane can use them. */
  public boolean wantsRows() {
    return isActive() && floorAt != END && readAheadCount() < READY_LOW && !isBlockedByBreaker();
  }

  /** Whether the sink was removed and may still have rows that are not in flight. */
  public boolean hasRowsToAbandon() {
    return state instanceof LaneState.Removed && (floorAt != END || hasReady());
  }

  /** Counts the scanned rows that wait for their turn. */
  public int readyCount() {
    return rows.ready(AttemptReason.DUE).size();
  }

  /** The same without large rows that wait for memory, which must not keep smaller ones unread. */
  public int readAheadCount() {
    return readyCount() - rows.overtaken();
  }

  /**
   * Lets a small row start ahead of large ones that wait for memory, and returns whether one does.
   * That is allowed only if the sink has no order or rate limit, and a slot stays free for the
   * large row.
   */
  public boolean overtake(long largeBytes, Predicate<DueDelivery> fits) {
    return !needsLease()
        && firstReady().reason() == AttemptReason.DUE
        && usage.running() + 1 < stats.concurrencyLimit()
        && rows.overtake(largeBytes, fits);
  }

  public boolean hasReady() {
    return readyCount() > 0;
  }

  /** Whether the lane has a row that may start as soon as there is a slot. */
  public boolean mayStart() {
    return isReadyToStart() && (offers == null || !isPull() || offers.isAdmitted(this));
  }

  /** Whether the lane delivers to a pull sink. */
  public boolean isPull() {
    return state instanceof LaneState.Open(SinkInstance sink) && sink.pull() != null;
  }

  /** Whether its sink is gone, but its rows wait for it to return. */
  public boolean isKept() {
    return state instanceof LaneState.Kept;
  }

  /** Whether the sink's own state and limits allow another row to start. */
  public boolean isReadyToStart() {
    return isActive()
        && !policies.isDeciding()
        && !listings.isPausedForOthers()
        && next() != null
        && (rateLimiter == null || rateLimiter.admits())
        && (!isSerial() || isIdle())
        && mayOffer();
  }

  /**
   * Always true unless it is a pull sink. Its consumer can lease all offered rows at once, so no
   * more may be on offer than the rate limit's burst.
   */
  private boolean mayOffer() {
    SinkInstance sink = state.sink();
    PullSinkSettings pull = sink == null ? null : sink.pull();
    return pull == null
        || (offers != null
            && inFlight() < pull.maxInFlight()
            && (rateLimiter == null
                || offers.unleased() + usage.running() < rateLimiter.capacity()));
  }

  private @Nullable DueDelivery next() {
    return rows.next(!isBlockedByBreaker() && headUntil == 0, stats.concurrencyLimit());
  }

  public DueDelivery firstReady() {
    return Objects.requireNonNull(next(), "no row may start");
  }

  /** Takes the {@link #firstReady} row for a slot. */
  public DueDelivery takeReady() {
    DueDelivery row = firstReady();
    rows.take(row);
    rows.countSlot(row, 1);
    LaneRateLimiter bucket = bucket();
    if (bucket != null) {
      bucket.taken(row);
    }
    return row;
  }

  /** Returns unattempted rows to the front, in order. */
  public void putBack(List<DueDelivery> unattempted) {
    for (DueDelivery row : unattempted.reversed()) {
      notStarted(row);
      rows.addFirst(row);
    }
  }

  /** Frees the rate limit's token if this unattempted row held one. */
  public void notStarted(DueDelivery row) {
    LaneRateLimiter bucket = bucket();
    if (bucket != null) {
      bucket.returned(row);
    }
  }

  /** Frees the token of an attempt that gave the consumer nothing. */
  public void sentNothing(long attemptNanos) {
    LaneRateLimiter bucket = bucket();
    if (bucket != null) {
      bucket.sentNothing(attemptNanos);
    }
  }

  /** Drops the ready rows so that they are scanned again. */
  public void clearReady() {
    boolean hasCatchUps = !rows.ready(AttemptReason.CATCH_UP).isEmpty();
    for (AttemptReason reason : AttemptReason.values()) {
      dropReady(reason, _ -> true);
    }
    headUntil = 0;
    policies.readyRowsDropped(hasCatchUps);
  }

  private void forget(List<DueDelivery> dropped) {
    for (DueDelivery row : dropped) {
      policies.rowLeft(row);
      lowerFloor(row.firstAt());
    }
  }

  /** Removes a row in flight from memory without changing the store. */
  public void drop(DueDelivery row) {
    notStarted(row);
    policies.rowLeft(row);
    rows.drop(row);
  }

  /** Whether no rows remain to scan, attempt or repair. */
  public boolean isEmpty() {
    return floorAt == END && rows.isEmpty() && !policies.isRepairing();
  }

  public void countAbandoned() {
    abandoned++;
  }

  /** Returns and resets the number of rows dead-lettered by sink removal. */
  public long takeAbandonedCount() {
    long count = abandoned;
    abandoned = 0;
    return count;
  }

  public LaneStatsPublisher publisher() {
    return publisher;
  }

  @Override
  public String toString() {
    return source + "/" + name;
  }
}
