package dev.highwater.cluster.drain;

import dev.highwater.cluster.DepartureProperties;
import dev.highwater.cluster.member.DepartedMembers;
import dev.highwater.cluster.member.MemberSession;
import dev.highwater.cluster.member.Membership;
import dev.highwater.cluster.ownership.OwnershipCoordinator;
import dev.highwater.cluster.quarantine.QuarantineMirror;
import dev.highwater.dispatch.Dispatcher;
import dev.highwater.store.StoreException;
import dev.highwater.task.Phase;
import dev.highwater.task.PhasedLifecycle;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a node whose disk will not return: uploads what the database lacks, and retires the member.
 * Peers claim its work from the database, so the time this takes does not grow with the backlog.
 *
 * <p>The work runs on a thread of its own, because a database that hangs must not use up the time
 * that the platform allows for a stop.
 */
final class EphemeralMemberLifecycle extends PhasedLifecycle {
  private static final Logger log = LoggerFactory.getLogger(EphemeralMemberLifecycle.class);
  private static final Duration RETRY_DELAY = Duration.ofMillis(100);

  private final DepartureProperties properties;
  private final MemberSession session;
  private final OwnershipCoordinator ownership;
  private final QuarantineMirror quarantine;
  private final Dispatcher dispatcher;
  private final DepartedMembers departed;

  private volatile boolean retired;
  private volatile String obstacle = "the database does not respond";

  EphemeralMemberLifecycle(
      DepartureProperties properties,
      MemberSession session,
      OwnershipCoordinator ownership,
      QuarantineMirror quarantine,
      Dispatcher dispatcher,
      DepartedMembers departed) {
    super(Phase.CLUSTER_LEAVE);
    this.properties = properties;
    this.session = session;
    this.ownership = ownership;
    this.quarantine = quarantine;
    this.dispatcher = dispatcher;
    this.departed = departed;
  }

  @Override
  protected void onStop() throws StoreException, InterruptedException {
    // A node whose first join was refused has no member to retire.
    if (!properties.ephemeral() || (session.position() == 0 && !session.wasMember())) {
      return;
    }
    Thread worker = Thread.ofVirtual().name("highwater-handover").start(this::handOver);
    try {
      var _ = worker.join(properties.handoverTimeout());
    } finally {
      worker.interrupt();
    }
    if (retired) {
      log.info("This node has handed over its work and retired from the cluster");
    } else {
      log.warn("Stopping without retiring, so peers must take this node over: {}", obstacle);
    }
  }

  private void handOver() {
    while (!retired && !session.isAbandoned() && !Thread.currentThread().isInterrupted()) {
      try {
        Membership member = session.heartbeat();
        if (ownership.uploadRemaining() || quarantine.uploadRemaining(member)) {
          obstacle = "uploads did not finish within highwater.cluster.handover-timeout";
        } else if (!dispatcher.hasFinishedAttempts()) {
          obstacle = "some delivery attempts have not ended";
          return;
        } else {
          retired = departed.retire(member);
        }
      } catch (StoreException | RuntimeException e) {
        if (!session.isAbandoned()) {
          obstacle = String.valueOf(e.getMessage());
        }
        LockSupport.parkNanos(RETRY_DELAY.toNanos());
      }
    }
  }
}
