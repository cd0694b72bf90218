package dev.highwater.notification;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.dispatch.BreakerStatus;
import dev.highwater.dispatch.SinkStats;
import dev.highwater.dispatch.SinkStatsFixture;
import dev.highwater.hook.HookId;
import dev.highwater.hook.IngestErrorCode;
import dev.highwater.hook.SourceRef;
import dev.highwater.hook.UndeliveredRemoval;
import dev.highwater.ingest.claim.LateClaimLog;
import dev.highwater.ingest.rejection.RejectionLog;
import dev.highwater.queue.UndeliveredHookLog;
import dev.highwater.queue.WatermarkSnapshot;
import dev.highwater.queue.WriteQueueStatus;
import dev.highwater.recovery.RecoveryStats;
import dev.highwater.recovery.RecoveryStatsFixture;
import dev.highwater.retention.ErasureCleanupStatus;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreUnavailableException;
import dev.highwater.task.TaskMonitor;
import dev.highwater.task.TaskStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * From counters to announcements, on a node without peers. Its wall clock steps ahead or back
 * before every poll, which must change nothing.
 */
@Tag("fast")
class TroubleDetectionTest {
  private static final Duration MIN_INTERVAL = Duration.ofMinutes(15);
  private static final SourceRef SHOP = SourceRef.of("shop");

  private final List<Notification> sent = new ArrayList<>();
  private final TroubleTracker tracker = new TroubleTracker("a", TroubleLedger.ALONE, sent::add);
  private final SinkStats sink = new SinkStats(SHOP, "out");
  private TroubleDetector detector =
      new SinkTroubleDetector(() -> List.of(sink), Instant::ofEpochMilli);
  private Moment now = Moments.START;

  private Duration step = Duration.ofDays(10);

  private List<String> pollAfter(Duration time) {
    sent.clear();
    step = step.negated();
    now = Moments.stepped(now.plus(time), step);
    tracker.update(detector.detect(now), null, _ -> false, now, MIN_INTERVAL);
    return sent.stream().map(Notification::type).toList();
  }

  private List<String> poll() {
    return pollAfter(NotificationService.POLL_INTERVAL);
  }

  private List<String> breaker(BreakerStatus.State state) {
    sink.breaker(new BreakerStatus(state, now.elapsedMillis() + 1, OptionalLong.empty()));
    return poll();
  }

  @Test
  void aBreakerThatOneHookOpensIsAnnouncedLikeAnyOther() {
    sink.triedOneHook(true);
    sink.breaker(new BreakerStatus(BreakerStatus.State.OPEN, 1, OptionalLong.empty(), true));
    assertThat(poll()).containsExactly("breaker.opened");
  }

  @Test
  void removingASinkThatIsDownDoesNotReadAsARecovery() {
    List<SinkStats> sinks = new ArrayList<>(List.of(sink));
    detector = new SinkTroubleDetector(() -> sinks, Instant::ofEpochMilli);
    breaker(BreakerStatus.State.OPEN);
    sinks.clear();
    assertThat(poll()).isEmpty();
    assertThat(poll()).containsExactly("breaker.closed");
    assertThat(sent.getFirst().message()).contains("was removed while it was down");
  }

  @Test
  void aFlappingBreakerIsAnnouncedOncePerIntervalAndTheLastMessageIsTrue() {
    assertThat(breaker(BreakerStatus.State.OPEN)).containsExactly("breaker.opened");
    assertThat(breaker(BreakerStatus.State.HALF_OPEN)).isEmpty();
    assertThat(breaker(BreakerStatus.State.CLOSED)).containsExactly("breaker.closed");
    assertThat(breaker(BreakerStatus.State.OPEN)).isEmpty();
    assertThat(breaker(BreakerStatus.State.CLOSED)).isEmpty();
    assertThat(breaker(BreakerStatus.State.OPEN)).isEmpty();
    assertThat(pollAfter(MIN_INTERVAL)).containsExactly("breaker.opened");
    assertThat(pollAfter(MIN_INTERVAL)).isEmpty();
  }

