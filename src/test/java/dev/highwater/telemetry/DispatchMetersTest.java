package dev.highwater.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.dispatch.SinkStats;
import dev.highwater.dispatch.SinkStatsFixture;
import dev.highwater.hook.SourceRef;
import dev.highwater.sink.DeliveryOutcome;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that series are registered and removed with their sink. */
@Tag("fast")
class DispatchMetersTest {
  private static final SourceRef SHOP = SourceRef.of("shop");
  private static final DeliveryOutcome DELIVERED = new DeliveryOutcome.Delivered("200");

  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final DispatchMeters meters = new DispatchMeters(registry, () -> 0, Runnable::run);
  private final SinkStats orders = SinkStatsFixture.waiting(SHOP, "orders", 7, 70);
  private final SinkStats audit = SinkStatsFixture.waiting(SHOP, "audit", 3, 30);

  private List<String> seriesOf(String sink) {
    return registry.getMeters().stream()
        .map(Meter::getId)
        .filter(id -> sink.equals(id.getTag("sink")))
        .map(Meter.Id::getName)
        .sorted()
        .toList();
  }

  @Test
  void addingASinkRegistersItsSeries() {
    meters.sinkAdded(orders);

    assertThat(seriesOf("orders"))
        .containsExactly(
            "highwater.dispatch.backlog",
            "highwater.dispatch.backlog.size",
            "highwater.dispatch.breaker",
            "highwater.dispatch.concurrency.limit",
            "highwater.dispatch.dead",
            "highwater.dispatch.dead.letters",
            "highwater.dispatch.inflight",
            "highwater.dispatch.oldest.due",
            "highwater.dispatch.superseded");
    assertThat(
            registry
                .get("highwater.dispatch.backlog")
                .tags("tenant", "default", "source", "shop", "sink", "orders")
                .gauge()
                .value())
        .isEqualTo(7);
  }

  @Test
  void removingASinkRemovesOnlyItsSeries() {
    meters.sinkAdded(orders);
    meters.sinkAdded(audit);
    meters.attemptEnded(SHOP, "orders", DELIVERED, 1_000_000);
    meters.attemptEnded(SHOP, "audit", DELIVERED, 1_000_000);
    assertThat(seriesOf("orders")).hasSize(10);

    meters.sinkRemoved(orders);

    assertThat(seriesOf("orders")).isEmpty();
    assertThat(seriesOf("audit")).hasSize(10);
  }

  @Test
  void anAttemptAfterRemovalCreatesNoSeries() {
    meters.sinkAdded(orders);
    meters.sinkRemoved(orders);

    meters.attemptEnded(SHOP, "orders", DELIVERED, 1_000_000);
    meters.attemptEnded(SHOP, "never-there", DELIVERED, 1_000_000);

    assertThat(registry.getMeters()).isEmpty();
  }

  @Test
  void aSinkRemovedBeforeRegistrationHasNoSeries() {
    List<Runnable> later = new ArrayList<>();
    var behind = new DispatchMeters(registry, () -> 0, later::add);
    behind.sinkAdded(orders);
    behind.sinkRemoved(orders);

    later.forEach(Runnable::run);

    assertThat(registry.getMeters()).isEmpty();
  }

  @Test
  void addingASinkAgainRestoresItsSeries() {
    meters.sinkAdded(orders);
    meters.attemptEnded(SHOP, "orders", DELIVERED, 1_000_000);
    meters.sinkRemoved(orders);

    meters.sinkAdded(orders);
    meters.attemptEnded(SHOP, "orders", new DeliveryOutcome.Transient("503", null), 1_000_000);
    meters.attemptEnded(SHOP, "orders", new DeliveryOutcome.Transient("503", null), 1_000_000);

    assertThat(seriesOf("orders")).hasSize(10);
    var timer = registry.get("highwater.dispatch.attempts").tag("sink", "orders").timer();
    assertThat(timer.getId().getTag("result")).isEqualTo("transient");
    assertThat(timer.count()).isEqualTo(2);
  }

  @Test
  void deliveriesBehindARetryCountAsDue() {
    meters.sinkAdded(orders);
    orders.oldestDue(5_000);
    SinkStatsFixture.park(orders, -60_000);

    assertThat(registry.get("highwater.dispatch.oldest.due").gauge().value()).isEqualTo(60);
  }
}
