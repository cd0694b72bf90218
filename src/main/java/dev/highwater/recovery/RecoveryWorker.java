package dev.highwater.recovery;

import dev.highwater.hook.SourceRef;
import dev.highwater.recovery.RecoveryStore.CheckRequest;
import dev.highwater.recovery.RecoveryStore.Row;
import dev.highwater.sink.ProviderApiClient;
import dev.highwater.source.RecoverySettings;
import dev.highwater.store.LossMarkFile.Loss;
import dev.highwater.store.StoreException;
import dev.highwater.store.codec.RecoveryProgressValue;
import dev.highwater.store.codec.RecoveryValue;
import dev.highwater.store.codec.UnlistedEventValue;
import dev.highwater.task.TaskStatus;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link LeasedRecovery} on a virtual thread while this node has the source's lease. That
 * thread owns all state; others only wake or stop it. After a crash, the requests since the last
 * save may be repeated.
 */
final class RecoveryWorker {
  private static final Logger log = LoggerFactory.getLogger(RecoveryWorker.class);

  /** How often the lease is renewed or tried, and progress saved. */
  private static final long POLL_MILLIS = 10_000;

  /** The same while an operator watches a job. */
  private static final long JOB_POLL_MILLIS = 2_000;

  private final SourceRef source;
  private final RecoveryStore store;
  private final ReceivedEvents received;
  private final RecoveryProvider provider;
  private final @Nullable Loss loss;
  private final RecoveryStats stats;
  private final RecoveryBudget budget;
  private final InstantSource clock;
  private final long pollMillis;
  private final TaskStatus taskStatus;
  private final Semaphore wakeups = new Semaphore(0);
  private final CountDownLatch ended = new CountDownLatch(1);
  private volatile boolean stopped;
  private volatile boolean forget;
  private @Nullable LeasedRecovery recovery;
  private RecoveryValue saved;
  private RecoveryProgressValue savedProgress;
  private @Nullable UnlistedEventValue savedUnlisted;
  private long renewAt;

  RecoveryWorker(
      RecoveryStore store,
      ReceivedEvents received,
      ProviderApiClient.Factory clients,
      RecoveryStats stats,
      @Nullable Loss loss,
      RecoveryBudget budget,
      InstantSource clock) {
    this.budget = budget;
    RecoverySettings settings = received.settings();
    this.source = received.source();
    this.taskStatus = new TaskStatus("recovery-" + source);
    this.store = store;
    this.received = received;
    var connection =
        new ProviderConnection(
            settings.provider(),
            () -> clients.create(source, settings.deliveries(), settings.sslBundle()),
            clock);
    this.provider =
        settings.credential() instanceof RecoverySettings.StripeKey key
            ? new StripeClient(settings.deliveries(), key, connection)
            : new GitHubClient(settings, connection);
    this.loss = loss;
    this.stats = stats;
    this.clock = clock;
    this.pollMillis = Math.min(POLL_MILLIS, settings.interval().toMillis());
    this.saved = RecoveryValue.initial(settings.webhook());
    this.savedProgress = RecoveryProgressValue.initial(settings.webhook());
  }

  /** Failures of the store. Those of the provider are part of the saved state. */
  TaskStatus taskStatus() {
    return taskStatus;
  }

  RecoverySettings settings() {
    return received.settings();
  }

  /** Starts once the source's previous worker has ended. */
  void start(CountDownLatch previous) {
    Thread.ofVirtual().name("highwater-recovery-" + source).start(() -> run(previous));
  }

  CountDownLatch ended() {
    return ended;
  }

  void wake() {
    wakeups.release();
  }

  /**
   * Ends the worker after its current call. An interrupt would close a shared database connection.
   */
  void stop(boolean deleteState) {
    forget = deleteState;
    stopped = true;
    wake();
  }

  private void run(CountDownLatch previous) {
    try (var _ = provider.connection()) {
      previous.await();
      loop();
      if (forget) {
        store.delete(source);
      } else if (recovery != null) {
        save();
        store.release(source);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (StoreException | RuntimeException e) {
      log.debug("Recovery of source {} could not store its last state: {}", source, e.getMessage());
    } finally {
      ended.countDown();
    }
  }

  private void loop() throws InterruptedException {
    while (!stopped) {
      long wait = pollMillis;
      try {
        wait = Math.min(wait, turn());
        taskStatus.succeeded();
      } catch (StoreException | RuntimeException | Error e) {
        if (!stopped) {
          taskStatus.failed(e);
        }
        renewAt = 0;
      }
      if (wakeups.tryAcquire(wait, TimeUnit.MILLISECONDS)) {
        renewAt = 0;
      }
    }
  }

  /** Returns the milliseconds to wait. */
  private long turn() throws StoreException, InterruptedException {
    long now = clock.millis();
    // The second condition catches a clock that was set back.
    if (now >= renewAt || now < renewAt - pollMillis) {
      renew();
      boolean hasJob = recovery != null && recovery.hasRunningJob();
      renewAt = now + (hasJob ? Math.min(pollMillis, JOB_POLL_MILLIS) : pollMillis);
    }
    LeasedRecovery running = recovery;
    if (running == null) {
      return pollMillis;
    }
    if (now >= running.nextStepAt()) {
      Semaphore calls = budget.callsTo(settings().deliveries());
      // A short wait, so that the lease is renewed and a stop is noticed.
      if (!calls.tryAcquire(1, TimeUnit.SECONDS)) {
        return 0;
      }
      boolean isBusy;
      try {
        isBusy = running.step();
      } finally {
        calls.release();
      }
      if (!isBusy) {
        save();
      }
    }
    return Math.min(running.nextStepAt(), renewAt) - clock.millis();
  }

  private void renew() throws StoreException {
    RecoveryStore.Lease lease = store.lease(source);
    if (lease == null || lease.acquired()) {
      recovery = null;
    }
    if (lease == null) {
      stats.runsElsewhere();
      return;
    }
    if (recovery == null) {
      RecoveryStatus stored = RecoveryStatus.load(store, source, settings());
      saved = stored.state();
      // The progress may come from a row of the webhook before it was corrected, so save it again.
      savedProgress = RecoveryProgressValue.initial(settings().webhook());
      savedUnlisted = stored.unlisted();
      stats.saved(saved, saved);
      Loss ownLoss = loss == null || store.isKeptElsewhere(source) ? null : loss;
      recovery = new LeasedRecovery(provider, received, stored, ownLoss, budget, clock);
    }
    if (lease.request() != CheckRequest.NONE) {
      recovery.automatic().checkNow(lease.request() == CheckRequest.CHECK_AND_RETRY);
    }
    recovery.follow(
        RecoveryStatus.loadRequest(store, source, settings()),
        RecoveryStatus.loadDismissal(store, source));
    save();
  }

  /** The progress goes first, because it has the loss for which the state drops events. */
  private void save() throws StoreException {
    if (recovery == null) {
      return;
    }
    RecoveryStatus status = recovery.snapshot();
    RecoveryProgressValue progress = status.progress();
    RecoveryValue current = status.state();
    if (!progress.equals(savedProgress)) {
      store.save(source, Row.PROGRESS, progress.encode());
      savedProgress = progress;
    }
    if (!Objects.equals(status.unlisted(), savedUnlisted)) {
      store.save(source, Row.UNLISTED, UnlistedEventValue.encode(status.unlisted()));
      savedUnlisted = status.unlisted();
    }
    stats.found(status, LossOffer.since(progress, settings(), clock.millis()));
    if (!current.equals(saved)) {
      store.save(source, Row.STATE, current.encode());
      stats.saved(saved, current);
      saved = current;
    }
  }
}
