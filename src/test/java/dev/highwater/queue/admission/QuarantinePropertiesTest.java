package dev.highwater.queue.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.highwater.hook.IngestErrorCode;
import dev.highwater.hook.IntakeResult;
import dev.highwater.hook.SourceRef;
import dev.highwater.queue.QueueProperties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.util.unit.DataSize;

@Tag("fast")
class QuarantinePropertiesTest {
  @Test
  void aSourceGetsAQuarterUnlessItIsSet() {
    assertThat(QuarantineProperties.defaults().perSource()).isEqualTo(64L << 20);
    assertThat(
            new QuarantineProperties(DataSize.ofMegabytes(8), DataSize.ofMegabytes(8)).perSource())
        .isEqualTo(8L << 20);
  }

  @Test
  void anOutOfRangeValueNamesItsSetting() {
    assertThatThrownBy(() -> new QuarantineProperties(DataSize.ofKilobytes(1), null))
        .hasMessageContaining("highwater.quarantine.max-bytes must be 1MB to 65536MB");
    assertThatThrownBy(
            () -> new QuarantineProperties(DataSize.ofMegabytes(1), DataSize.ofMegabytes(2)))
        .hasMessageContaining("highwater.quarantine.max-bytes-per-source must be 64KB to");
  }

  @Test
  void oneTenantOfSeveralGetsAtMostHalf() {
    var settings = new QuarantineProperties(DataSize.ofMegabytes(1), DataSize.ofMegabytes(1));
    var quota = new QuarantineQuota(settings, QueueProperties.defaults(), () -> true);
    var noisy = new SourceRef("noisy", "a");
    assertThat(quota.reserve(noisy, 500_000)).isNull();
    assertThat(quota.reserve(new SourceRef("noisy", "b"), 500_000))
        .isEqualTo(new IntakeResult.Refused(IngestErrorCode.QUARANTINE_FULL));
    assertThat(quota.reserve(new SourceRef("quiet", "c"), 600_000))
        .isEqualTo(IntakeResult.Refused.tooLargeForQuarantine(512 << 10));
    assertThat(quota.reserve(new SourceRef("quiet", "c"), 500_000)).isNull();
    quota.settled(noisy, 500_000, false);
    assertThat(quota.usage().bytes()).isEqualTo(500_000);
  }
}
