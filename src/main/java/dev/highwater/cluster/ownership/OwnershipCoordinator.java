package dev.highwater.cluster.ownership;

import dev.highwater.cluster.database.Transaction;
import dev.highwater.cluster.member.ClusterDeliveryGate;
import dev.highwater.cluster.member.LocalWrite;
import dev.highwater.cluster.member.MemberSession;
import dev.highwater.cluster.member.Membership;
import dev.highwater.cluster.member.ReplicatedState;
import dev.highwater.cluster.rows.DeliveryRequestTable;
import dev.highwater.store.StoreException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the deliveries in the store equal to those that this member owns in the database.
 *
 * <p>One thread, {@code highwater-ownership}, repeats {@link #step}; the startup thread runs it
 * before that. A step first learns what changed (tombstones and shared state, reconciliation,
 * notices), then lifts any hold on dispatch, and only then applies operators' requests and takes
 * new work. Any thread may read the counts.
 */
public final class OwnershipCoordinator {
  private static final long HANDOVER_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /**
   * An idle store records this often that it is up to date, so that tombstones never outlive it.
   */
  private static final long CONTACT_INTERVAL_NANOS = TimeUnit.HOURS.toNanos(1);

  private record Poll(boolean hasNotices, boolean hasRequests, List<OwnerSinkQueue> claimable) {}

  private final MemberSession session;
  private final StoreReconciler.Factory reconciling;
  private final ClusterDeliveryGate gate;
  private final Supplier<List<ReplicatedState>> states;
  private final OutboxFlusher outbox;
  private final DeliveryHandover handover;
  private final LocalCopyReleaser releaser;
  private final DeliveryClaimer claimer;
  private final DeliveryRequestHandler requests;
  private final PeerUploadWait peers;
  private final TransferWatcher transfers;
  private final LeaseRelease leases;

  private volatile @Nullable Membership caughtUpAs;
  private ClusterDeliveryGate.@Nullable Hold caughtUpFor;
  private @Nullable StoreReconciler reconciler;
  private long nextHandover = System.nanoTime();
  private long nextContact = System.nanoTime();

  OwnershipCoordinator(
      StoreReconciler.Factory reconciling,
      ClusterDeliveryGate gate,
      Supplier<List<ReplicatedState>> states,
      OutboxFlusher outbox,
      DeliveryHandover handover,
      LocalCopyReleaser releaser,
      DeliveryClaimer claimer,
      DeliveryRequestHandler requests,
      PeerUploadWait peers,
      TransferWatcher transfers,
      LeaseRelease leases) {
    this.session = reconciling.session();
    this.reconciling = reconciling;
    this.gate = gate;
    this.states = states;
    this.outbox = outbox;
    this.handover = handover;
    this.releaser = releaser;
    this.claimer = claimer;
    this.requests = requests;
    this.peers = peers;
    this.transfers = transfers;
    this.leases = leases;
    if (peers.isWaiting()) {
      transfers.requestPass();
    }
  }

  /** Whether the node has caught up since it last joined, and holds back no older deliveries. */
  public boolean isReconciled() {
    Membership member = session.current();
    return session.isReconciled()
        && gate.currentHold() == null
        && (member == null || member.equals(caughtUpAs));
  }

  /**
   * Whether the database has every member's deliveries, as far as this node can tell. Asks it, so
   * that a restore is noticed at once. Any thread.
   */
  public boolean isDatabaseComplete() {
    try {
      session.heartbeat();
      return !awaitsUploads();
    } catch (StoreException _) {
      return false;
    }
  }

  /** Whether this node knows that the database still lacks what a member has. Any thread. */
  public boolean awaitsUploads() {
    return !session.isReconciled() || peers.isWaiting();
  }

  /**
   * Whether this store may have the only record of deliveries that the database lost together with
   * their member. Any thread.
   */
  public boolean mayHoldLostDeliveries() {
    return peers.isWaiting() || transfers.isRecovering();
  }

  /** Makes {@link #mayHoldLostDeliveries} true until all of the store has been checked again. */
  public void checkForLostDeliveries() {
    transfers.requestPass();
  }

  /** How many deliveries this process has claimed from revoked members. */
  public long claimed() {
    return claimer.takenOver();
  }

  public ReplicationBacklog backlog() throws StoreException {
    return new ReplicationBacklog(
        releaser.standbyCopies(), reconciling.uploader().unreplicatedHooks(), outbox.waiting());
  }

  /** Whether this node has work for {@link #step} that the database does not show. */
  boolean hasLocalWork() throws StoreException {
    return gate.currentHold() != null
        || mayHoldLostDeliveries()
        || !handover.acceptsWork()
        || claimer.hasEnvelopesToCopy()
        || leases.isStopping()
        || reconciling.uploader().unreplicatedHooks() > 0;
  }

  /**
   * Uploads a batch of what the database lacks, and returns whether any may remain. For a stopping
   * node, once the ownership thread has ended.
   */
  public boolean uploadRemaining() throws StoreException {
    Membership member = catchUp(gate.currentHold());
    if (reconcile(member)) {
      return true;
    }
    reconciling.uploader().uploadUnreplicated(member);
    outbox.flush();
    ReplicationBacklog left = backlog();
    return left.unreplicated() > 0 || left.outbox() > 0;
  }

  /** Gives up the leases if the node is stopping and has reported all its outcomes. */
  void releaseLeases() throws StoreException {
    if (isReconciled()) {
      leases.run(session.require());
    }
  }

  /** Returns whether more work is ready. */
  boolean step() throws StoreException {
    ClusterDeliveryGate.Hold hold = gate.currentHold();
    Membership member = catchUp(hold);
    if (reconcile(member)) {
      return true;
    }
    if (peers.isWaiting() && peers.isOver()) {
      // The peers have also uploaded erasures and pauses, which must apply before a hold is lifted.
      caughtUpFor = null;
      return true;
    }
    boolean more = reconciling.uploader().uploadUnreplicated(member);
    if (hold != null || System.nanoTime() - nextHandover >= 0) {
      boolean changed = handover.step(member);
      nextHandover = System.nanoTime() + (changed ? 0 : HANDOVER_INTERVAL_NANOS);
      more |= changed;
    }
    Poll poll = reconciling.database().transaction(transaction -> poll(transaction, member));
    if (poll.hasNotices() && releaser.applyNotices(member)) {
      more = true;
    } else {
      handover.noticesApplied();
      // A takeover may be among the lost commits, and then only the peer knows what has ended.
      if (hold != null && !(hold.followsAbsence() && peers.isWaiting())) {
        gate.lift(hold);
      }
    }
    if (poll.hasRequests() && gate.currentHold() == null) {
      more |= requests.step(member);
    }
    if (leases.isStopping()) {
      releaseLeases();
    } else if (!peers.isWaiting()) {
      // The poll is older than what this step recovers, so claims wait for the next.
      boolean recovering = transfers.isRecovering();
      more |= transfers.step(member) || recovering;
      if (!recovering && !handover.isLeaving() && gate.currentHold() == null) {
        more |= claimer.claim(member, poll.claimable());
      }
    }
    recordContact(member);
    return releaser.releaseStandby(member) || more;
  }

  /** Takes a step of the reconciliation, and returns false if none was needed. */
  private boolean reconcile(Membership member) throws StoreException {
    if (session.isReconciled()) {
      return false;
    }
    if (reconciler == null || !reconciler.member().equals(member)) {
      reconciler = new StoreReconciler(reconciling, member);
    }
    // Also first, so that no other thread sees the end of the reconciliation without the wait.
    peers.reconciled(member);
    reconciler.step();
    peers.reconciled(member);
    transfers.reconciled(member);
    return true;
  }

  private Membership catchUp(ClusterDeliveryGate.@Nullable Hold hold) throws StoreException {
    Membership member = session.require();
    if (!member.equals(caughtUpAs) || (hold != null && !hold.equals(caughtUpFor))) {
      // After a pause, only a transaction shows whether this is still a member.
      member = session.heartbeat();
      for (ReplicatedState state : states.get()) {
        state.catchUp(member);
      }
      caughtUpAs = member;
      caughtUpFor = hold;
    }
    return member;
  }

  private Poll poll(Transaction transaction, Membership member) throws SQLException {
    List<OwnerSinkQueue> queues = new ArrayList<>(OwnerSinkQueue.claimable(transaction));
    if (!queues.isEmpty()) {
      Set<String> barred = new HashSet<>(gate.blockedSinks());
      barred.addAll(
          transaction.query(
              "SELECT sink FROM hw_lease WHERE member <> ? AND sink = ANY (?)",
              row -> row.getString(1),
              member.number(),
              queues.stream()
                  .map(OwnerSinkQueue::sink)
                  .flatMap(claimer::leasesOf)
                  .distinct()
                  .toArray(String[]::new)));
      queues.removeIf(
          queue -> queue.isPending() && claimer.leasesOf(queue.sink()).anyMatch(barred::contains));
    }
    return new Poll(
        transaction.exists("SELECT FROM hw_notice WHERE member = ?", member.number()),
        DeliveryRequestTable.anyWaiting(transaction),
        queues);
  }

  private void recordContact(Membership member) throws StoreException {
    if (System.nanoTime() - nextContact >= 0) {
      session.commitDurably(member, (_, _, _) -> LocalWrite.NOTHING);
      nextContact = System.nanoTime() + CONTACT_INTERVAL_NANOS;
    }
  }
}
