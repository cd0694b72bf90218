package dev.highwater.telemetry;

import dev.highwater.dispatch.DestinationStats;
import dev.highwater.dispatch.SinkStats;
import dev.highwater.sink.DeliveryOutcome;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** The meters of one sink. Thread-safe. */
final class SinkMeters {
  /** Long enough for several scrapes to see an attempt. */
  static final Duration IDLE_AFTER = Duration.ofMinutes(5);

  private final MeterRegistry registry;
  private final SinkStats stats;
  private final Tags tags;
  private final Map<String, Timer> attempts = new ConcurrentHashMap<>();

  /** On the registry's monotonic clock. */
  private volatile long busyUntil;

  /** Guarded by this; null after removal. */
  private @Nullable List<Meter> registered = new ArrayList<>();

  private @Nullable DestinationStats destination;
  private @Nullable Gauge destinationGauge;

  SinkMeters(MeterRegistry registry, SinkStats sink) {
    this.registry = registry;
    this.stats = sink;
    this.busyUntil = now();
    this.tags =
        Tags.of(
            MetricLabel.TENANT.key(),
            sink.source().tenant(),
            MetricLabel.SOURCE.key(),
            sink.source().name(),
            MetricLabel.SINK.key(),
            sink.sink());
  }

  /** Registers the initial series unless the sink has been removed. */
  synchronized void register(SinkStats sink, LongSupplier stamp) {
    if (registered == null) {
      return;
    }
    List<Meter> meters =
        List.of(
            gauge(Metric.DISPATCH_BACKLOG, sink, SinkStats::pending),
            gauge(Metric.DISPATCH_BACKLOG_SIZE, sink, SinkStats::pendingBytes),
            gauge(Metric.DISPATCH_INFLIGHT, sink, SinkStats::inFlight),
            gauge(Metric.DISPATCH_CONCURRENCY_LIMIT, sink, SinkStats::concurrencyLimit),
            gauge(
                Metric.DISPATCH_OLDEST_DUE, sink, s -> secondsSince(s.oldestDueOrParked(), stamp)),
            gauge(Metric.DISPATCH_BREAKER, sink, SinkMeters::breaker),
            gauge(Metric.DISPATCH_DEAD_LETTERS, sink, SinkStats::deadLetters),
            Metric.DISPATCH_SUPERSEDED
                .counterOf(sink, SinkStats::superseded)
                .tags(tags)
                .register(registry),
            Metric.DISPATCH_DEAD.counterOf(sink, SinkStats::dead).tags(tags).register(registry));
    registered.addAll(meters);
  }

  /** A sink can move to another destination, or leave one, and remain the same sink. */
  synchronized void followDestination() {
    DestinationStats current = stats.destination();
    if (registered == null || Objects.equals(current, destination)) {
      return;
    }
    destination = current;
    if (destinationGauge != null) {
      registered.remove(destinationGauge);
      registry.remove(destinationGauge);
    }
    if (current != null) {
      destinationGauge =
          Metric.DISPATCH_DESTINATION
              .gaugeOf(stats, _ -> 1)
              .tags(tags.and(MetricLabel.DESTINATION.key(), current.name()))
              .register(registry);
      registered.add(destinationGauge);
    }
  }

  /** The same for the series that only pull sinks have. */
  synchronized void registerPull(SinkStats sink, LongSupplier stamp) {
    if (registered != null) {
      registered.add(gauge(Metric.PULL_OFFERED, sink, s -> s.pull().offered()));
      registered.add(gauge(Metric.PULL_LIMITED, sink, s -> s.pull().isLimited() ? 1 : 0));
      registered.add(
          gauge(Metric.PULL_UNPULLED, sink, s -> secondsSince(s.pull().unpulledSince(), stamp)));
      registered.add(
          Metric.PULL_EXPIRED
              .counterOf(sink, s -> s.pull().expired())
              .tags(tags)
              .register(registry));
    }
  }

  private Gauge gauge(Metric metric, SinkStats sink, ToDoubleFunction<SinkStats> value) {
    return metric.gaugeOf(sink, value).tags(tags).register(registry);
  }

  private static double breaker(SinkStats sink) {
    return switch (sink.breaker().state()) {
      case CLOSED -> 0;
      case HALF_OPEN -> 1;
      case OPEN -> 2;
    };
  }

  private static double secondsSince(OptionalLong then, LongSupplier stamp) {
    return then.isEmpty() ? 0 : Math.max(0, stamp.getAsLong() - then.getAsLong()) / 1000.0;
  }

  /** Whether its gauges are at rest, and it has made no attempt lately. */
  boolean isIdle() {
    return stats.pending() + stats.deadLetters() + stats.inFlight() == 0
        && breaker(stats) == 0
        && now() - busyUntil >= 0;
  }

  private long now() {
    return registry.config().clock().monotonicTime();
  }

  void attemptEnded(DeliveryOutcome outcome, long nanos) {
    busyUntil = now() + IDLE_AFTER.toNanos();
    String result =
        switch (outcome) {
          case DeliveryOutcome.Delivered delivered -> "delivered";
          case DeliveryOutcome.Transient failed -> "transient";
          case DeliveryOutcome.Permanent failed -> "permanent";
          case DeliveryOutcome.NotSent notSent -> notSent.isFailure() ? "permanent" : "skipped";
        };
    Timer known = attempts.get(result);
    Timer timer = known == null ? timer(result) : known;
    if (timer != null) {
      timer.record(nanos, TimeUnit.NANOSECONDS);
    }
  }

  private synchronized @Nullable Timer timer(String result) {
    if (registered == null) {
      return null;
    }
    Timer timer =
        Metric.DISPATCH_ATTEMPTS
            .timer()
            .tags(tags.and(MetricLabel.RESULT.key(), result))
            .minimumExpectedValue(Duration.ofMillis(1))
            .maximumExpectedValue(Duration.ofSeconds(60))
            .register(registry);
    attempts.put(result, timer);
    keep(timer);
    return timer;
  }

  private synchronized void keep(Meter meter) {
    if (registered != null) {
      registered.add(meter);
    }
  }

  /** Unregisters all series. Attempts that finish later do not recreate them. */
  synchronized void remove() {
    if (registered != null) {
      registered.forEach(registry::remove);
      registered = null;
    }
  }
}
