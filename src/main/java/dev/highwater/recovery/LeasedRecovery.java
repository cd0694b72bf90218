package dev.highwater.recovery;

import dev.highwater.hook.MissedDelivery;
import dev.highwater.store.LossMarkFile.Loss;
import dev.highwater.store.StoreException;
import dev.highwater.store.codec.RecoveryProgressValue;
import dev.highwater.store.codec.RecoveryProgressValue.Job;
import dev.highwater.store.codec.RecoveryProgressValue.JobState;
import dev.highwater.store.codec.RecoveryRequestValue;
import dev.highwater.store.codec.RecoveryValue;
import dev.highwater.store.codec.UnlistedEventValue;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A source's work while this node has its lease: the automatic checks, an operator's job, and the
 * loss that a job can make up for. Confined to one thread.
 */
final class LeasedRecovery {
  private final RecoveryProvider provider;
  private final ReceivedEvents received;
  private final RecoveryBudget budget;
  private final InstantSource clock;
  private final CheckedTypes types;
  private final ListingGap gap = new ListingGap();
  private final SourceRecovery automatic;
  private long lostSince;
  private long lostUntil;
  private boolean isLossOpen;
  private long dismissedAt;
  private @Nullable RecoveryRequestValue request;
  private @Nullable Job job;
  private @Nullable RecoveryJob running;

  /** Takes the node's latest loss, which the source may already know of. */
  LeasedRecovery(
      RecoveryProvider provider,
      ReceivedEvents received,
      RecoveryStatus stored,
      @Nullable Loss loss,
      RecoveryBudget budget,
      InstantSource clock) {
    this.provider = provider;
    this.received = received;
    this.budget = budget;
    this.clock = clock;
    RecoveryProgressValue progress = stored.progress();
    this.types = new CheckedTypes(progress.checkedSince());
    this.lostSince = progress.lostSince();
    this.lostUntil = progress.lostUntil();
    this.isLossOpen = progress.isLossOpen();
    this.job = progress.job();
    RecoveryValue state = stored.state();
    if (loss != null && loss.until() > lostUntil) {
      openLoss(Math.min(loss.since(), unsettledSince(state)), loss.until());
    }
    if (received.settings().isStripe()) {
      // A lost event looks like one that never came, but the consumer may have had it.
      types.begin(clock.millis());
      types.skipUntil(lostUntil);
      state = state.without(one -> isLossOpen && one.isPending() && one.sentAt() < lostUntil);
    } else {
      types.begin(reach());
    }
    gap.set(stored.unlisted());
    this.automatic =
        new SourceRecovery(
            provider, provider.checks(received, types, gap), received, state, budget, clock);
  }

  /** The time of the oldest event that a check can request now. */
  private long reach() {
    return provider.connection().serverTime() - received.settings().maxAge().toMillis();
  }

  private void openLoss(long since, long until) {
    boolean isStillOffered = LossOffer.since(progress(), received.settings(), until) > 0;
    lostSince = isStillOffered ? Math.min(lostSince, since) : since;
    lostUntil = Math.max(lostUntil, until);
    isLossOpen = true;
  }

  /**
   * A check reaches back only to {@code max-age}. After a longer pause, Stripe still lists the
   * events that it skips, so the operator is offered a job for them. GitHub.com no longer has them,
   * so the compared time starts again.
   */
  private void offerWhatChecksNoLongerReach() {
    RecoveryValue state = automatic.snapshot();
    long position = state.position().sentAt();
    // A retry resets the position, although the checks had come further.
    boolean isReset = position == 0 && state.checkedAt() > 0;
    long comparedUpTo = Math.max(isReset ? state.checkedAt() : position, types.earliest());
    long reach = reach();
    if (comparedUpTo < reach && received.settings().isStripe()) {
      openLoss(Math.min(comparedUpTo, unsettledSince(state)), reach);
    } else if (comparedUpTo < reach) {
      types.skipUntil(reach);
    }
  }

  /** What was still pending, or not yet compared, may have arrived later and been lost too. */
  private static long unsettledSince(RecoveryValue state) {
    long position = state.position().sentAt();
    return state.deliveries().stream()
        .filter(MissedDelivery::isPending)
        .mapToLong(MissedDelivery::sentAt)
        .reduce(position == 0 ? Long.MAX_VALUE : position, Math::min);
  }

  SourceRecovery automatic() {
    return automatic;
  }

