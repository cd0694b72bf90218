package dev.highwater.queue;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.util.unit.DataSize;

@Tag("fast")
class QueuePropertiesTest {
  private final QueueProperties defaults = QueueProperties.defaults();

  @Test
  void capsByteLimitsOnSmallHeap() {
    QueueProperties small = defaults.cappedToHeap(128L << 20);

    assertThat(small.maxBytes()).isEqualTo(DataSize.ofMegabytes(32));
    assertThat(small.maxGroupBytes().toMegabytes()).isEqualTo(1);
    assertThat(small.maxRecords()).isEqualTo(defaults.maxRecords());
  }

  @Test
  void keepsLimitsThatFitHeap() {
    assertThat(defaults.cappedToHeap(2L << 30)).isEqualTo(defaults);
  }
}
