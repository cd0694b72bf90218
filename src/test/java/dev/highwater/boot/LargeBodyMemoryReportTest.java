package dev.highwater.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.source.HeapBodyLimit;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LargeBodyMemoryReportTest {
  private static Optional<String> withTheChartsHeap(long maxBody, long memory) {
    return LargeBodyMemoryReport.warning(
        maxBody << 20, new HeapBodyLimit(448 << 20), 256 << 20, memory << 20);
  }

  @Test
  void warnsOnlyOfBodiesOverEveryDefaultThatTheMemoryCannotHold() {
    assertThat(withTheChartsHeap(32, 1024)).isEmpty();
    assertThat(withTheChartsHeap(56, 1284)).isEmpty();
    assertThat(withTheChartsHeap(64, 1024).orElseThrow()).contains("of 56 MB", "need 1284 MB");
  }
}
