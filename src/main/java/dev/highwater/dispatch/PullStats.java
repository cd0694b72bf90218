package dev.highwater.dispatch;

import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of the deliveries that this node offers for a pull sink. The dispatch thread writes,
 * except that the status thread of a cluster calls {@link #peerLeasedAt}; any thread may read.
 */
public final class PullStats {
  private static final long NEVER = Long.MIN_VALUE;

  /** Long enough to offer withdrawn deliveries again, as after a change of the sink's settings. */
  private static final long REOFFER_MILLIS = 10_000;

  private final AtomicLong expired = new AtomicLong();
  private final AtomicReference<@Nullable Runnable> onUse = new AtomicReference<>();
  private volatile boolean used;
  private volatile boolean isPull;
  private volatile boolean isLimited;
  private volatile int offered;
  private volatile int leased;
  private volatile long unpulledSince;
  private volatile long leasedAt = NEVER;
  private volatile long peerLeasedAt = NEVER;
  private volatile long withdrawnAt = NEVER;
  private volatile long oldestUnleased;
  private volatile OptionalLong heldSince = OptionalLong.empty();

  /** Deliveries that a consumer could lease now. More may be due behind them. */
  public int offered() {
    return offered;
  }

  public int leased() {
    return leased;
  }

  /** Leases that have expired since startup. */
  public long expired() {
    return expired.get();
  }

  /** Since when, on the writer's clock, offers have waited without a lease at any node. */
  public OptionalLong unpulledSince() {
    return offered == 0
        ? OptionalLong.empty()
        : OptionalLong.of(Math.max(unpulledSince, peerLeasedAt));
  }

  /**
   * Whether an offer has just ended without a lease, which does not end the wait for a consumer.
   */
  public boolean mayOfferAgain(long now) {
    return withdrawnAt > Math.max(leasedAt, now - REOFFER_MILLIS);
  }

  public void withdrawnAt(long stamp) {
    withdrawnAt = stamp;
  }

  /**
   * Whether it is a pull sink that has leased nothing since startup, or whose offers wait although
   * it has leased nothing since that timestamp.
   */
  public boolean lacksConsumerSince(long stamp) {
    long latest = Math.max(leasedAt, peerLeasedAt);
    return isPull && (latest == NEVER || (offered > 0 && latest < stamp));
  }

  /** When the oldest delivery that is neither leased nor parked is due, on the writer's clock. */
  public long oldestUnleased() {
    return oldestUnleased;
  }

  public void oldestUnleased(long stamp) {
    oldestUnleased = stamp;
  }

  /** When the latest lease began; valid while there is one. */
  public long leasedAt() {
    return leasedAt;
  }

  public void leasedAt(long stamp) {
    leasedAt = stamp;
  }

  public boolean hasLeased() {
    return leasedAt != NEVER;
  }

  /** Notes that a consumer has leased a delivery of this sink that another node owns. */
  public void peerLeasedAt(long stamp) {
    peerLeasedAt = stamp;
  }

  /** Since when, on the writer's clock, an order repair has waited for running leases. */
  public OptionalLong heldSince() {
    return heldSince;
  }

  public void held(boolean isHeld, LongSupplier now) {
    if (isHeld != heldSince.isPresent()) {
      heldSince = isHeld ? OptionalLong.of(now.getAsLong()) : OptionalLong.empty();
    }
  }

  /** Whether due deliveries wait because the sink has its share of the node's offers and leases. */
  public boolean isLimited() {
    return isLimited;
  }

  public void limited(boolean value) {
    isLimited = value;
  }

  /** Whether it is a pull sink now. */
  public boolean isPull() {
    return isPull;
  }

  public void pull(boolean value) {
    isPull = value;
  }

  /**
   * Runs the action once the sink is a pull sink, which most never are. It must not block, and it
   * replaces an earlier one, which would otherwise be kept after its sink was deleted.
   */
  public void whenUsed(@Nullable Runnable action) {
    onUse.set(action);
    if (used) {
      runOnUse();
    }
  }

  private void runOnUse() {
    Runnable action = onUse.getAndSet(null);
    if (action != null) {
      action.run();
    }
  }

  public void update(int offeredNow, int leasedNow, long since) {
    unpulledSince = since;
    offered = offeredNow;
    leased = leasedNow;
    if (!used) {
      used = true;
      runOnUse();
    }
  }

  public void countExpired() {
    expired.incrementAndGet();
  }
}
