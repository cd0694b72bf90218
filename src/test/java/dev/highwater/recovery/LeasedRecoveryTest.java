package dev.highwater.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.hook.Headers;
import dev.highwater.hook.Hook;
import dev.highwater.hook.HookId;
import dev.highwater.hook.SourceRef;
import dev.highwater.hook.VerificationStatus;
import dev.highwater.source.RecoverySettings;
import dev.highwater.store.LossMarkFile.Loss;
import dev.highwater.store.codec.RecoveryProgressValue;
import dev.highwater.store.codec.RecoveryProgressValue.Job;
import dev.highwater.store.codec.RecoveryProgressValue.JobState;
import dev.highwater.store.codec.RecoveryRequestValue;
import dev.highwater.store.codec.RecoveryValue;
import dev.highwater.store.codec.UnlistedEventValue;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

@Tag("fast")
class LeasedRecoveryTest {
  private static final RecoverySettings.StripeKey KEY =
      new RecoverySettings.StripeKey("rk_test_canary", "we_1");

  private long now = 1_800_000_000_000L;
  private final InstantSource clock = () -> Instant.ofEpochMilli(now);
  private final FakeStripe stripe = new FakeStripe(clock);
  private final FakeGitHub github = new FakeGitHub(clock);
  private final Set<String> stored = new HashSet<>();
  private final List<Hook.Content> arrivals = new ArrayList<>();
  private final Set<String> erased = new HashSet<>();

  /** So small that the log takes 50 pending events. */
  private final RecoveryBudget budget = new RecoveryBudget(1);

  private RecoverySettings settings = settings(KEY);
  private @Nullable RecoveryRequestValue request;
  private long dismissedAt;
  private LeasedRecovery recovery = from(empty(), null);

  @BeforeEach
  void acceptRedeliveries() {
    stripe.receiver = stored::add;
    github.receiver =
        guid -> {
          stored.add(guid);
          return 201;
        };
  }

  private static RecoverySettings settings(RecoverySettings.Credential credential) {
    String path = credential.equals(KEY) ? "/v1/events" : "/app/hook/deliveries";
    return new RecoverySettings(
        URI.create("http://127.0.0.1" + path),
        null,
        credential,
        null,
        ofMinutes(5),
        ofDays(3),
        2,
        Duration.ofSeconds(1),
        ofDays(4));
  }

  private RecoveryStatus empty() {
    return new RecoveryStatus(
        RecoveryValue.initial(settings.webhook()),
        RecoveryProgressValue.initial(settings.webhook()),
        null,
        null,
        0);
  }

  private RecoveryStatus saved() {
    return new RecoveryStatus(
        RecoveryValue.decode(recovery.automatic().snapshot().encode()),
        RecoveryProgressValue.decode(recovery.progress().encode()),
        request == null ? null : RecoveryRequestValue.decode(request.encode()),
        UnlistedEventValue.decode(UnlistedEventValue.encode(recovery.snapshot().unlisted())),
        dismissedAt);
  }

  private LeasedRecovery from(RecoveryStatus status, @Nullable Loss loss) {
    RecoveryProvider provider =
        settings.isStripe()
            ? new StripeClient(
                settings.deliveries(), KEY, new ProviderConnection("Stripe", () -> stripe, clock))
            : new GitHubClient(settings, new ProviderConnection("GitHub", () -> github, clock));
    var received =
        new ReceivedEvents(
            new FakeEventTraces(erased),
            new FakeHookLookup(id -> stored.contains(id) ? hook("", Headers.of()) : null, arrivals),
            SourceRef.of("shop"),
            settings);
    var started = new LeasedRecovery(provider, received, status, loss, budget, clock);
    started.follow(status.request(), status.dismissedAt());
    return started;
  }

  private void run(Duration time) throws Exception {
    long end = now + time.toMillis();
    while (recovery.nextStepAt() <= end) {
      now = Math.max(now, recovery.nextStepAt());
      recovery.step();
    }
    now = end;
  }

  private void recover(Duration ago, boolean dryRun) {
    request =
        new RecoveryRequestValue(
            settings.webhook(), now, now - ago.toMillis(), now, dryRun, false, false);
    recovery.follow(request, dismissedAt);
  }

  private void dismiss() {
    dismissedAt = now;
    recovery.follow(request, dismissedAt);
  }

  private List<String> findings() {
    return saved().findings(settings, now);
  }

  private Hook.Content hook(String body, Headers headers) {
    return new Hook.Content(
        HookId.of(now, 0, 1),
        SourceRef.of("shop"),
        "POST",
        "/",
        headers,
        body.getBytes(UTF_8),
        now,
        VerificationStatus.VERIFIED,
        "",
        null);
  }

