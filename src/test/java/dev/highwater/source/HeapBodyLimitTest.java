package dev.highwater.source;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapBodyLimitTest {
  @Test
  void warnsAboveAnEighthOfTheHeapAndRefusesAboveAQuarter() {
    var limit = new HeapBodyLimit(128 << 20);

    assertThat(limit.isTightFor(16 << 20)).isFalse();
    assertThat(limit.isTightFor((16 << 20) + 1)).isTrue();
    assertThat(limit.lowers(32 << 20)).isFalse();
    assertThat(limit.lowers((32 << 20) + 1)).isTrue();
  }
}
