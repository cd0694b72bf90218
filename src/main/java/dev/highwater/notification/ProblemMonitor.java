package dev.highwater.notification;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Polls the detectors, keeps this node's problems and passes the same troubles on for notification.
 * Everything is in memory, so it works while the store is fenced or the database is down.
 *
 * <p>The notification thread calls {@link #poll}; any thread may read the report.
 */
public final class ProblemMonitor {
  private static final Duration STALE_AFTER = Duration.ofSeconds(30);

  /** A member learns the mutes from its database, but must not stay silent if that is down. */
  private static final int POLLS_WITHOUT_MUTES = 5;

  private final NotificationService notifications;
  private final ProblemMutes mutes;
  private final LongSupplier nanoTime;
  private final IdentityHashMap<TroubleDetector, List<Trouble>> found = new IdentityHashMap<>();
  private final Supplier<Moment> clock;
  private List<TroubleDetector> detectors = List.of();
  private BiFunction<List<Trouble>, Moment, List<Trouble>> folding = (troubles, _) -> troubles;
  private @Nullable String member;
  private Map<String, Problem> listed = Map.of();

  /** Guarded by itself. */
  private final SequencedMap<String, Problem> ended = new LinkedHashMap<>();

  private long polls;
  private volatile long polledAt;
  private volatile ProblemReport report = ProblemReport.UNKNOWN;

  public ProblemMonitor(
      NotificationService notifications,
      ProblemMutes mutes,
      InstantSource clock,
      LongSupplier nanoTime) {
    this.mutes = mutes;
    this.nanoTime = nanoTime;
    this.notifications = notifications;
    this.clock = Moment.clock(clock, nanoTime);
  }

  /**
   * Call before the notification thread starts.
   *
   * @param memberName this node's name in its cluster, or null
   */
  public void watch(List<TroubleDetector> all, @Nullable String memberName) {
    detectors = List.copyOf(all);
    member = memberName;
  }

  /** Call before the notification thread starts. */
  public void foldInto(DestinationTroubles destinations) {
    folding = destinations::fold;
  }

  /** The result of the latest poll, which is partial if polling has stopped. */
  public ProblemReport report() {
    return uncutReport().cut();
  }

  /** The same with all problems, however many, for counting and searching them. */
  public ProblemReport uncutReport() {
    ProblemReport latest = report;
    return nanoTime.getAsLong() - polledAt > STALE_AFTER.toNanos()
        ? new ProblemReport(latest.problems(), true)
        : latest;
  }

  /** By each detector's latest result. Only for the notification thread. */
  public boolean isOutageAnnounced() {
    return found.values().stream()
        .flatMap(List::stream)
        .anyMatch(trouble -> trouble.kind().isOutage() && trouble.isAnnounced());
  }

  /** The kinds of problem that this release can find. */
  public static List<String> kinds() {
    return Stream.of(TroubleKind.values()).map(TroubleKind::problem).distinct().toList();
  }

  /** How many problems of that kind the latest poll found. */
  public int count(String kind) {
    return (int)
        report.problems().stream()
            .filter(problem -> problem.kind().equals(kind) && !problem.isPart())
            .count();
  }

  /**
   * Call every {@link NotificationService#POLL_INTERVAL}. A detector that throws keeps its previous
   * troubles and does not hold up the others; its exception is thrown last.
   */
  public void poll() {
    Moment now = clock.get();
    List<Trouble> troubles = new ArrayList<>();
    RuntimeException failure = null;
    for (TroubleDetector detector : detectors) {
      try {
        found.put(detector, detector.detect(now));
      } catch (RuntimeException e) {
        failure = e;
      }
      troubles.addAll(found.getOrDefault(detector, List.of()));
    }
    troubles = folding.apply(troubles, now);
    list(troubles, failure != null, now.shown());
    boolean awaitsMutes = !mutes.isLoaded() && polls++ < POLLS_WITHOUT_MUTES;
    var groups = new ProblemGroups(report.problems());
    notifications.update(
        troubles,
        member,
        id -> awaitsMutes || groups.mutedUntil(id, mutes, now.shown()) != null,
        now);
    if (failure != null) {
      throw failure;
    }
  }

  private void list(List<Trouble> troubles, boolean partial, Instant now) {
    Map<String, Problem> latest = new HashMap<>();
    for (Trouble trouble : troubles) {
      Diagnosis diagnosis = trouble.diagnosis();
      if (diagnosis != null) {
        String id = Problem.idOf(trouble, member);
        Problem before = listed.get(id);
        Instant since =
            Objects.requireNonNullElse(diagnosis.since(), before == null ? now : before.since());
        latest.putIfAbsent(id, Problem.of(trouble, diagnosis, member, since));
      }
    }
    rememberEnded(latest);
    listed = latest;
    report =
        new ProblemReport(latest.values().stream().sorted(Problem.WORST_FIRST).toList(), partial);
    polledAt = nanoTime.getAsLong();
  }

  private void rememberEnded(Map<String, Problem> latest) {
    synchronized (ended) {
      listed.values().stream()
          .filter(problem -> !latest.containsKey(problem.id()))
          .forEach(problem -> ended.putLast(problem.id(), problem));
      while (ended.size() > ProblemReport.MAX_PROBLEMS) {
        ended.pollFirstEntry();
      }
    }
  }

  /** One of the problems that have ended last. It may come and go too quickly to be caught. */
  public Optional<Problem> findEnded(String id) {
    synchronized (ended) {
      return Optional.ofNullable(ended.get(id));
    }
  }
}