  @Test
  void aBreakerThatClosedBetweenPollsIsStillAnnounced() {
    assertThat(breaker(BreakerStatus.State.CLOSED)).containsExactly("breaker.opened");
    assertThat(poll()).containsExactly("breaker.closed");
  }

  @Test
  void aSinkThatKeepsFailingIsAnnouncedAlthoughItsBreakerStaysClosed() {
    SinkStats failing = SinkStatsFixture.waiting(SHOP, "out", 1, 1);
    detector = new SinkTroubleDetector(() -> List.of(failing), Instant::ofEpochMilli);
    failing.keepsFailing(true, now.elapsedMillis());

    assertThat(poll()).isEmpty();
    assertThat(poll()).isEmpty();
    assertThat(pollAfter(SinkTroubleDetector.FAILING_PERIOD)).containsExactly("sink.failing");
    assertThat(sent.getFirst().timestamp()).isEqualTo(now.shown());
    assertThat(poll()).isEmpty();
    assertThat(poll()).isEmpty();
    failing.breaker(new BreakerStatus(BreakerStatus.State.OPEN, 1, OptionalLong.empty()));
    assertThat(poll()).containsExactly("breaker.opened");
    failing.breaker(new BreakerStatus(BreakerStatus.State.CLOSED, 1, OptionalLong.empty()));
    failing.keepsFailing(false, now.elapsedMillis());
    assertThat(poll()).containsExactlyInAnyOrder("breaker.closed", "sink.recovered");
  }

  @Test
  void onlyTheFirstDeadLetterOfARunIsAnnounced() {
    sink.countDead(1);
    assertThat(poll()).containsExactly("dead_letter.first");
    sink.countDead(1);
    assertThat(pollAfter(MIN_INTERVAL)).isEmpty();
    assertThat(pollAfter(SinkTroubleDetector.QUIET_PERIOD)).isEmpty();
    sink.countDead(1);
    assertThat(poll()).containsExactly("dead_letter.first");
  }

  @Test
  void expiredDeadLettersAreAnnouncedHourlyWithTheirNumber() {
    var undelivered = new UndeliveredHookLog(() -> 0);
    var expired = new UndeliveredRemoval(UndeliveredRemoval.Reason.EXPIRED, SHOP, "out", null);
    undelivered.record(Collections.nCopies(10, expired));
    detector = new DeadLetterExpiryDetector(undelivered::takeExpiries);

    assertThat(poll()).containsExactly("dead_letter.expired");
    assertThat(sent.getFirst().message()).contains("10 undelivered", "default/shop/out");
    undelivered.record(Collections.nCopies(3, expired));
    assertThat(pollAfter(MIN_INTERVAL)).isEmpty();
    assertThat(pollAfter(DeadLetterExpiryDetector.REPORT_INTERVAL)).isEmpty();
    assertThat(poll()).containsExactly("dead_letter.expired");
    assertThat(sent.getFirst().message()).contains("3 undelivered");
  }

  @Test
  void lateClaimDownloadsAreAnnouncedAgainOnlyAfterAQuietHour() {
    var late = new LateClaimLog();
    var hook = HookId.of(1, 2, 3);
    detector = new LateClaimDetector(late);
    assertThat(poll()).isEmpty();

    late.record(hook);
    assertThat(poll()).containsExactly("claim.gone");
    assertThat(sent.getFirst().message()).contains(hook.toString());
    late.record(hook);
    assertThat(pollAfter(MIN_INTERVAL)).isEmpty();
    assertThat(pollAfter(LateClaimDetector.LISTED_FOR)).isEmpty();
    late.record(hook);
    assertThat(poll()).containsExactly("claim.gone");
  }

  private static Supplier<Map<String, String>> failingOf(TaskStatus task) {
    var monitor = new TaskMonitor(System::nanoTime);
    monitor.add(() -> task);
    return monitor::causes;
  }

