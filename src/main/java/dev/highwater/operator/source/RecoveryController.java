package dev.highwater.operator.source;

import dev.highwater.hook.ClusterClock;
import dev.highwater.hook.MissedDelivery;
import dev.highwater.hook.SourceRef;
import dev.highwater.operator.http.ApiException;
import dev.highwater.operator.http.ApiTimestamps;
import dev.highwater.operator.http.ConditionalRequests;
import dev.highwater.operator.http.OpenApiName;
import dev.highwater.operator.http.TenantAndSourceNameParser;
import dev.highwater.operator.security.AuthenticatedCaller;
import dev.highwater.operator.security.ForTenants;
import dev.highwater.operator.security.RequiresRole;
import dev.highwater.operator.security.Role;
import dev.highwater.operator.security.TenantRule;
import dev.highwater.recovery.LossOffer;
import dev.highwater.recovery.RecoveryService;
import dev.highwater.recovery.RecoveryStatus;
import dev.highwater.source.RecoverySettings;
import dev.highwater.source.Source;
import dev.highwater.source.SourceDirectory;
import dev.highwater.store.StoreException;
import dev.highwater.store.codec.RecoveryProgressValue.Job;
import dev.highwater.store.codec.RecoveryProgressValue.JobState;
import dev.highwater.store.codec.RecoveryRequestValue;
import dev.highwater.store.codec.RecoveryValue;
import dev.highwater.store.codec.UnlistedEventValue;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * Shows and triggers the recovery of hooks that GitHub or Stripe failed to deliver, or that were
 * lost.
 */
@OpenApiName("Recovery")
@RestController
@RequestMapping("/api/v1")
final class RecoveryController {
  private static final int MAX_LIMIT = 10_000;
  private static final int MAX_SOURCES = 200;
  private static final String OF_SOURCE = "/tenants/{tenant}/sources/{source}/recovery";

  /** So that an age as long as the dedupe window is not refused for the time the call took. */
  private static final long WINDOW_TOLERANCE_MILLIS = 10_000;

  private final RecoveryService recovery;
  private final SourceDirectory sources;
  private final InstantSource clock;

  RecoveryController(RecoveryService recovery, SourceDirectory sources, ClusterClock clock) {
    this.recovery = recovery;
    this.sources = sources;
    this.clock = clock.source();
  }

  /**
   * The recovery of one source.
   *
   * @param enabled whether the source has recovery settings
   * @param node with wal: dual, the member that calls the provider
   * @param checkedAt when the provider's list was last read to the end
   * @param rateLimitedUntil present while the provider's rate limit delays the next call
   * @param error why calls fail; absent if they work
   * @param recovered how many hooks have been recovered
   * @param abandoned how often a delivery has been given up
   * @param provider GitHub or Stripe
   * @param comparedSince the time from which the automatic checks cover the provider's list
   * @param comparedUpTo the time up to which the automatic checks have read the provider's list
   * @param missing how many events the checks or the latest job found missing, without dismissed
   *     ones
   * @param nothingMissing whether it has been compared and has no findings
   * @param findings what is missing or uncompared, in a few words each
   * @param unlistedEventId an event that Stripe sent but does not list
   * @param lostSince after a restore or an accepted loss, the time from which to recover
   * @param job the latest recovery of a period
   * @param deliveries unrecovered ones first, then newest first
   */
  @OpenApiName("Recovery.Status")
  record StatusView(
      boolean enabled,
      @Nullable String node,
      @Nullable Instant checkedAt,
      @Nullable Instant rateLimitedUntil,
      @Nullable String error,
      long pending,
      long recovered,
      long abandoned,
      @Nullable String provider,
      @Nullable Instant comparedSince,
      @Nullable Instant comparedUpTo,
      long missing,
      boolean nothingMissing,
      List<String> findings,
      @Nullable String unlistedEventId,
      @Nullable Instant lostSince,
      @Nullable RecoveryJobView job,
      List<DeliveryView> deliveries) {}

  /** A source and its recovery, without the deliveries. */
  @OpenApiName("Recovery.Source")
  record SourceView(String tenant, String source, StatusView status) {}

  /** The first 200 sources that have recovery. */
  @OpenApiName("Recovery.Sources")
  record SourcesView(List<SourceView> items) {}

  /**
   * A period to recover.
   *
   * @param since required
   * @param until inclusive; by default now
   * @param dryRun only count what is missing
   * @param force allow a time beyond the dedupe window
   */
  @OpenApiName("Recovery.JobRequest")
  record JobRequest(
      @Nullable Instant since,
      @Nullable Instant until,
      @Nullable Boolean dryRun,
      @Nullable Boolean force) {}

