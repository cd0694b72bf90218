package dev.highwater.cluster.drain;

import dev.highwater.cluster.DepartureProperties;
import dev.highwater.cluster.member.MemberSession;
import dev.highwater.cluster.member.Membership;
import dev.highwater.cluster.ownership.OwnershipCoordinator;
import dev.highwater.cluster.quarantine.QuarantineMirror;
import dev.highwater.store.StoreException;
import dev.highwater.task.Phase;
import dev.highwater.task.PhasedLifecycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;

/**
 * Warns at a stop about hooks that the database lacks. It does so at the end, and also at the
 * beginning, since a platform may kill the process in between. Runs on the stopping thread.
 */
final class OnlyCopyWarning extends PhasedLifecycle
    implements ApplicationListener<ContextClosedEvent> {
  private static final Logger log = LoggerFactory.getLogger(OnlyCopyWarning.class);

  private final ApplicationContext context;
  private final MemberSession session;
  private final OwnershipCoordinator ownership;
  private final QuarantineMirror quarantine;
  private final boolean ephemeral;
  private boolean warned;

  OnlyCopyWarning(
      ApplicationContext context,
      MemberSession session,
      OwnershipCoordinator ownership,
      QuarantineMirror quarantine,
      DepartureProperties properties) {
    // The phase that stops after the hand-over, while the store is still open.
    super(Phase.STATS);
    this.context = context;
    this.session = session;
    this.ownership = ownership;
    this.quarantine = quarantine;
    this.ephemeral = properties.ephemeral();
  }

  @Override
  public void onApplicationEvent(ContextClosedEvent event) {
    // The operator port has a context of its own, whose events arrive here too.
    if (isRunning() && event.getApplicationContext().equals(context)) {
      warned = warn("They are uploaded if the database responds before the node has stopped.");
    }
  }

  @Override
  protected void onStop() {
    boolean remaining =
        warn(
            ephemeral
                ? "They are lost with it, unless a node starts on this data directory again."
                : "Keep the data directory, and start a node on it again to upload them.");
    if (warned && !remaining) {
      log.info("The database now has every hook of this node");
    }
  }

  private boolean warn(String consequence) {
    try {
      long hooks = ownership.backlog().unreplicated();
      Membership member = session.current();
      if (member != null && member.mustUpload() && !session.isReconciled()) {
        log.warn(
            "This node has not finished uploading its store, so hooks may have their only copy on"
                + " its disk. {}",
            consequence);
        return true;
      }
      if (hooks > 0) {
        log.warn("{} hooks have their only copy on this node's disk. {}", hooks, consequence);
      }
      long requests = quarantine.unreplicated();
      if (requests > 0) {
        log.warn(
            "{} quarantined requests have their only copy on this node's disk. {}",
            requests,
            consequence);
      }
      return hooks + requests > 0;
    } catch (StoreException e) {
      log.warn("Cannot tell whether hooks have their only copy on this disk: {}", e.getMessage());
      return true;
    }
  }
}