  /** Stores a hook of an event, which Stripe does not list unless it was added. */
  private void receive(String id, String type, Object created, String... headers) {
    var event = Map.of("id", id, "type", type, "created", created);
    stored.add(id);
    arrivals.add(hook(JsonMapper.shared().writeValueAsString(event), Headers.of(headers)));
  }

  private void send(String id, String type) {
    stripe.add(id, type, ZERO);
    receive(id, type, now / 1000);
  }

  private Job job() {
    return requireNonNull(saved().job());
  }

  private long offered() {
    return LossOffer.since(recovery.progress(), settings, now);
  }

  @Test
  void requestsOnlyWhatIsMissingSinceItWasSwitchedOn() throws Exception {
    stripe.add("evt_before", ofMinutes(1));
    List.of("evt_missing", "evt_stored", "evt_erased", "evt_slow")
        .forEach(id -> stripe.add(id, ZERO));
    stored.add("evt_stored");
    erased.add("evt_erased");
    run(ofMinutes(4));
    stored.add("evt_slow");
    run(ofDays(1));
    assertThat(stripe.resent).containsExactly("evt_missing");
    assertThat(saved().state().recovered()).isOne();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 20, 21})
  void aTypeIsCheckedFromWhenTheEndpointHasIt(int types) throws Exception {
    stripe.endpoint.put(
        "enabled_events", IntStream.range(0, types).mapToObj(i -> "t." + i).toList());
    stripe.add("evt_own", "t.0", ZERO);
    stripe.add("evt_elsewhere", ZERO);
    run(ofHours(1));
    stripe.endpoint.put("enabled_events", List.of("*"));
    recovery = from(saved(), null);
    run(ofMinutes(6));
    stripe.add("evt_new", ZERO);
    run(ofDays(1));
    assertThat(stripe.resent).containsExactly("evt_own", "evt_new");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "identity.verification_session.redacted",
        "issuing_authorization.request",
        "reporting.report_type.updated"
      })
  void aTypeThatNeedsSelectionIsMissingOnlyIfTheEndpointNamesIt(String type) throws Exception {
    stripe.add("evt_1", type, ZERO);
    run(ofHours(1));
    assertThat(stripe.resent).isEmpty();

    stripe.endpoint.put("enabled_events", List.of("*", type));
    stripe.add("evt_2", type, ZERO);
    run(ofMinutes(11));
    assertThat(stripe.resent).contains("evt_2");
  }

  @Test
  void findsAnEventThatIsListedLate() throws Exception {
    run(ofHours(5));
    stripe.add("evt_late", ofHours(3));
    run(ofMinutes(70));
    assertThat(stripe.resent).containsExactly("evt_late");
  }

  @Test
  void anEventThatNeverArrivesIsRequestedOnlyAsOftenAsAllowed() throws Exception {
    stripe.receiver = _ -> {};
    IntStream.range(0, 130).forEach(i -> stripe.add("evt_" + i, ZERO));
    run(ofDays(1));
    assertThat(stripe.resent).hasSize(260);
    assertThat(Set.copyOf(stripe.resent)).hasSize(130);
  }

  @ParameterizedTest
  @CsvSource({
    "status, disabled, is disabled",
    "application, ca_1, Connect",
    "livemode, true, other mode"
  })
  void anUnusableEndpointIsReportedAndLosesNothing(String field, String value, String message)
      throws Exception {
    Object before = stripe.endpoint.put(field, value.equals("true") ? true : value);
    stripe.add("evt_1", ZERO);
    run(ofHours(8));
    assertThat(saved().state().error()).contains(message);
    assertThat(stripe.resent).isEmpty();

    stripe.endpoint.compute(field, (_, _) -> before);
    run(ofMinutes(10));
    assertThat(stripe.resent).containsExactly("evt_1");
    assertThat(saved().state().error()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 401, 403, 429, 500})
  void aBadReplyKeepsThePositionAndShowsNoKey(int status) throws Exception {
    run(ofMinutes(11));
    stripe.add("evt_1", ZERO);
    var position = saved().state().position();
    IntStream.range(0, 500)
        .forEach(
            _ -> stripe.scripted.add(FakeStripe.error(status, "rk_test_canary, rk_test_**nary")));
    run(ofHours(3));
    assertThat(saved().state().error()).isNotEmpty().doesNotContain("nary");
    assertThat(saved().state().position()).isEqualTo(position);

    stripe.scripted.clear();
    run(ofMinutes(10));
    assertThat(stripe.resent).containsExactly("evt_1");
  }

  @Test
  void aJobRecoversMoreThanItCanHoldAcrossRestartsAndLargePages() throws Exception {
    stripe.maxPage = 30;
    stripe.add("evt_outside", ofHours(9));
    IntStream.range(0, 230).forEach(i -> stripe.add("evt_" + i, ofMinutes(1 + i / 70)));
    stored.add("evt_0");
    erased.add("evt_1");
    recover(ofHours(8), false);
    for (int i = 0; i < 20; i++) {
      run(Duration.ofSeconds(40));
      recovery = from(saved(), null);
    }
    assertThat(stripe.resent).hasSize(228).doesNotHaveDuplicates();
    assertThat(job().state()).isEqualTo(JobState.DONE);
    assertThat(List.of(job().compared(), job().missing(), job().work().recovered()))
        .containsExactly(230L, 228L, 228L);
  }

  @Test
  void aDryRunOnlyCounts() throws Exception {
    IntStream.range(0, 120).forEach(i -> stripe.add("evt_" + i, ofHours(1)));
    recover(ofHours(2), true);
    run(ofHours(1));
    assertThat(stripe.resent).isEmpty();
    assertThat(job().state()).isEqualTo(JobState.DONE);
    assertThat(job().missing()).isEqualTo(120);
  }

  @ParameterizedTest
  @CsvSource({"400, DONE", "403, FAILED"})
  void aJobWhoseRequestsAreRefusedEndsWithTheIds(int status, JobState end) throws Exception {
    stripe.resendStatus = status;
    stripe.add("evt_1", ofHours(1));
    recover(ofHours(2), false);
    run(ofMinutes(5));
    assertThat(job().state()).isEqualTo(end);
    assertThat(job().work().missingIds()).containsExactly("evt_1");
    assertThat(saved().missing()).isOne();
  }

  @Test
  void showsThePermissionThatStripeNamesLateInItsMessage() throws Exception {
    String message =
        "The provided key 'rk_test_%snary' does not have the required permissions for this endpoint on account 'acct_1Nq8ZbExample123'. Enabling Webhook Endpoints, Event Destinations Read ('webhook_read') would allow it."
            .formatted("*".repeat(100));
    run(ofMinutes(11));
    stripe.scripted.add(FakeStripe.error(403, message));
    run(ofMinutes(5));
    assertThat(saved().state().error()).contains("'webhook_read'").doesNotContain("nary");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void whatAPauseLongerThanMaxAgeSkippedIsOfferedUntilAJobHasIt(boolean wasDown) throws Exception {
    run(ofHours(1));
    long pausedAt = now;
    stripe.add("evt_old", ZERO);
    if (wasDown) {
      now += ofDays(5).toMillis();
      recovery = from(saved(), null);
    } else {
      stripe.endpoint.put("status", "disabled");
      run(ofDays(5));
      stripe.endpoint.put("status", "enabled");
    }
    stripe.add("evt_recent", ofDays(1));
    run(ofDays(2));
    assertThat(stripe.resent).containsExactly("evt_recent");
    assertThat(offered()).isBetween(pausedAt - ofHours(1).toMillis(), pausedAt);

    request = new RecoveryRequestValue(settings.webhook(), now, offered(), now, false, true, false);
    recovery.follow(request, dismissedAt);
    run(ofDays(5));
    assertThat(stripe.resent).containsExactly("evt_recent", "evt_old");
    assertThat(offered()).isZero();
  }

  @Test
  void aRetryAfterDaysOfChecksOffersNothing() throws Exception {
    run(ofDays(5));
    recovery.automatic().checkNow(true);
    run(ofHours(1));
    assertThat(offered()).isZero();
  }

  @Test
  void whatARestoreLostWaitsForAJob() throws Exception {
    run(ofHours(1));
    stripe.resendStatus = 403;
    stripe.add("evt_pending", ZERO);
    run(ofHours(1));
    recover(ofHours(2), false);
    RecoveryStatus backup = saved();
    long backupAt = now;
    stripe.add("evt_lost", ZERO);
    stripe.resendStatus = 200;
    now += ofHours(1).toMillis();

    var loss = new Loss(backupAt, now);
    recovery = from(backup, loss);
    run(ofDays(1));
    assertThat(stripe.resent).isEmpty();
    assertThat(job().state()).isEqualTo(JobState.CANCELLED);

    recover(ofHours(1), false);
    run(ofMinutes(5));
    assertThat(offered()).as("after a job that is too short").isPositive();

    recover(Duration.ofMillis(now - offered()), false);
    run(ofMinutes(5));
    recovery = from(saved(), loss);
    assertThat(stripe.resent).containsExactly("evt_pending", "evt_lost");
    assertThat(offered()).isZero();
  }

  @Test
  void whatADryRunFindsIsMissingUntilItArrivesOrIsDismissed() throws Exception {
    IntStream.range(0, 120).forEach(i -> stripe.add("evt_" + i, ofMinutes(200 - i)));
    recover(ofHours(4), true);
    assertThat(findings()).containsExactly("a period is being compared");
    run(ofHours(1));
    assertThat(findings()).containsExactly("120 missing");
    assertThat(saved().givenUp()).isEmpty();

    stored.add("evt_0");
    recovery = from(saved(), null);
    run(ofMinutes(5));
    assertThat(findings()).containsExactly("119 missing");

    dismiss();
    assertThat(findings()).isEmpty();
  }

  @Test
  void anEventThatWasGivenUpStaysMissingUntilItArrivesOrIsDismissed() throws Exception {
    stripe.receiver = _ -> {};
    List.of("evt_late", "evt_never").forEach(id -> stripe.add(id, ZERO));
    run(ofDays(9));
    recovery = from(saved(), null);
    assertThat(saved().givenUp()).containsExactlyInAnyOrder("evt_late", "evt_never");

    stored.add("evt_late");
    run(ofMinutes(5));
    assertThat(findings()).containsExactly("1 missing");

    dismiss();
    assertThat(findings()).isEmpty();
    stripe.add("evt_next", ZERO);
    run(ofHours(1));
    assertThat(saved().givenUp()).containsExactly("evt_next");
    assertThat(saved().state().missingIds()).as("still stored").containsExactly("evt_next");
  }

  @Test
  void aDismissedEventIsNotRequestedAgain() throws Exception {
    stripe.receiver = _ -> {};
    stripe.add("evt_1", ZERO);
    run(ofHours(1));
    dismiss();
    stripe.resent.clear();
    run(ofDays(9));
    assertThat(stripe.resent).isEmpty();
    assertThat(findings()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 400, 403})
  void whatAJobGaveUpOnOutlastsTheNextJobAndIsRetried(int status) throws Exception {
    stripe.receiver = _ -> {};
    stripe.resendStatus = status;
    stripe.add("evt_1", ofHours(1));
    recover(ofHours(2), false);
    run(ofMinutes(20));
    assertThat(saved().givenUp()).containsExactly("evt_1");

    recover(ofMinutes(1), true);
    run(ofMinutes(20));
    recovery = from(saved(), null);
    assertThat(saved().givenUp()).containsExactly("evt_1");

    acceptRedeliveries();
    stripe.resendStatus = 200;
    recovery.automatic().checkNow(true);
    run(ofMinutes(1));
    assertThat(stored).contains("evt_1");
    assertThat(findings()).isEmpty();
  }

  @Test
  void whatAJobCouldNotGetBackAfterARestoreReplacesTheOffer() throws Exception {
    run(ofHours(1));
    stripe.receiver = _ -> {};
    stripe.add("evt_lost", ofMinutes(1));
    var loss = new Loss(now - ofMinutes(2).toMillis(), now);
    recovery = from(saved(), loss);
    recover(ofHours(1), false);
    run(ofMinutes(20));
    recover(ofMinutes(1), true);
    run(ofMinutes(1));
    recovery = from(saved(), loss);
    assertThat(findings()).containsExactly("1 missing");
    assertThat(saved().comparedSince()).isEqualTo(loss.until());
  }

  @Test
  void aRateLimitShowsOnceItDelaysACheckAndFailsAfterAMinute() throws Exception {
    run(ofMinutes(11));
    IntStream.range(0, 99).forEach(_ -> stripe.scripted.add(FakeStripe.error(429, "Too many")));
    now = recovery.nextStepAt();
    run(Duration.ofSeconds(1));
    assertThat(findings()).containsExactly("its rate limit delays the checks");
    run(ofMinutes(2));
    assertThat(saved().state().error()).contains("rate limit");

    stripe.scripted.clear();
    run(ofMinutes(3));
    assertThat(findings()).isEmpty();
  }

  @Test
  void aCheckThatNobodyRunsIsOverdue() throws Exception {
    run(ofMinutes(11));
    assertThat(findings()).isEmpty();
    now += ofMinutes(7).toMillis();
    assertThat(findings()).containsExactly("a check is overdue");
  }

  @ParameterizedTest
  @CsvSource({"1, false", "96, true"})
  void aTypeThatTheKeyHidesIsReportedAndComparedOnceItIsListed(int hours, boolean isOffered)
      throws Exception {
    stripe.hiddenTypes.add("charge.failed");
    send("evt_hidden", "charge.failed");
    send("evt_shown", "invoice.paid");
    run(ofMinutes(6));
    assertThat(findings()).containsExactly("its list lacks charge.failed");

    run(ofHours(hours));
    stripe.add("evt_missed", "charge.failed", ZERO);
    run(ofHours(2));
    recovery = from(saved(), null);
    assertThat(findings()).containsExactly("its list lacks charge.failed");

    stripe.hiddenTypes.clear();
    run(ofMinutes(6));
    assertThat(stripe.resent).containsExactly("evt_missed");
    assertThat(saved().unlisted()).isNull();
    assertThat(offered() > 0).isEqualTo(isOffered);
  }

  @Test
  void aSecondHiddenTypeIsReportedOnceTheFirstIsListed() throws Exception {
    List<String> types = List.of("charge.failed", "payout.paid");
    stripe.hiddenTypes.addAll(types);
    send("evt_1", "charge.failed");
    send("evt_2", "payout.paid");
    run(ofHours(2));
    stripe.hiddenTypes.remove(requireNonNull(saved().unlisted()).eventType());
    run(ofMinutes(6));
    assertThat(stripe.hiddenTypes).containsExactly(requireNonNull(saved().unlisted()).eventType());
  }

  @Test
  void testHooksLateRetriesAndOtherEndpointsTypesShowNoGap() throws Exception {
    stripe.endpoint.put("enabled_events", List.of("invoice.paid"));
    stripe.add("evt_retried", ofDays(2));
    receive("evt_retried", "invoice.paid", (now - ofDays(2).toMillis()) / 1000);
    send("evt_other", "charge.failed");
    receive("evt_ping", "v2.core.event_destination.ping", clock.instant().toString());
    run(ofMinutes(10));
    receive("evt_test", "invoice.paid", now / 1000, Headers.TEST_HOOK, "true");
    run(ofMinutes(20));
    assertThat(findings()).isEmpty();
  }

  @Test
  void thinEventsAreAGapUntilTheyStopAndAreDismissed() throws Exception {
    String type = "v1.billing.meter.no_meter_found";
    receive("evt_1", type, clock.instant().toString());
    run(ofHours(1));
    assertThat(findings()).containsExactly("its list lacks " + type);
    dismiss();
    run(ofHours(7));
    assertThat(findings()).isEmpty();

    receive("evt_2", type, clock.instant().toString());
    run(ofMinutes(11));
    assertThat(findings()).containsExactly("its list lacks " + type);
  }

  @Test
  void gitHubIsComparedOnlySinceWhatItListedAfterALongPause() throws Exception {
    settings = settings(new RecoverySettings.Token("canary"));
    recovery = from(empty(), null);
    Instant first = clock.instant().minus(ofDays(3));
    run(ofDays(1));
    assertThat(saved().comparedSince()).isEqualTo(first.toEpochMilli());

    now += ofDays(5).toMillis();
    Instant resumed = clock.instant().minus(ofDays(3));
    run(ofDays(1));
    assertThat(saved().comparedSince()).isEqualTo(resumed.toEpochMilli());
  }

  @Test
  void gitHubsEarlierSuccessDoesNotSettleALostHook() throws Exception {
    settings = settings(new RecoverySettings.Token("canary"));
    recovery = from(empty(), null);
    github.add("lost", ofMinutes(1), false, 201);
    github.receiver = _ -> 502;
    recover(ofHours(1), false);
    run(ofHours(1));
    recover(ofMinutes(1), true);
    run(ofHours(1));
    assertThat(saved().givenUp()).containsExactly("lost");
  }

  @Test
  void aJobAsksGitHubOnceForEachEventThatIsLackingWhateverItsStatus() throws Exception {
    settings = settings(new RecoverySettings.Token("canary"));
    recovery = from(empty(), null);
    github.add("outside", ofHours(5), false, 201);
    github.add("resent", ofHours(2), false, 502);
    List.of("lost", "stored", "erased").forEach(id -> github.add(id, ofHours(1), false, 201));
    github.add("resent", ofMinutes(1), true, 201);
    stored.add("stored");
    erased.add("erased");
    recover(ofHours(3), false);
    run(ofMinutes(5));
    assertThat(github.redelivered).containsExactly("lost", "resent");
    assertThat(job().compared()).isEqualTo(4);
    assertThat(job().state()).isEqualTo(JobState.DONE);
  }
}
