package dev.highwater.source;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapBodyLimitTest {
  @Test
  void refusesAboveAnEighthOfTheHeap() {
    var limit = new HeapBodyLimit(128 << 20);

    assertThat(limit.lowers(16 << 20)).isFalse();
    assertThat(limit.lowers((16 << 20) + 1)).isTrue();
  }
}