  /**
   * A delivery that did not arrive.
   *
   * @param deliveryId GitHub's id, as text because it has 64 bits; for Stripe, the event id
   * @param state pending, recovered, abandoned or dismissed
   * @param failure why it last failed
   * @param attempts how often a redelivery was requested
   * @param hookId the hook that it became
   */
  @OpenApiName("Recovery.Delivery")
  record DeliveryView(
      String eventId,
      String eventType,
      String deliveryId,
      Instant sentAt,
      String state,
      String failure,
      int attempts,
      @Nullable String hookId) {
    static DeliveryView of(MissedDelivery missed, RecoverySettings settings, long dismissedAt) {
      return new DeliveryView(
          missed.eventId(),
          missed.eventType(),
          settings.isStripe() ? missed.eventId() : Long.toString(missed.deliveryId()),
          Instant.ofEpochMilli(missed.sentAt()),
          missed.isDismissedBy(dismissedAt)
              ? "dismissed"
              : missed.state().name().toLowerCase(Locale.ROOT),
          missed.failure(),
          missed.attempts(),
          missed.hookId() == null ? null : missed.hookId().toString());
    }
  }

  /** Shows which missed hooks were recovered, which are pending and which were given up. */
  @OpenApiName("getRecovery")
  @GetMapping(OF_SOURCE)
  @RequiresRole(Role.VIEWER)
  @ForTenants(TenantRule.NAMED)
  StatusView status(
      @PathVariable String tenant,
      @PathVariable String source,
      @RequestParam(defaultValue = "100") int limit)
      throws StoreException {
    if (limit < 1 || limit > MAX_LIMIT) {
      throw ApiException.invalid("limit must be 1 to " + MAX_LIMIT + ".");
    }
    SourceRef ref = TenantAndSourceNameParser.parse(tenant, source);
    RecoverySettings settings = settingsOf(ref);
    if (settings == null) {
      return new StatusView(
          false, null, null, null, null, 0, 0, 0, null, null, null, 0, false, List.of(), null, null,
          null, List.of());
    }
    return statusOf(ref, settings, limit);
  }

  /** Shows for each source with recovery how far it has been compared with its provider. */
  @OpenApiName("listRecovery")
  @GetMapping("/recovery")
  @RequiresRole(Role.VIEWER)
  @ForTenants(TenantRule.FILTERED)
  SourcesView list() throws StoreException {
    List<SourceView> items = new ArrayList<>();
    for (Source source :
        sources.all().stream().sorted(Comparator.comparing(one -> one.ref().toString())).toList()) {
      SourceRef ref = source.ref();
      if (source.recovery() != null
          && AuthenticatedCaller.currentTenants().includes(ref.tenant())
          && items.size() < MAX_SOURCES) {
        items.add(new SourceView(ref.tenant(), ref.name(), statusOf(ref, source.recovery(), 0)));
      }
    }
    return new SourcesView(items);
  }

  private StatusView statusOf(SourceRef ref, RecoverySettings settings, int limit)
      throws StoreException {
    RecoveryStatus status = recovery.status(ref, settings);
    RecoveryRequestValue request = status.request();
    Job job = status.job();
    long lostSince = LossOffer.since(status.progress(), settings, clock.millis());
    List<String> findings = status.findings(settings, clock.millis());
    UnlistedEventValue unlisted = status.unlisted();
    RecoveryValue state = status.state();
    return new StatusView(
        true,
        recovery.runner(ref),
        ApiTimestamps.of(state.checkedAt()),
        state.limitedUntil() > clock.millis() ? ApiTimestamps.of(state.limitedUntil()) : null,
        state.error().isEmpty() ? null : state.error(),
        state.pending(),
        state.recovered(),
        state.abandoned(),
        settings.provider(),
        ApiTimestamps.of(status.comparedSince()),
        ApiTimestamps.of(state.position().sentAt()),
        status.missing(),
        state.position().sentAt() > 0 && findings.isEmpty(),
        findings,
        unlisted == null ? null : unlisted.eventId(),
        ApiTimestamps.of(lostSince),
        request == null || job == null
            ? null
            : RecoveryJobView.of(request, job, unlisted, settings),
        state.deliveries().reversed().stream()
            .sorted(
                Comparator.comparing(missed -> missed.state() == MissedDelivery.State.RECOVERED))
            .limit(limit)
            .map(missed -> DeliveryView.of(missed, settings, status.dismissedAt()))
            .toList());
  }

  /**
   * Starts a check without waiting for the interval. With retry, pending and abandoned deliveries
   * are requested again at once.
   */
  @OpenApiName("checkRecovery")
  @PostMapping(OF_SOURCE + "/check")
  @RequiresRole(Role.OPERATOR)
  @ForTenants(TenantRule.NAMED)
  @ResponseStatus(HttpStatus.NO_CONTENT)
  void check(
      @PathVariable String tenant,
      @PathVariable String source,
      @RequestParam(defaultValue = "false") boolean retry)
      throws StoreException {
    SourceRef ref = TenantAndSourceNameParser.parse(tenant, source);
    requireSettings(ref);
    recovery.checkNow(ref, retry);
  }