  @Test
  void aBackgroundTaskIsAnnouncedOnlyIfItKeepsFailing() {
    var failing = new AtomicBoolean(true);
    var task = new TaskStatus("retention");
    task.failed(new StoreException("corrupt"));
    Supplier<ErasureCleanupStatus> cleanup =
        () ->
            new ErasureCleanupStatus(
                failing.get()
                    ? ErasureCleanupStatus.State.OVERDUE
                    : ErasureCleanupStatus.State.IDLE,
                Duration.ZERO,
                null);
    detector =
        new BackgroundTroubleDetector(
            () -> null, () -> null, cleanup, failingOf(task), () -> false);

    assertThat(poll()).containsExactly("erasure.overdue");
    assertThat(pollAfter(BackgroundTroubleDetector.TASK_GRACE_PERIOD))
        .containsExactly("maintenance.failed");
    assertThat(sent.getFirst().message()).contains("retention: corrupt");
    failing.set(false);
    task.succeeded();
    assertThat(poll()).containsExactlyInAnyOrder("erasure.finished", "maintenance.recovered");
  }

  @Test
  void outagesNeitherStartNorEndTheFailureOfABackgroundTask() {
    var task = new TaskStatus("tombstone-expiry");
    var outage = new AtomicBoolean(true);
    var idle = new ErasureCleanupStatus(ErasureCleanupStatus.State.IDLE, Duration.ZERO, null);
    detector =
        new BackgroundTroubleDetector(
            () -> null, () -> null, () -> idle, failingOf(task), outage::get);
    task.failed(new StoreUnavailableException("reconnecting"));
    assertThat(task.isFailing()).isFalse();

    task.failed(new StoreException("statement timeout"));
    assertThat(poll()).isEmpty();
    assertThat(pollAfter(BackgroundTroubleDetector.TASK_GRACE_PERIOD)).isEmpty();
    outage.set(false);
    assertThat(poll()).isEmpty();
    assertThat(pollAfter(BackgroundTroubleDetector.TASK_GRACE_PERIOD))
        .containsExactly("maintenance.failed");

    outage.set(true);
    task.succeeded();
    assertThat(poll()).isEmpty();
    outage.set(false);
    assertThat(poll()).containsExactly("maintenance.recovered");
  }

  @Test
  void failingRecoveryAndAbandonedHooksAreAnnounced() {
    var stats = new RecoveryStats();
    detector = new RecoveryTroubleDetector(() -> Map.of(SHOP, stats));
    RecoveryStatsFixture.save(stats, "GitHub responded with 401");

    assertThat(poll()).isEmpty();
    assertThat(pollAfter(RecoveryTroubleDetector.GRACE_PERIOD)).containsExactly("recovery.failed");
    assertThat(sent.getFirst().message()).contains("401");
    RecoveryStatsFixture.save(stats, "", "evt_1");
    assertThat(poll()).containsExactlyInAnyOrder("recovery.resumed", "recovery.abandoned");
  }

  @Test
  void abandonedHooksAreAProblemUntilTheyHaveCome() {
    var stats = new RecoveryStats();
    var recovery = new RecoveryTroubleDetector(() -> Map.of(SHOP, stats));
    RecoveryStatsFixture.save(stats, "", "evt_1", "evt_2");
    assertThat(recovery.detect(Moments.START)).hasSize(1);
    assertThat(recovery.detect(Moments.START.plus(Duration.ofDays(30)))).hasSize(1);

    RecoveryStatsFixture.save(stats, "");
    assertThat(recovery.detect(Moments.START)).isEmpty();
  }

  @Test
  void aFillingDiskAndAFenceBetweenPollsAreAnnounced() {
    var fences = new AtomicLong();
    var headroom = new AtomicLong(1_000_000);
    detector =
        new StoreTroubleDetector(
            () -> queueStatus(headroom.get() > 0, fences.get()),
            headroom::get,
            () -> false,
            () -> null);
    assertThat(poll()).containsExactly("disk.low");
    headroom.set(0);
    fences.set(1);
    assertThat(poll()).containsExactly("store.fenced", "disk.full");
    headroom.set(Long.MAX_VALUE);
    assertThat(poll()).containsExactly("disk.recovered", "store.recovered");
  }

