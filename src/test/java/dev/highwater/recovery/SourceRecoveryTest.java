package dev.highwater.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.highwater.hook.Headers;
import dev.highwater.hook.SourceRef;
import dev.highwater.sink.TestAttempts;
import dev.highwater.sink.TlsBundles;
import dev.highwater.sink.egress.EgressPolicy;
import dev.highwater.sink.http.HttpSinkFactory;
import dev.highwater.source.RecoverySettings;
import dev.highwater.store.codec.RecoveryValue;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;

class SourceRecoveryTest {
  private static final SourceRef SOURCE = SourceRef.of("github");
  private static final RecoverySettings SETTINGS =
      new RecoverySettings(
          URI.create("http://127.0.0.1/orgs/acme/hooks/7/deliveries"),
          7L,
          new RecoverySettings.Token("canary"),
          null,
          Duration.ofMinutes(5),
          Duration.ofDays(3),
          3,
          Duration.ofSeconds(1),
          Duration.ofDays(3));

  private long now = 1_800_000_000_000L;
  private long skew;
  private final InstantSource clock = () -> Instant.ofEpochMilli(now + skew);
  private final FakeGitHub github = new FakeGitHub(() -> Instant.ofEpochMilli(now));

  /** The webhook that each stored event came from. */
  private final Map<String, String> stored = new HashMap<>();

  private final Set<String> erased = new HashSet<>();
  private final RecoveryBudget budget = new RecoveryBudget(256L << 20);
  private SourceRecovery recovery = from(RecoveryValue.initial(SETTINGS.webhook()));

  @BeforeEach
  void acceptRedeliveries() {
    github.receiver =
        guid -> {
          stored.put(guid, "7");
          return 201;
        };
  }

  private SourceRecovery from(RecoveryValue state) {
    var hooks =
        new FakeHookLookup(
            guid ->
                stored.containsKey(guid)
                    ? TestAttempts.of(
                            1, new byte[0], Headers.of("x-github-hook-id", stored.get(guid)))
                        .hook()
                        .content()
                    : null,
            List.of());
    var client = new GitHubClient(SETTINGS, new ProviderConnection("GitHub", () -> github, clock));
    var received = new ReceivedEvents(new FakeEventTraces(erased), hooks, SOURCE, SETTINGS);
    return new SourceRecovery(
        client,
        client.checks(received, new CheckedTypes(Map.of()), new ListingGap()),
        received,
        state,
        budget,
        clock);
  }

  private void restart() {
    recovery = from(RecoveryValue.decode(recovery.snapshot().encode()));
  }

  private void step() throws Exception {
    now = Math.max(now, recovery.nextStepAt() - skew);
    recovery.step();
  }

  private void runMinutes(int minutes) throws Exception {
    for (long end = now + minutes * 60_000L; recovery.nextStepAt() - skew <= end; ) {
      step();
    }
  }

