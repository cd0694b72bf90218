package dev.highwater.notification;

import dev.highwater.queue.UndeliveredHookLog.Origin;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Detects expired dead letters. Those of one sink are reported at most once an hour, with their
 * number since its previous report. Remembers two entries per such sink.
 */
public final class DeadLetterExpiryDetector implements TroubleDetector {
  static final Duration REPORT_INTERVAL = Duration.ofHours(1);

  private final Supplier<Map<Origin, Long>> expiries;
  private final Map<Origin, Long> unreported = new HashMap<>();
  private final Map<Origin, Report> reports = new HashMap<>();

  private record Report(Trouble trouble, Moment until) {}

  /**
   * Also reports earlier expiries, because the first scan runs at startup.
   *
   * @param expiries returns those since its previous call
   */
  public DeadLetterExpiryDetector(Supplier<Map<Origin, Long>> expiries) {
    this.expiries = expiries;
  }

  @Override
  public List<Trouble> detect(Moment now) {
    expiries.get().forEach((origin, count) -> unreported.merge(origin, count, Long::sum));
    for (Origin origin : List.copyOf(unreported.keySet())) {
      if (!reports.containsKey(origin)) {
        Trouble trouble = describe(origin, unreported.getOrDefault(origin, 0L));
        reports.put(origin, new Report(trouble, now.plus(REPORT_INTERVAL)));
        unreported.remove(origin);
      }
    }
    // Ended last, so that one poll sees the gap and the next report is announced as new.
    reports.values().removeIf(report -> !now.isBefore(report.until()));
    return reports.values().stream().map(Report::trouble).toList();
  }

  private static Trouble describe(Origin origin, long count) {
    return new Trouble(
            TroubleKind.EXPIRY,
            origin.source(),
            origin.sink(),
            "highwater.dispatch.max-dead-letter-age removed %d undelivered %s of %s."
                .formatted(count, count == 1 ? "dead letter" : "dead letters", origin),
            "")
        .listed(
            Diagnosis.of(
                    "Dead letters of " + origin + " expired undelivered",
                    "They were older than highwater.dispatch.max-dead-letter-age.",
                    "Replay the remaining dead letters before they expire, or raise that setting.")
                .withCount(count)
                .withLink("#/dead-letters"));
  }
}