  @Test
  void aDeletedDataDirectoryIsNoFullDisk() {
    detector =
        new StoreTroubleDetector(
            () -> queueStatus(false, 0), () -> Long.MAX_VALUE, () -> true, () -> null);
    assertThat(poll()).containsExactly("store.fenced");
    assertThat(sent.getFirst().message()).contains("deleted or moved");
  }

  private static WriteQueueStatus queueStatus(boolean hasFreeSpace, long fences) {
    return new WriteQueueStatus(
        new WatermarkSnapshot(0, 0, 0, 0, 0, false),
        null,
        false,
        hasFreeSpace,
        false,
        null,
        Duration.ZERO,
        Duration.ZERO,
        0,
        0,
        0,
        0,
        fences,
        Duration.ZERO);
  }

  @Test
  void scatteredRejectionsAreNoRun() {
    var count = new AtomicLong(50);
    var quiet = Duration.ofMinutes(5);
    detector =
        RejectionRunDetector.ofRejected(
            new Counts(count, new AtomicLong()),
            new RejectionLog(() -> now.shown()),
            new SourceCorrections(() -> now),
            _ -> null,
            _ -> List.of(),
            () -> false,
            () -> new NotificationProperties.Rejections(3, quiet));
    for (int i = 0; i < 3; i++) {
      count.addAndGet(2);
      assertThat(pollAfter(quiet)).isEmpty();
    }
    count.incrementAndGet();
    assertThat(poll()).containsExactly("rejections.started");
    assertThat(sent.getFirst().message()).contains("default/shop", "3 rate_limited");
    assertThat(pollAfter(quiet)).containsExactly("rejections.ended");
  }

  @ParameterizedTest
  @ValueSource(strings = {"database_unavailable", "store_unavailable", "outcome_unknown"})
  void refusalsByStorageAreARunUnlessAnAnnouncedOutageExplainsThem(String code) {
    var source = new NoisySource();
    assertThat(source.reject(50, code)).isEmpty();
    source.isOutageAnnounced = true;
    assertThat(source.reject(50, code)).isEmpty();
    source.isOutageAnnounced = false;
    assertThat(source.reject(50, code)).isEmpty();
    assertThat(pollAfter(StorageRefusals.HELD_FOR)).isEmpty();

    assertThat(source.reject(4, code)).isEmpty();
    Instant refusedAt = now.shown();
    source.accept();
    assertThat(pollAfter(StorageRefusals.HELD_FOR)).containsExactly("rejections.started");
    assertThat(source.listed().count()).isEqualTo(4);
    assertThat(source.listed().since()).isEqualTo(refusedAt);
    assertThat(source.listed().action()).contains("the node's log");

    pollAfter(RejectionRunDetector.SETTLING_PERIOD);
    assertThat(detector.detect(now).getFirst().diagnosis()).isNull();
  }

  /** A source whose stray requests, if it has any, have already been announced. */
  private final class NoisySource
      implements RejectionRunDetector.RequestCounts, RejectionRunDetector.OwnState {
    private final Map<String, Long> counts = new HashMap<>();
    private long failuresBeforeSuccess;

    private boolean isOutageAnnounced;

    NoisySource(String noise) {
      this();
      assertThat(reject(20, noise)).containsExactly("rejections.started");
    }

    NoisySource() {
      detector =
          RejectionRunDetector.ofRejected(
              this,
              new RejectionLog(() -> now.shown()),
              new SourceCorrections(() -> now),
              this,
              _ -> List.of(),
              () -> false,
              () -> new NotificationProperties.Rejections(3, Duration.ofHours(1)));
    }

    @Override
    public @Nullable IngestErrorCode refusal(SourceRef source) {
      return null;
    }

    @Override
    public boolean isOutageAnnounced() {
      return isOutageAnnounced;
    }

    List<String> reject(long times, String code) {
      counts.merge(code, times, Long::sum);
      failuresBeforeSuccess = 0;
      return poll();
    }

    void accept() {
      failuresBeforeSuccess = 3;
      assertThat(poll()).isEmpty();
    }

    Diagnosis listed() {
      return requireNonNull(detector.detect(now).getFirst().diagnosis());
    }

    @Override
    public long failuresBeforeSuccess(SourceRef source) {
      return failuresBeforeSuccess;
    }

    @Override
    public Map<SourceRef, Map<String, Long>> bySourceAndOutcome(Set<String> ignored) {
      return Map.of(SourceRef.of("shop"), Map.copyOf(counts));
    }

    @Override
    public Map<SourceRef, Map<String, Long>> flaggedBySourceAndReason() {
      return Map.of();
    }
  }

