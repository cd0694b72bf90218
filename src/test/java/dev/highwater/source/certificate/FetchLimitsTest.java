package dev.highwater.source.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.highwater.hook.SourceRef;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The concurrency and waiter limits on fetches. */
@Tag("fast")
class FetchLimitsTest {
  private static final SourceRef SOURCE = SourceRef.of("a");

  @Test
  void oneTenantLeavesSlotsToTheOthers() {
    var slots = new FetchConcurrencyLimiter();
    for (int tenant = 0; tenant < 4; tenant++) {
      assertThat(taken(slots, "t" + tenant)).isEqualTo(FetchConcurrencyLimiter.MAX_PER_TENANT);
    }
    assertThat(slots.inUse()).isEqualTo(FetchConcurrencyLimiter.MAX_TOTAL);
    assertThat(taken(slots, "late")).isZero();

    slots.release(new SourceRef("t0", "s0"));

    assertThat(taken(slots, "late")).isEqualTo(1);
  }

  /** The number of slots that twenty sources of a tenant can acquire. */
  private static int taken(FetchConcurrencyLimiter slots, String tenant) {
    int taken = 0;
    for (int i = 0; i < 20; i++) {
      var source = new SourceRef(tenant, "s" + i);
      taken += slots.tryAcquire(source) ? 1 : 0;
      taken += slots.tryAcquire(source) ? 1 : 0;
      assertThat(slots.tryAcquire(source)).as("a third slot for one source").isFalse();
    }
    return taken;
  }

  @Test
  void releasingASlotTwiceFails() {
    var slots = new FetchConcurrencyLimiter();
    assertThat(slots.tryAcquire(SOURCE)).isTrue();
    slots.release(SOURCE);
    assertThatThrownBy(() -> slots.release(SOURCE)).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void limitsWaitingBytesPerSourceAndInTotal() {
    var waiters = new ProviderFetchWaiterLimit(1000);
    for (int i = 0; i < 4; i++) {
      assertThat(waiters.enter(SourceRef.of("s" + i), 100)).isTrue();
      assertThat(waiters.enter(SourceRef.of("s" + i), 150)).isTrue();
      assertThat(waiters.enter(SourceRef.of("s" + i), 1)).as("beyond its quarter").isFalse();
    }
    // A source's first waiter is always admitted; further ones need total capacity.
    assertThat(waiters.enter(SourceRef.of("late"), 100)).isTrue();
    assertThat(waiters.enter(SourceRef.of("late"), 1)).isFalse();

    waiters.leave(SourceRef.of("s0"), 150);
    waiters.leave(SourceRef.of("s0"), 100);

    assertThat(waiters.enter(SourceRef.of("late"), 1)).isTrue();
    assertThatThrownBy(() -> waiters.leave(SourceRef.of("late"), 2000))
        .isInstanceOf(IllegalStateException.class);
  }
}
