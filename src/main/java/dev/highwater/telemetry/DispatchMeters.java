package dev.highwater.telemetry;

import dev.highwater.dispatch.AttemptObserver;
import dev.highwater.dispatch.SinkStats;
import dev.highwater.hook.SourceRef;
import dev.highwater.sink.DeliveryOutcome;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Maintains per-sink delivery meters. Series are removed with their sink, which bounds their
 * number.
 */
final class DispatchMeters implements AttemptObserver {
  record SinkKey(SourceRef source, String name) {}

  private final MeterRegistry registry;
  private final LongSupplier stamp;
  private final Executor executor;
  private final ConcurrentMap<SinkKey, SinkMeters> sinks = new ConcurrentHashMap<>();

  /**
   * Starts without any series.
   *
   * @param stamp the writer's clock, in milliseconds
   * @param executor runs the registration of a new sink's series
   */
  DispatchMeters(MeterRegistry registry, LongSupplier stamp, Executor executor) {
    this.registry = registry;
    this.stamp = stamp;
    this.executor = executor;
  }

  @Override
  public void sinkAdded(SinkStats sink) {
    SinkMeters meters =
        sinks.computeIfAbsent(
            new SinkKey(sink.source(), sink.sink()), key -> new SinkMeters(registry, sink));
    executor.execute(() -> meters.register(sink, stamp));
    sink.pull().whenUsed(() -> executor.execute(() -> meters.registerPull(sink, stamp)));
  }

  @Override
  public void sinkRemoved(SinkStats sink) {
    sink.pull().whenUsed(null);
    SinkMeters meters = sinks.remove(new SinkKey(sink.source(), sink.sink()));
    if (meters != null) {
      meters.remove();
    }
  }

  @Override
  public void attemptEnded(SourceRef source, String sink, DeliveryOutcome outcome, long nanos) {
    // A late attempt must not recreate the series of a removed sink.
    SinkMeters meters = sinks.get(new SinkKey(source, sink));
    if (meters != null) {
      meters.attemptEnded(outcome, nanos);
    }
  }

  void followDestinations() {
    sinks.values().forEach(SinkMeters::followDestination);
  }

  int count() {
    return sinks.size();
  }

  Set<SinkKey> idle() {
    return sinks.entrySet().stream()
        .filter(sink -> sink.getValue().isIdle())
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }
}