  @Test
  void strayRequestsDoNotHideAnotherReason() {
    var source = new NoisySource("verification_failed");
    assertThat(source.reject(5, "verification_failed")).isEmpty();
    assertThat(source.reject(2, "payload_too_large")).isEmpty();

    assertThat(source.reject(1, "payload_too_large")).containsExactly("rejections.worsened");
    assertThat(source.listed().cause()).endsWith("Other requests: 3 payload_too_large.");

    assertThat(source.reject(1, "backlog_full")).containsExactly("rejections.worsened");
    assertThat(sent.getFirst().message()).contains("default/shop", "backlog_full");
    assertThat(sent.getFirst().problem()).isEqualTo("rejections.default.shop");
    assertThat(source.reject(9, "backlog_full")).isEmpty();
  }

  @Test
  void aFullQuarantineIsTheCauseUntilItKeepsRequestsAgain() {
    var source = new NoisySource("quarantined");

    assertThat(source.reject(1, "quarantine_full")).containsExactly("rejections.worsened");
    assertThat(source.listed().action()).contains("release or purge", "not kept");

    assertThat(source.reject(1, "quarantined")).isEmpty();
    assertThat(source.listed().action()).doesNotContain("not kept");
  }

  @Test
  void rejectionsThatReturnAfterAFixAreAnnouncedOnlyIfNoHookClearsThem() {
    var source = new NoisySource("verification_failed");
    source.accept();
    assertThat(source.reject(3, "verification_failed")).isEmpty();
    source.accept();
    assertThat(pollAfter(Duration.ofMinutes(2))).isEmpty();

    assertThat(source.reject(3, "verification_failed")).isEmpty();
    assertThat(pollAfter(Duration.ofMinutes(2))).containsExactly("rejections.worsened");

    for (int i = 0; i < 10; i++) {
      source.accept();
      assertThat(source.reject(3, "verification_failed")).isEmpty();
      assertThat(pollAfter(Duration.ofMinutes(30))).as("stray requests again").isEmpty();
    }
  }

  @Test
  void aFullQuarantineIsAnnouncedEvenAfterAHookHasVerified() {
    var source = new NoisySource("quarantined");
    source.accept();
    assertThat(source.reject(1, "quarantine_full")).containsExactly("rejections.worsened");
  }

  @Test
  void aRunOfFlaggedHooksIsAnnounced() {
    var flagged = new AtomicLong();
    var quiet = Duration.ofMinutes(5);
    detector =
        RejectionRunDetector.ofFlagged(
            new Counts(new AtomicLong(), flagged),
            () -> new NotificationProperties.Rejections(3, quiet));
    flagged.set(3);
    assertThat(poll()).containsExactly("flagged.started");
    assertThat(sent.getFirst().message()).contains("default/shop", "3 no_match");
    assertThat(pollAfter(quiet)).containsExactly("flagged.ended");
  }

  private record Counts(AtomicLong rejected, AtomicLong flagged)
      implements RejectionRunDetector.RequestCounts {
    @Override
    public long failuresBeforeSuccess(SourceRef source) {
      return 0;
    }

    @Override
    public Map<SourceRef, Map<String, Long>> bySourceAndOutcome(Set<String> ignoredOutcomes) {
      return Map.of(SHOP, Map.of("rate_limited", rejected.get()));
    }

    @Override
    public Map<SourceRef, Map<String, Long>> flaggedBySourceAndReason() {
      return Map.of(SHOP, Map.of("no_match", flagged.get()));
    }
  }
}
