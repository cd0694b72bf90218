package dev.highwater.dispatch.lane;

import dev.highwater.dispatch.breaker.SharedOutage;
import dev.highwater.dispatch.instance.SinkInstance;
import dev.highwater.source.LiveMemberCount;
import dev.highwater.source.SinkDefinition;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The lanes of one destination, with the concurrency limit and the rate limit that they share.
 * Tenants take turns, and so do a tenant's lanes. While a limit is used up they wait here in their
 * order.
 *
 * <p>An attempt that hangs keeps its slot until its timeout. So a quarter of the limit is reserved
 * for tenants and sinks that run no attempt, a busy one leaves some of the rest to others, and all
 * sinks whose last attempt failed get half of it together.
 *
 * <p>Owned by the dispatch thread.
 */
public final class DestinationLaneQueue implements LaneQueue {

  private static final int SHARE_FACTOR = 3;

  /** However small a member's part of the limit is, it has room for this many tenants. */
  private static final int MIN_TENANTS = 4;

  private final LiveMemberCount members;
  private final SharedOutage outage = new SharedOutage();
  private final Map<String, TenantLaneQueue> byTenant = new HashMap<>();
  private final ArrayDeque<TenantLaneQueue> readyTenants = new ArrayDeque<>();

  /** The running attempts that started while their sinks were failing. */
  private final Set<DueDelivery> doubtful = new HashSet<>();

  private List<Object> settings = List.of();
  private @Nullable AdaptiveConcurrencyLimit concurrency;
  private @Nullable LaneRateLimiter rateLimiter;
  private int maxConnections;
  private int lanes;
  private int running;
  private int busyTenants;
  private @Nullable TenantLaneQueue lastFailed;

  /** For this many more attempts, failures count as those of several tenants. */
  private int sharedFailureWindow;

  public DestinationLaneQueue(LiveMemberCount members) {
    this.members = members;
  }

  /** Takes the destination's settings from one of its sinks. Does nothing unless they changed. */
  public void configure(
      SinkInstance sink,
      Supplier<AdaptiveConcurrencyLimit> newLimit,
      LongSupplier stamp,
      LongSupplier elapsed) {
    SinkDefinition from = sink.definition();
    rateLimiter = LaneRateLimiter.of(sink.rateLimit(), rateLimiter, stamp, elapsed);
    List<Object> next = List.of(from.settings(), from.common().retry(), from.common().breaker());
    if (!next.equals(settings)) {
      settings = next;
      concurrency = newLimit.get();
      maxConnections = sink.bounds().maxConnections();
      outage.configure(from.common().breaker());
    }
  }

  /** Adds a lane with the attempts that it still runs, and returns its tenant's queue here. */
  TenantLaneQueue join(DeliveryLane lane) {
    TenantLaneQueue tenant = byTenant.computeIfAbsent(lane.source().tenant(), TenantLaneQueue::new);
    tenant.laneOpened();
    lanes++;
    count(tenant, lane.usage().running());
    return tenant;
  }

  void leave(DeliveryLane lane) {
    TenantLaneQueue tenant = lane.queue();
    tenant.laneClosed();
    lanes--;
    count(tenant, -lane.usage().running());
    doubtful.removeIf(row -> row.lane() == lane);
    if (tenant.isIdle()) {
      byTenant.remove(tenant.name());
    }
  }

  private void count(TenantLaneQueue tenant, int attempts) {
    running += attempts;
    busyTenants -= Integer.signum(tenant.usage().running());
    tenant.usage().addAttempts(attempts);
    busyTenants += Integer.signum(tenant.usage().running());
  }

  public SharedOutage outage() {
    return outage;
  }

  public AdaptiveConcurrencyLimit concurrency() {
    return Objects.requireNonNull(concurrency, "the destination is not configured");
  }

  @Nullable LaneRateLimiter rateLimiter() {
    return rateLimiter;
  }

  /** When the next token is due, or {@link DeliveryLane#END} if none is awaited. */
  public long resumeAt() {
    return rateLimiter == null ? DeliveryLane.END : rateLimiter.resumeAt();
  }

