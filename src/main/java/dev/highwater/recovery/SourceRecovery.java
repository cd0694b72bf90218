package dev.highwater.recovery;

import dev.highwater.hook.HookId;
import dev.highwater.hook.MissedDelivery;
import dev.highwater.recovery.ProviderApiException.Kind;
import dev.highwater.source.RecoverySettings;
import dev.highwater.store.StoreException;
import dev.highwater.store.codec.RecoveryValue;
import dev.highwater.store.codec.RecoveryValue.Position;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The recovery of one source, one API call at a time: list, settle what has arrived, request what
 * is due, wait. A delivery is requested again only after another listing. Any {@link #snapshot} is
 * a safe state to continue from. Confined to one thread.
 */
final class SourceRecovery {
  private static final Logger log = LoggerFactory.getLogger(SourceRecovery.class);

  /** The wait for the next listing after requests were made, or after a first failed call. */
  private static final long FOLLOW_UP_MILLIS = 15_000;

  /** A cluster's clock is corrected by less than this. */
  private static final long CLOCK_TOLERANCE_MILLIS = 1_000;

  private static final long MAX_RETRY_MILLIS = Duration.ofHours(12).toMillis();

  /** How often a page is tried before what the earlier ones showed is acted on. */
  private static final int MAX_PAGE_FAILURES = 4;

  /** GitHub's limits end within an hour, so a longer wait means that others use them up. */
  private static final Duration MAX_LIMITED_BY_GITHUB = Duration.ofHours(2);

  /** Stripe's limits count calls in a second. */
  private static final Duration MAX_LIMITED_BY_STRIPE = Duration.ofMinutes(1);

  private final RecoverySettings settings;
  private final RecoveryProvider provider;
  private final ProviderConnection connection;
  private final Scan.Factory scans;
  private final ReceivedEvents received;
  private final InstantSource clock;
  private final MissedDeliveryLog missed;
  private long storedLimit;
  private long lastTime;
  private final ArrayDeque<MissedDelivery> due = new ArrayDeque<>();
  private @Nullable Scan scan;
  private Position position;
  private long checkedAt;
  private String error;

  /**
   * Why the provider refused or failed the latest request, until one succeeds or nothing is
   * pending.
   */
  private String refusal;

  /** The event whose request last ended a run of requests. */
  private @Nullable String lastTried;

  private long nextStepAt;
  private int failuresInARow;
  private boolean needsOperator;

  /** When a rate limit first stopped the current page or request; 0 if none has. */
  private long limitedSince;

  SourceRecovery(
      RecoveryProvider provider,
      Scan.Factory scans,
      ReceivedEvents received,
      RecoveryValue stored,
      RecoveryBudget budget,
      InstantSource clock) {
    this.settings = received.settings();
    this.provider = provider;
    this.connection = provider.connection();
    this.scans = scans;
    this.received = received;
    this.clock = clock;
    this.missed = new MissedDeliveryLog(stored, budget::maxPending);
    this.position = stored.position();
    this.checkedAt = stored.checkedAt();
    this.storedLimit = stored.limitedUntil();
    this.error = stored.error();
    this.refusal =
        missed.pending().stream().anyMatch(one -> one.failure().equals(stored.error()))
            ? error
            : "";
    this.lastTime =
        Math.max(
            stored.checkedAt(),
            stored.limitedUntil() - 1000 * ProviderConnection.MAX_LIMIT_SECONDS);
  }

  RecoveryValue snapshot() {
    return new RecoveryValue(
        settings.webhook(),
        position,
        checkedAt,
        limitedUntil(),
        error,
        missed.recovered(),
        missed.abandoned(),
        missed.all());
  }

  MissedDeliveryLog missed() {
    return missed;
  }

  long checkedAt() {
    return checkedAt;
  }

  private long limitedUntil() {
    return Math.max(storedLimit, connection.limitedUntil());
  }

  /** When to call {@link #step}. */
  long nextStepAt() {
    followClock();
    return Math.max(nextStepAt, limitedUntil());
  }

  /**
   * After the clock was set back, the planned times are too far ahead, and GitHub keeps deliveries
   * for only three days. An early call costs little, and tells again of a rate limit.
   */
  private void followClock() {
    long now = clock.millis();
    if (now < lastTime - CLOCK_TOLERANCE_MILLIS) {
      nextStepAt = 0;
      storedLimit = 0;
      connection.forgetLimit();
    }
    lastTime = now;
  }

  /** Whether the last call failed in a way that does not pass by itself. */
  boolean needsOperator() {
    return needsOperator;
  }

  /** Whether the next step continues a listing or a run of requests without a long wait. */
  boolean isBusy() {
    return (scan != null || !due.isEmpty())
        && failuresInARow == 0
        && limitedUntil() <= clock.millis();
  }

  /**
   * Starts over as soon as the rate limit allows, unless an earlier run met that limit, perhaps
   * with other credentials. With {@code retry}, unrecovered deliveries get all their attempts back.
   */
  void checkNow(boolean retry) {
    if (retry) {
      reopenAll();
    }
    nextStepAt = 0;
    storedLimit = 0;
    due.clear();
  }

  private void reopenAll() {
    long now = clock.millis();
    missed.all().stream()
        .filter(
            delivery -> delivery.state() != MissedDelivery.State.RECOVERED && !isTooOld(delivery))
        .forEach(delivery -> missed.put(delivery.reopened(now)));
    // The provider also lists those that the log has dropped or never saw.
    position = new Position(0, 0);
    scan = null;
  }

  void step() throws StoreException, InterruptedException {
    try {
      long wait = due.isEmpty() ? list() : requestNext();
      nextStepAt = clock.millis() + wait;
      failuresInARow = 0;
      limitedSince = 0;
      needsOperator = false;
    } catch (ProviderApiException e) {
      if (e.kind() == Kind.RATE_LIMITED) {
        limited();
      } else {
        failed(e);
      }
    }
  }

  private void limited() {
    long now = clock.millis();
    limitedSince = limitedSince == 0 ? now : Math.min(limitedSince, now);
    Duration max = settings.isStripe() ? MAX_LIMITED_BY_STRIPE : MAX_LIMITED_BY_GITHUB;
    if (now - limitedSince >= max.toMillis()) {
      report(
          settings.provider()
              + "'s rate limit keeps stopping every call; use credentials that nothing else uses");
    }
    log.info(
        "Recovery of source {} waits for {}'s rate limit until {}",
        received.source(),
        settings.provider(),
        Instant.ofEpochMilli(limitedUntil()));
  }

  private void report(String message) {
    if (!message.equals(error)) {
      log.warn("Recovery of source {} failed; will retry: {}", received.source(), message);
    }
    error = message;
  }

  private void failed(ProviderApiException e) throws StoreException {
    report(String.valueOf(e.getMessage()));
    due.clear();
    long now = clock.millis();
    long wait = settings.interval().toMillis();
    long soon = Math.min(wait, FOLLOW_UP_MILLIS << Math.min(failuresInARow++, 12));
    boolean mayPass = e.kind() == Kind.UNREACHABLE || e.kind() == Kind.SERVER_ERROR;
    needsOperator = !mayPass;
    if (scan != null
        && scan.canFinishEarly()
        && (!mayPass || failuresInARow >= MAX_PAGE_FAILURES)) {
      // An old page must not keep new failures waiting. The position stays, so it is read again.
      scan.finish(now);
      scan = null;
      plan(now);
      wait = due.isEmpty() ? wait : soon;
    } else if (mayPass) {
      wait = soon;
    } else {
      scan = null;
    }
    nextStepAt = now + wait;
  }

  /** Returns the wait before the next step. */
  private long list() throws ProviderApiException, StoreException, InterruptedException {
    if (scan == null) {
      scan = scans.start(missed, position, ScanDepth.due(checkedAt, clock.millis()));
    }
    if (scan != null && scan.readPage(clock.millis())) {
      return settings.pause().toMillis() / 10;
    }
    long now = clock.millis();
    position = scan == null ? position : scan.finish(now);
    scan = null;
    checkedAt = now;
    plan(now);
    if (due.isEmpty()) {
      refusal = missed.pending().isEmpty() ? "" : refusal;
      error = refusal;
      return settings.interval().toMillis();
    }
    log.info(
        "Asking {} to redeliver {} missed hooks of source {}",
        settings.provider(),
        due.size(),
        received.source());
    return 0;
  }

  private void plan(long now) throws StoreException {
    long abandonedBefore = missed.abandoned();
    for (MissedDelivery delivery : missed.unrecovered()) {
      // An abandoned one may have come after all, through a job or by hand.
      if (settleIfReceived(delivery) || !delivery.isPending()) {
        continue;
      }
      if (delivery.changedAt() > now) {
        // The clock was set back, so its wait starts again.
        missed.put(delivery.redated(now));
      }
      if (now < nextDecisionAt(delivery)) {
        continue;
      }
      if (delivery.attempts() >= settings.attempts() || isTooOld(delivery)) {
        missed.put(delivery.abandoned(now));
      } else {
        due.add(delivery);
      }
    }
    if (!refusal.isEmpty()) {
      preferLeastTried();
    }
    resumeAfterLastTried();
    if (missed.abandoned() > abandonedBefore) {
      log.warn(
          "Gave up recovering {} hooks of source {}",
          missed.abandoned() - abandonedBefore,
          received.source());
    }
    missed.trim(now);
  }

  /** A server error ends a run of requests, so repeats must not go before the others. */
  private void preferLeastTried() {
    var sorted = due.stream().sorted(Comparator.comparingInt(MissedDelivery::attempts)).toList();
    due.clear();
    due.addAll(sorted);
  }

  /** A request that always hangs or is forbidden uses no attempt, and must not block later ones. */
  private void resumeAfterLastTried() {
    if (due.stream().anyMatch(delivery -> delivery.eventId().equals(lastTried))) {
      do {
        due.add(due.remove());
      } while (!due.getLast().eventId().equals(lastTried));
    }
  }

  /**
   * The waits grow fourfold, so that attempts outlast an outage of the path from the provider to
   * here.
   */
  private long nextDecisionAt(MissedDelivery delivery) {
    int attempts = delivery.attempts();
    if (attempts == 0) {
      return 0;
    }
    int doublings = attempts >= settings.attempts() ? 0 : Math.min(2 * (attempts - 1), 20);
    return delivery.changedAt()
        + Math.min(MAX_RETRY_MILLIS, settings.interval().toMillis() << doublings);
  }

  private boolean isTooOld(MissedDelivery delivery) {
    return connection.serverTime() - delivery.sentAt() > settings.maxAge().toMillis();
  }

  private boolean settleIfReceived(MissedDelivery delivery) throws StoreException {
    HookId hook = received.find(delivery.eventId());
    if (hook != null || received.hasKey(provider.dedupeKeys(delivery.eventId()))) {
      missed.put(delivery.recovered(clock.millis(), hook));
      return true;
    }
    if (received.wasErased(delivery.eventId(), clock.millis())) {
      missed.remove(delivery.eventId());
      return true;
    }
    return false;
  }

  /** Returns the wait before the next step. */
  private long requestNext() throws ProviderApiException, StoreException, InterruptedException {
    MissedDelivery delivery = due.element();
    // Hours may have passed since the listing.
    if (!settleIfReceived(delivery) && !isTooOld(delivery)) {
      request(delivery);
    }
    due.remove();
    error = refusal;
    return due.isEmpty()
        ? Math.min(FOLLOW_UP_MILLIS, settings.interval().toMillis())
        : settings.pause().toMillis();
  }

  private void request(MissedDelivery delivery) throws ProviderApiException, InterruptedException {
    try {
      provider.redeliver(delivery);
      missed.put(delivery.requested(clock.millis()));
      refusal = "";
    } catch (ProviderApiException e) {
      // A server error counts too, or one delivery could block the rest for good.
      if (e.kind() == Kind.REFUSED || e.kind() == Kind.SERVER_ERROR) {
        missed.put(delivery.requested(clock.millis()).failedWith(String.valueOf(e.getMessage())));
      }
      if (e.kind() == Kind.UNREACHABLE || e.kind() == Kind.MISCONFIGURED) {
        lastTried = delivery.eventId();
      }
      if (e.kind() == Kind.SERVER_ERROR) {
        // The delivery now waits, and a listing that works must not hide why.
        refusal = String.valueOf(e.getMessage());
      }
      if (e.kind() != Kind.REFUSED) {
        throw e;
      }
      if (!refusal.equals(e.getMessage())) {
        log.warn(
            "{} refused a redelivery for source {}: {}",
            settings.provider(),
            received.source(),
            e.getMessage());
      }
      refusal = String.valueOf(e.getMessage());
    }
  }
}
