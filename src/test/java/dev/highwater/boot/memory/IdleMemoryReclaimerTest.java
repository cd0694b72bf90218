package dev.highwater.boot.memory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("fast")
class IdleMemoryReclaimerTest {
  private static final long MB = 1 << 20;

  private final FakeMemory memory = new FakeMemory();
  private final IdleMemoryReclaimer reclaimer = new IdleMemoryReclaimer(memory);

  @Test
  void returnsWhatStartupLeftAfterTenSeconds() {
    run(5, 1);
    assertThat(memory.actions).isEmpty();

    run(5, 1);
    assertThat(memory.actions).containsExactly("shrink", "trim");
  }

  @Test
  void theFirstRequestsDelayThatOnlyBriefly() {
    run(5, 0);
    run(5, 10);
    run(5, 0);
    assertThat(memory.actions).isEmpty();

    run(5, 0);
    assertThat(memory.actions).containsExactly("shrink", "trim");
  }

  @Test
  void leavesABusyNodeAloneAlsoBetweenBursts() {
    run(30, 100);
    for (int burst = 0; burst < 5; burst++) {
      run(10, 100);
      run(55, 0);
    }
    assertThat(memory.actions).isEmpty();

    run(5, 0);
    assertThat(memory.actions).containsExactly("shrink", "trim");
  }

  @Test
  void pausesAgainOnlyAfterTheHeapHasGrown() {
    run(10, 0);
    memory.actions.clear();

    memory.committed += 8 * MB;
    run(120, 1);
    assertThat(memory.actions).containsExactly("trim", "trim");

    memory.committed += 200 * MB;
    run(60, 1);
    assertThat(memory.actions).containsExactly("trim", "trim", "shrink", "trim");
  }

  @Test
  void prefersThroughputFromHeavyLoadUntilIdle() {
    run(60, 10);
    assertThat(memory.prefersThroughput).isFalse();

    run(5, 100);
    run(55, 0);
    assertThat(memory.prefersThroughput).isTrue();

    run(5, 0);
    assertThat(memory.prefersThroughput).isFalse();
  }

  private void run(int seconds, int megabytesPerSecond) {
    long interval = IdleMemoryReclaimer.INTERVAL.toSeconds();
    for (long elapsed = 0; elapsed < seconds; elapsed += interval) {
      memory.allocated += interval * megabytesPerSecond * MB;
      reclaimer.poll();
    }
  }
}
