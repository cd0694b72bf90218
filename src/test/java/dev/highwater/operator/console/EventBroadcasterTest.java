package dev.highwater.operator.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.hook.Tenants;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("fast")
class EventBroadcasterTest {
  private final EventBroadcaster listeners = new EventBroadcaster();

  private EventSubscriber add() {
    return Objects.requireNonNull(listeners.add(Tenants.ALL));
  }

  @Test
  void disconnectsASlowSubscriberWithoutAffectingOthers() throws Exception {
    EventSubscriber slow = add();
    EventSubscriber quick = add();
    for (int i = 0; i < 100; i++) {
      String event = "event " + i;
      listeners.broadcast(_ -> event);
      assertThat(quick.next(Duration.ZERO)).isEqualTo("event " + i);
    }

    assertThat(slow.next(Duration.ZERO)).isNull();
    assertThat(listeners.hasSubscribers()).isTrue();
    listeners.remove(quick);
    assertThat(listeners.hasSubscribers()).isFalse();
  }

  @Test
  void rejectsSubscribersAtTheLimitAndAfterClose() throws Exception {
    EventSubscriber first = add();
    for (int i = 1; i < EventBroadcaster.MAX_SUBSCRIBERS; i++) {
      add();
    }
    assertThat(listeners.add(Tenants.ALL)).isNull();

    listeners.close();

    assertThat(first.next(Duration.ZERO)).isNull();
    assertThat(listeners.add(Tenants.ALL)).isNull();
  }

  @Test
  void callersOfSomeTenantsCannotTakeEveryStream() {
    for (int i = 0; i < EventBroadcaster.MAX_SUBSCRIBERS; i++) {
      assertThat(listeners.add(Tenants.of(List.of("acme"))) != null)
          .isEqualTo(i < EventBroadcaster.MAX_OF_SAME_TENANTS);
    }
    assertThat(listeners.add(Tenants.of(List.of("globex")))).isNotNull();
    for (int i = 0; i < EventBroadcaster.MAX_SUBSCRIBERS; i++) {
      listeners.add(Tenants.of(List.of("tenant-" + i)));
    }

    assertThat(listeners.add(Tenants.ALL)).isNotNull();
  }

  @Test
  void sendsAKeepAliveWhenIdle() throws Exception {
    assertThat(add().next(Duration.ZERO)).startsWith(":");
  }

  @Test
  void sendsOnlyTotalsForManySources() {
    Map<ActivityCountsSnapshot.Series, Long> counts = new HashMap<>();
    for (int i = 0; i < 1000; i++) {
      counts.put(
          new ActivityCountsSnapshot.Series(
              ActivityCountsSnapshot.EventType.ACCEPTED, "t", "s" + i, null),
          2L);
    }
    var text = new SseEventBatch();

    text.add(counts);

    assertThat(text).hasToString("event: accepted\ndata: {\"count\":2000}\n\n");
  }
}
