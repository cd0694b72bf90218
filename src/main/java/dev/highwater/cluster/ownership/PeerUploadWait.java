package dev.highwater.cluster.ownership;

import dev.highwater.cluster.database.Database;
import dev.highwater.cluster.member.Membership;
import dev.highwater.cluster.status.RememberedMembers;
import dev.highwater.store.StoreException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds off claims and held deliveries after the database has lost commits, until the other members
 * have uploaded what they know: that a delivery has ended, or that an ordered sink has older hooks.
 * A member that is gone never will, so the wait is as long as that for a takeover. Owned by the
 * ownership thread; any thread may call {@link #isWaiting}.
 */
final class PeerUploadWait {
  private static final Logger log = LoggerFactory.getLogger(PeerUploadWait.class);

  private final Database database;
  private final RememberedMembers remembered;
  private final Duration limit;
  private volatile boolean waiting;
  private long since;

  PeerUploadWait(Database database, RememberedMembers remembered, Duration limit) {
    this.database = database;
    this.remembered = remembered;
    this.limit = limit;
  }

  /** Call after each step of a reconciliation, so that the wait starts when that ends. */
  void reconciled(Membership member) {
    if (member.mustUpload() && !member.firstJoin()) {
      waiting = true;
      since = System.nanoTime();
    }
  }

  /** As of the last call of {@link #isOver}. */
  boolean isWaiting() {
    return waiting;
  }

  boolean isOver() throws StoreException {
    if (waiting && System.nanoTime() - since >= limit.toNanos()) {
      log.warn(
          "Going on with deliveries, although a member may not have uploaded what the database lost");
      waiting = false;
    }
    // In this order, because a member that joins meanwhile moves from the first to the second.
    waiting = waiting && (!remembered.missingFrom(database).isEmpty() || anyMemberIsBehind());
    return !waiting;
  }

  private boolean anyMemberIsBehind() throws StoreException {
    return database.transaction(
        transaction ->
            transaction.exists(
                """
                SELECT FROM hw_member, hw_cluster WHERE incarnation IS NOT NULL
                  AND (reconcile_seq IS NOT NULL OR reconcile_epoch IS DISTINCT FROM epoch)"""));
  }
}