  /**
   * Compares everything that the provider lists in a period, even what once got a 2xx, and requests
   * what the source lacks. The source's recovery shows the progress.
   */
  @OpenApiName("startRecoveryJob")
  @PostMapping(OF_SOURCE + "/job")
  @RequiresRole(Role.OPERATOR)
  @ForTenants(TenantRule.NAMED)
  @ResponseStatus(HttpStatus.ACCEPTED)
  RecoveryJobView start(
      @PathVariable String tenant, @PathVariable String source, @RequestBody JobRequest body)
      throws StoreException {
    SourceRef ref = TenantAndSourceNameParser.parse(tenant, source);
    RecoverySettings settings = requireSettings(ref);
    RecoveryRequestValue request = requestOf(body, settings);
    requireNoJob(ref, settings);
    recovery.submit(ref, request);
    return RecoveryJobView.of(request, Job.waitingFor(request), null, settings);
  }

  private RecoveryRequestValue requestOf(JobRequest body, RecoverySettings settings) {
    Instant now = clock.instant();
    Instant since = body.since();
    Instant until = body.until() == null || body.until().isAfter(now) ? now : body.until();
    if (since == null || since.isBefore(Instant.EPOCH) || since.isAfter(until)) {
      throw ApiException.invalid("since must be a time in the past, and not after until.");
    }
    boolean force = Boolean.TRUE.equals(body.force());
    Instant earliest = now.minus(settings.dedupeWindow());
    if (!force && since.isBefore(earliest.minusMillis(WINDOW_TOLERANCE_MILLIS))) {
      throw ApiException.invalid(
          "since is beyond the dedupe window, which begins at "
              + earliest.truncatedTo(ChronoUnit.SECONDS)
              + ". Older hooks may have been delivered and removed, and would be delivered again."
              + " Choose a later time, or use force (--force).");
    }
    return new RecoveryRequestValue(
        settings.webhook(),
        now.toEpochMilli(),
        since.toEpochMilli(),
        until.toEpochMilli(),
        Boolean.TRUE.equals(body.dryRun()),
        force,
        false);
  }

  /** Stops the recovery of a period, if one is running. */
  @OpenApiName("cancelRecoveryJob")
  @DeleteMapping(OF_SOURCE + "/job")
  @RequiresRole(Role.OPERATOR)
  @ForTenants(TenantRule.NAMED)
  @ResponseStatus(HttpStatus.NO_CONTENT)
  void cancel(@PathVariable String tenant, @PathVariable String source) throws StoreException {
    SourceRef ref = TenantAndSourceNameParser.parse(tenant, source);
    RecoveryStatus status = recovery.status(ref, requireSettings(ref));
    if (status.request() != null && isRunning(status)) {
      recovery.submit(ref, status.request().asCancelled());
    }
  }

  /**
   * Stops counting the events that were given up on, or that the latest job left missing. Also ends
   * the problem of an incomplete list, until another event is absent from it.
   */
  @OpenApiName("dismissRecovery")
  @PostMapping(OF_SOURCE + "/dismiss")
  @RequiresRole(Role.OPERATOR)
  @ForTenants(TenantRule.NAMED)
  @ResponseStatus(HttpStatus.NO_CONTENT)
  void dismiss(@PathVariable String tenant, @PathVariable String source) throws StoreException {
    SourceRef ref = TenantAndSourceNameParser.parse(tenant, source);
    requireNoJob(ref, requireSettings(ref));
    recovery.dismiss(ref);
  }

  private void requireNoJob(SourceRef ref, RecoverySettings settings) throws StoreException {
    if (isRunning(recovery.status(ref, settings))) {
      throw ApiException.conflict(
          "A recovery of " + ref + " is running. Wait for it, or cancel it.");
    }
  }

  private static boolean isRunning(RecoveryStatus status) {
    Job job = status.job();
    return job != null && job.state() == JobState.RUNNING;
  }

  private RecoverySettings requireSettings(SourceRef ref) {
    RecoverySettings settings = settingsOf(ref);
    if (settings == null) {
      throw ApiException.conflict("The source " + ref.name() + " has no recovery settings.");
    }
    return settings;
  }

  private @Nullable RecoverySettings settingsOf(SourceRef ref) {
    Source source = sources.find(ref);
    if (source == null && !sources.isBroken(ref)) {
      throw ConditionalRequests.noSource(ref.tenant(), ref.name());
    }
    return source == null ? null : source.recovery();
  }
}