  RecoveryProgressValue progress() {
    return new RecoveryProgressValue(
        received.settings().webhook(), types.snapshot(), lostSince, lostUntil, isLossOpen, job);
  }

  RecoveryStatus snapshot() {
    return new RecoveryStatus(automatic.snapshot(), progress(), request, gap.event(), dismissedAt);
  }

  /**
   * Applies the latest dismissal, and starts, continues or cancels the job of the latest request.
   */
  void follow(@Nullable RecoveryRequestValue latest, long latestDismissal) {
    request = latest;
    dismissedAt = latestDismissal;
    automatic.missed().dismiss(dismissedAt);
    gap.dismiss(dismissedAt);
    Job before = job;
    job = latest == null ? null : RecoveryStatus.jobFor(latest, job, lostUntil);
    if (before != null && !before.equals(job)) {
      keepGivenUp(before);
    }
    if (latest == null || job == null || job.state() != JobState.RUNNING) {
      running = null;
    } else if (running == null || !running.request().equals(latest)) {
      running = new RecoveryJob(latest, job, provider, received, budget, clock);
    }
  }

  /** The next job replaces this one, but its events stay missing. */
  private void keepGivenUp(Job ended) {
    if (ended.requestedAt() > dismissedAt) {
      ended.givenUp().forEach(automatic.missed()::adopt);
    }
  }

  boolean hasRunningJob() {
    return running != null;
  }

  long nextStepAt() {
    long next = automatic.nextStepAt();
    return running == null ? next : Math.min(next, running.recovery().nextStepAt());
  }

  /** Steps whichever has waited longer, and returns whether it continues without a long wait. */
  boolean step() throws StoreException, InterruptedException {
    RecoveryJob current = running;
    if (current == null || automatic.nextStepAt() < current.recovery().nextStepAt()) {
      stepAutomatic();
      return automatic.isBusy();
    }
    Job stepped = current.step();
    job = stepped;
    if (stepped.state() == JobState.RUNNING) {
      return current.recovery().isBusy();
    }
    running = null;
    keepGivenUp(stepped);
    isLossOpen &= !makesUpForLoss(current.request(), stepped);
    // The job may have brought what the automatic checks still list as missing.
    automatic.checkNow(false);
    return false;
  }

  private void stepAutomatic() throws StoreException, InterruptedException {
    offerWhatChecksNoLongerReach();
    long checkedAt = automatic.checkedAt();
    UnlistedEventValue unlisted = gap.event();
    automatic.step();
    if (unlisted != null && !unlisted.equals(gap.event()) && unlisted.createdAt() < reach()) {
      // Stripe lists it now, but the gap began before the time that the check has compared.
      openLoss(unlisted.createdAt(), reach());
    }
    if (automatic.checkedAt() != checkedAt
        && running == null
        && job != null
        && job.requestedAt() > dismissedAt) {
      job = withoutArrived(job);
    }
  }

  /** What a job left missing may come later. A dry run's count follows, since it is all it has. */
  private Job withoutArrived(Job ended) throws StoreException {
    Set<String> arrived = new HashSet<>();
    for (MissedDelivery delivery : ended.work().deliveries()) {
      if (delivery.isMissing() && hasArrived(delivery)) {
        arrived.add(delivery.eventId());
      }
    }
    return new Job(
        ended.requestedAt(),
        ended.state(),
        ended.compared(),
        ended.missing() - (request != null && request.dryRun() ? arrived.size() : 0),
        ended.work().without(delivery -> arrived.contains(delivery.eventId())));
  }

  private boolean hasArrived(MissedDelivery delivery) throws StoreException {
    String id = delivery.eventId();
    MissedDelivery own = automatic.missed().get(id);
    return (own != null && !own.isMissing() && own.changedAt() >= delivery.changedAt())
        || received.knows(id, provider.dedupeKeys(id), clock.millis());
  }

  /** An event that the job gave up on is a problem of its own, unless too many were to list it. */
  private boolean makesUpForLoss(RecoveryRequestValue asked, Job ended) {
    long offered = LossOffer.since(progress(), received.settings(), asked.requestedAt());
    return ended.state() == JobState.DONE
        && gap.event() == null
        && (asked.dryRun()
            ? ended.missing() == 0
            : ended.work().abandoned() == ended.givenUp().count())
        && asked.since() <= Math.max(lostSince, offered)
        && asked.until() >= lostUntil;
  }
}