  @Test
  void requestsOnlyWhatIsMissing() throws Exception {
    github.add("too-old", Duration.ofDays(4), false, 0);
    github.add("delivered", Duration.ZERO, false, 201);
    github.failed("missing", "timed-out", "erased", "by-hand", "other-webhook");
    github.add("redirected", Duration.ZERO, false, 301);
    github.add("by-hand", Duration.ZERO, true, 200);
    github.add("delivered", Duration.ZERO, true, 502);
    stored.putAll(Map.of("timed-out", "7", "other-webhook", "8"));
    erased.add("erased");
    runMinutes(60);
    assertThat(github.redelivered).containsExactly("missing", "other-webhook", "redirected");
    assertThat(recovery.snapshot().recovered()).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void goesOnAfterTheClockWasSetBack(boolean restarts) throws Exception {
    skew = Duration.ofDays(4).toMillis();
    github.receiver = _ -> 502;
    github.failed("pending");
    runMinutes(1);
    assertThat(github.redelivered).containsExactly("pending");

    skew = 0;
    if (restarts) {
      restart();
    }
    acceptRedeliveries();
    github.failed("new");
    runMinutes(15);

    assertThat(stored).containsOnlyKeys("pending", "new");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aClockThatIsAheadForAWhileAbandonsNothing(boolean proxyRepeatsDate) throws Exception {
    github.repeatsDate = proxyRepeatsDate;
    github.receiver = _ -> 502;
    github.failed("pending");
    runMinutes(1);

    skew = Duration.ofDays(7).toMillis();
    runMinutes(1);
    skew = 0;
    acceptRedeliveries();
    runMinutes(60);

    assertThat(stored).containsOnlyKeys("pending");
  }

  @Test
  void callsNoServerThatTheSourcesEgressPolicyRefuses() throws Exception {
    var clients =
        new HttpSinkFactory(
            clock,
            "Highwater/test",
            source -> SOURCE.equals(source) ? EgressPolicy.PUBLIC_ONLY : EgressPolicy.ANY,
            new TlsBundles(new DefaultSslBundleRegistry(), (_, _) -> false));
    URI url = URI.create(github.serve() + "/deliveries?per_page=100");
    try (github;
        var refusing =
            new ProviderConnection("GitHub", () -> clients.create(SOURCE, url, null), clock);
        var allowing =
            new ProviderConnection(
                "GitHub", () -> clients.create(SourceRef.of("other"), url, null), clock)) {
      var refused = new GitHubClient(SETTINGS, refusing);
      var allowed = new GitHubClient(SETTINGS, allowing);
      assertThatThrownBy(() -> refused.list(url)).hasMessageContaining("egress policy");
      assertThat(github.calls).isEmpty();

      allowed.list(url);
      assertThat(github.calls).hasSize(1);
    }
  }

  @Test
  void recoversMoreThanItCanHoldOldestFirstAcrossRestarts() throws Exception {
    String[] guids =
        IntStream.range(0, RecoveryBudget.MAX_PENDING + 250)
            .mapToObj(i -> "e" + i)
            .toArray(String[]::new);
    github.failed(guids);
    now += 3_600_000;
    for (int i = 0; i < 3; i++) {
      runMinutes(40);
      assertThat(recovery.snapshot().pending()).isLessThanOrEqualTo(RecoveryBudget.MAX_PENDING);
      restart();
    }
    assertThat(github.redelivered).isEqualTo(List.of(guids));
    assertThat(recovery.snapshot().recovered()).isEqualTo(guids.length);
    github.calls.clear();
    step();
    assertThat(github.calls).as("pages read from the stored position").hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {-2, 0, 2})
  void findsADeliveryThatIsListedLateWhateverTheLocalClock(int hoursAhead) throws Exception {
    skew = hoursAhead * 3_600_000L;
    runMinutes(30);
    github.add("late", Duration.ofMinutes(8), false, 504);
    runMinutes(30);
    assertThat(github.redelivered).containsExactly("late");
  }

  @ParameterizedTest
  @CsvSource({"12, 5", "45, 20", "240, 65", "2880, 365"})
  void findsALateDeliveryBehindManyNewerOnes(int minutesLate, int withinMinutes) throws Exception {
    runMinutes(30);
    listLate(Duration.ofMinutes(minutesLate));
    restart();
    runMinutes(withinMinutes);
    assertThat(github.redelivered).containsExactly("late");
  }

  @Test
  void aRetryFindsALateDeliveryAtOnce() throws Exception {
    runMinutes(30);
    listLate(Duration.ofDays(2));
    recovery.checkNow(true);
    runMinutes(1);
    assertThat(github.redelivered).containsExactly("late");
  }

  @Test
  void anOrdinaryCheckReadsFewPagesPastItsPosition() throws Exception {
    runMinutes(1);
    for (int i = 0; i < 3_000; i++) {
      github.add("e" + i, Duration.ofMinutes(15), false, 201);
    }
    github.calls.clear();
    runMinutes(6);
    assertThat(github.calls).hasSize(1 + ScanDepth.MINUTES.maxPages());
  }

  /** The failure is three pages down, among deliveries of its own age. */
  private void listLate(Duration ago) {
    github.add("late", ago, false, 504);
    for (int i = 0; i < 300; i++) {
      github.add("e" + i, ago, false, 201);
    }
  }

  @Test
  void refusedRequestsAreAnErrorUntilOneSucceeds() throws Exception {
    github.mayRedeliver = false;
    github.failed("missed");
    runMinutes(15);
    restart();
    runMinutes(1);
    assertThat(recovery.snapshot().error()).contains("404", "the credential's access");

    github.mayRedeliver = true;
    runMinutes(60);

    assertThat(recovery.snapshot().recovered()).isOne();
    assertThat(recovery.snapshot().error()).isEmpty();
  }

  @Test
  void aRequestsServerErrorOutlastsAListingThatWorks() throws Exception {
    github.failed("missed");
    step();
    github.respondOnce(503, "{}", Map.of());
    runMinutes(1);
    assertThat(recovery.snapshot().error()).contains("503");

    runMinutes(60);

    assertThat(recovery.snapshot().recovered()).isOne();
    assertThat(recovery.snapshot().error()).isEmpty();
  }

  @Test
  void givesUpOnARefusedDeliveryUntilAnOperatorRetries() throws Exception {
    github.receiver = _ -> 413;
    github.failed("large");
    runMinutes(15);
    assertThat(github.redelivered).hasSize(2);
    restart();
    runMinutes(600);
    assertThat(github.redelivered).hasSize(3);
    assertThat(recovery.snapshot().abandoned()).isOne();
    assertThat(recovery.snapshot().deliveries().getFirst().failure()).isEqualTo("status 413");

    // A 2xx settles it even without a hook, as with quarantine.
    github.receiver = _ -> 202;
    recovery.checkNow(true);
    runMinutes(600);
    assertThat(github.redelivered).hasSize(4);
    assertThat(recovery.snapshot().recovered()).isOne();
  }

  @Test
  void aRetryAlsoFindsAbandonedDeliveriesThatAreNoLongerListed() throws Exception {
    github.receiver = _ -> 401;
    String[] guids = IntStream.range(0, 1_100).mapToObj(i -> "e" + i).toArray(String[]::new);
    github.failed(guids);
    runMinutes(900);
    assertThat(recovery.snapshot().abandoned()).isEqualTo(guids.length);
    assertThat(recovery.snapshot().deliveries()).hasSizeLessThan(guids.length);

    acceptRedeliveries();
    github.redelivered.clear();
    recovery.checkNow(true);
    runMinutes(60);

    assertThat(github.redelivered).isEqualTo(List.of(guids));
  }

  @Test
  void aRetrySurvivesARestartBeforeTheNextListing() throws Exception {
    github.receiver = _ -> 401;
    github.failed("a");
    runMinutes(60);
    assertThat(recovery.snapshot().abandoned()).isOne();

    acceptRedeliveries();
    recovery.checkNow(true);
    restart();
    runMinutes(1);

    assertThat(stored).containsOnlyKeys("a");
  }

  @ParameterizedTest
  @ValueSource(ints = {422, 500})
  void oneFailedRequestDoesNotBlockTheOthers(int status) throws Exception {
    github.failed("a", "b");
    step();
    github.respondOnce(status, "{}", Map.of());
    runMinutes(1);
    assertThat(github.redelivered).containsExactly("b");
  }

  @Test
  void everyDeliveryIsRequestedOnceBeforeServerErrorsAreRepeated() throws Exception {
    String[] broken = IntStream.range(0, 60).mapToObj(i -> "g" + i).toArray(String[]::new);
    github.broken = Set.of(broken);
    github.failed(broken);
    github.failed("good");

    for (int i = 0; i < 1_000 && github.redelivered.isEmpty(); i++) {
      step();
    }

    assertThat(github.calls).filteredOn(url -> url.getPath().endsWith("/attempts")).hasSize(61);
    assertThat(github.redelivered).containsExactly("good");
  }

  @Test
  void oneOfManySourcesRecoversEverythingInSmallerRounds() throws Exception {
    budget.shareAmong(1_000);
    github.failed(IntStream.range(0, 120).mapToObj(i -> "g" + i).toArray(String[]::new));

    step();
    step();
    assertThat(recovery.snapshot().deliveries()).hasSize(50);

    runMinutes(60);
    assertThat(github.redelivered).hasSize(120).doesNotHaveDuplicates();
  }

  @Test
  void requestsThatAreAlwaysForbiddenDoNotBlockTheOthers() throws Exception {
    github.failed("a", "b", "c", "d");
    github.forbidden = Set.of("a", "c");
    runMinutes(60);
    assertThat(github.redelivered).containsExactly("b", "d");
    assertThat(recovery.snapshot().error()).contains("403");
  }

  @Test
  void anEventErasedAfterTheListingIsNotRequested() throws Exception {
    github.failed("a");
    step();
    erased.add("a");
    runMinutes(30);
    assertThat(github.redelivered).isEmpty();
    assertThat(recovery.snapshot().deliveries()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 403, 429})
  void waitsForThePrimaryLimitUnlessCheckedAfterARestart(int status) throws Exception {
    github.respondOnce(
        status,
        "[]",
        Map.of(
            "x-ratelimit-remaining", "0", "x-ratelimit-reset", Long.toString(now / 1000 + 1800)));
    step();
    recovery.checkNow(false);
    assertThat(recovery.nextStepAt() - now).isEqualTo(1_801_000);
    restart();
    assertThat(recovery.nextStepAt() - now).isEqualTo(1_801_000);

    // The restart may have brought another account's token.
    recovery.checkNow(false);
    assertThat(recovery.nextStepAt()).isLessThanOrEqualTo(now);
  }

  @Test
  void aRateLimitThatLastsIsAnErrorUntilACheckEnds() throws Exception {
    for (int hour = 0; hour < 3; hour++) {
      assertThat(recovery.snapshot().error()).isEmpty();
      github.respondOnce(429, "{}", Map.of("retry-after", "3600"));
      step();
    }
    assertThat(recovery.snapshot().error()).contains("rate limit");

    step();
    assertThat(recovery.snapshot().error()).isEmpty();
  }

  @Test
  void anOldPageThatKeepsFailingHoldsNoNewFailureBack() throws Exception {
    github.failed("old");
    for (int i = 0; i < 100; i++) {
      github.add("fine-" + i, Duration.ZERO, false, 201);
    }
    github.failsLaterPages = true;
    github.failed("first");
    runMinutes(10);
    github.failed("second");
    runMinutes(20);
    assertThat(github.redelivered).containsExactly("first", "second");
    assertThat(recovery.snapshot().error()).contains("502");

    github.failsLaterPages = false;
    runMinutes(10);
    assertThat(github.redelivered).containsExactly("first", "second", "old");
  }

  @Test
  void secondaryLimitsWaitLongerEachTimeAndUseNoAttempt() throws Exception {
    github.failed("a");
    step();
    for (long wait : new long[] {60_000, 120_000, 7_000}) {
      github.respondOnce(
          403,
          "{\"message\":\"You have exceeded a secondary rate limit\"}",
          wait == 7_000 ? Map.of("retry-after", "7") : Map.of());
      step();
      assertThat(recovery.nextStepAt() - now).isEqualTo(wait);
    }
    step();
    assertThat(recovery.snapshot().deliveries().getFirst().attempts()).isOne();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "401|{\"message\":\"Bad\\ncanary\"}|Bad (hidden)",
        "400|{\"message\":\"Bad Y2FuYXJ5\"}|Bad (hidden)",
        "403|{}|write access",
        "404|<html>|hook-id",
        "200|<html>|not a list",
        "200|[{}]|not a list",
        "502|x|502",
        "301|{}|another host"
      })
  void aFailedListingIsExplainedAndLosesNothing(int status, String body, String error)
      throws Exception {
    github.add("a", Duration.ofDays(1), false, 0);
    github.respondOnce(status, body, Map.of("location", "http://127.0.0.1:2/"));
    step();
    assertThat(recovery.snapshot().error()).contains(error);
    runMinutes(10);
    assertThat(github.redelivered).containsExactly("a");
    assertThat(recovery.snapshot().error()).isEmpty();
  }

  @Test
  void followsARedirectOnTheSameHost() throws Exception {
    github.failed("a");
    github.respondOnce(
        301, "{}", Map.of("location", "/repositories/1/hooks/7/deliveries?per_page=100"));
    step();
    assertThat(recovery.snapshot().pending()).isOne();
  }
}
