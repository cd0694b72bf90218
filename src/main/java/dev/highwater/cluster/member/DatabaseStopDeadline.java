package dev.highwater.cluster.member;

import dev.highwater.cluster.DepartureProperties;
import dev.highwater.cluster.database.Database;
import dev.highwater.task.Phase;
import dev.highwater.task.PhasedLifecycle;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives up on a database that does not respond during a stop. Otherwise each remaining step would
 * wait for a timeout of its own. A database that confirms this member's transactions is left alone.
 *
 * <p>The thread {@code highwater-stop-deadline} watches from the close of the public port until
 * this bean is destroyed.
 */
final class DatabaseStopDeadline extends PhasedLifecycle implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(DatabaseStopDeadline.class);

  /** For a node that keeps its disk, and reports the rest when it is back. */
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

  /** Two heartbeats. */
  private static final Duration MIN_SILENCE = Duration.ofSeconds(2);

  private static final Duration SLOW_TRANSACTION = Duration.ofSeconds(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final Database database;
  private final MemberSession session;
  private final ClusterDeliveryGate gate;
  private final Duration timeout;
  private final CountDownLatch destroyed = new CountDownLatch(1);

  DatabaseStopDeadline(
      Database database,
      MemberSession session,
      ClusterDeliveryGate gate,
      DepartureProperties departure) {
    super(Phase.DATABASE_DEADLINE);
    this.database = database;
    this.session = session;
    this.gate = gate;
    this.timeout = departure.ephemeral() ? departure.handoverTimeout() : DEFAULT_TIMEOUT;
  }

  @Override
  protected void onStop() {
    Thread.ofPlatform().name("highwater-stop-deadline").daemon().start(this::watch);
  }

  private void watch() {
    try {
      Duration wait = timeout;
      while (!destroyed.await(wait.toNanos(), TimeUnit.NANOSECONDS)) {
        long silence = gate.nanosSinceConfirmed();
        if (silence >= Math.max(timeout.toNanos(), MIN_SILENCE.toNanos()) && isDatabaseToBlame()) {
          log.warn(
              "Stopping without the cluster's database, which has confirmed nothing for {} s",
              TimeUnit.NANOSECONDS.toSeconds(silence));
          database.abandon();
          return;
        }
        wait = POLL_INTERVAL;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Heartbeats end early in a stop, so a slow step of another kind causes silence too. */
  private boolean isDatabaseToBlame() {
    return session.current() == null || database.hasTransactionOlderThan(SLOW_TRANSACTION);
  }

  @Override
  public void close() {
    destroyed.countDown();
  }
}