  public void resumeIfDue(LongSupplier stamp) {
    if (rateLimiter != null && !rateLimiter.admits() && resumeAt() <= stamp.getAsLong()) {
      rateLimiter.refresh();
    }
  }

  /** How many attempts this node may run for all the lanes together. */
  public int cap() {
    return partOf(concurrency().get());
  }

  private int partOf(int limit) {
    return Math.min(maxConnections, Math.max(1, limit / sharers()));
  }

  /** Members share the limit, except that only one delivers to a rate-limited destination. */
  private int sharers() {
    return rateLimiter == null ? members.get() : 1;
  }

  /**
   * Whether the limits allow any attempt. Attempts that hang may hold all of a limit that has
   * shrunk, so for an idle tenant it counts tenants, not attempts. The shares admit no busy one.
   */
  public boolean hasRoom() {
    int cap = cap();
    boolean admitsIdle = busyTenants < Math.min(Math.max(MIN_TENANTS, cap), byTenant.size());
    return running < (admitsIdle ? partOf(concurrency().max()) : cap)
        && resumeAt() == DeliveryLane.END;
  }

  /** Whether the lane may have another slot, if there {@linkplain #hasRoom is room}. */
  public boolean isWithinShare(DeliveryLane lane) {
    if (outage.isDown() && lane.usage().running() > 0) {
      // Its first failure will make the rest wait, without using their attempts.
      return false;
    }
    return lanes == 1
        || (isWithinShare(lane.queue())
            && leavesEnough(lane.usage())
            && (!lane.stats().isFailing() || doubtful.size() < Math.ceilDiv(cap(), 2)));
  }

  private boolean isWithinShare(TenantLaneQueue tenant) {
    return byTenant.size() == 1 || leavesEnough(tenant.usage());
  }

  private boolean leavesEnough(AttemptSlotUsage held) {
    int cap = cap();
    return held.running() == 0
        || held.running() < SHARE_FACTOR * (cap - running - Math.ceilDiv(cap, 4));
  }

  /** Charges a slot that its lane has already counted. */
  public void acquire(DueDelivery row, long nanos) {
    DeliveryLane lane = row.lane();
    if (running == 0) {
      concurrency().resume(nanos);
    }
    count(lane.queue(), 1);
    if (lane.stats().isFailing()) {
      doubtful.add(row);
    }
    // A lane that has used up its share could use a higher limit too. Rounded up, since a member's
    // part is rounded down.
    boolean isHeldBack = lanes > 1 && !(leavesEnough(lane.usage()) && isWithinShare(lane.queue()));
    concurrency().used(((isHeldBack ? cap() : running) + 1) * sharers() - 1);
  }

  public void release(DueDelivery row) {
    count(row.lane().queue(), -1);
    doubtful.remove(row);
  }

  /** Records a finished attempt, and returns whether it failed while no other tenant's do. */
  public boolean failedAlone(DeliveryLane lane, boolean failed) {
    sharedFailureWindow = Math.max(0, sharedFailureWindow - 1);
    if (failed) {
      if (lastFailed != null && lastFailed != lane.queue()) {
        sharedFailureWindow = AdaptiveConcurrencyLimit.MIN_WINDOW;
      }
      lastFailed = lane.queue();
    }
    return failed && sharedFailureWindow == 0 && byTenant.size() > 1;
  }

  /** The tenants that have ready lanes, the next first. */
  public ArrayDeque<TenantLaneQueue> readyTenants() {
    return readyTenants;
  }

  @Override
  public boolean hasReadyLanes() {
    return !readyTenants.isEmpty();
  }

  @Override
  public @Nullable DueDelivery take(
      Predicate<DeliveryLane> hasRoom, Consumer<DueDelivery> acquire) {
    DueDelivery taken = null;
    for (int i = hasRoom() ? readyTenants.size() : 0; i > 0 && taken == null; i--) {
      TenantLaneQueue tenant = readyTenants.remove();
      taken = isWithinShare(tenant) ? tenant.take(hasRoom, acquire) : null;
      if (tenant.hasReadyLanes()) {
        readyTenants.add(tenant);
      }
    }
    return taken;
  }
}
