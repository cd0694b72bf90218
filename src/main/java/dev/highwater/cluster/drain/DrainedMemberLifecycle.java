package dev.highwater.cluster.drain;

import dev.highwater.cluster.database.Database;
import dev.highwater.cluster.member.MemberSession;
import dev.highwater.cluster.member.Membership;
import dev.highwater.queue.admission.DrainGate;
import dev.highwater.store.StoreException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/** Ends the membership of a drained node when it stops, so that peers do not take it for dead. */
final class DrainedMemberLifecycle implements SmartLifecycle {

  private static final Logger log = LoggerFactory.getLogger(DrainedMemberLifecycle.class);

  /** Stops after every task that could join again, and before the write path. */
  private static final int PHASE = DEFAULT_PHASE - 3100;

  private final DrainGate gate;
  private final HandoverInspector handover;
  private final MemberSession session;
  private final Database database;
  private volatile boolean running;

  DrainedMemberLifecycle(
      DrainGate gate, HandoverInspector handover, MemberSession session, Database database) {
    this.gate = gate;
    this.handover = handover;
    this.session = session;
    this.database = database;
  }

  @Override
  public void start() {
    running = true;
  }

  @Override
  public void stop() {
    running = false;
    try {
      if (gate.drain() != null && handover.inspect().isComplete()) {
        Membership member = session.require();
        database.transaction(
            transaction ->
                transaction.update(
                    """
  WITH ended AS (
    UPDATE hw_member SET incarnation = NULL, revoked_at = hw_now(), revoked_by = NULL
    WHERE number = ? AND incarnation = ? RETURNING number)
  DELETE FROM hw_lease WHERE member IN (SELECT number FROM ended)""",
                    member.number(),
                    member.incarnation()));
        log.info("This node is drained and has left the cluster");
      }
    } catch (StoreException e) {
      log.warn("Failed to leave the cluster; peers will take this node over: {}", e.getMessage());
    }
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public boolean isPauseable() {
    return false;
  }

  @Override
  public int getPhase() {
    return PHASE;
  }
}
