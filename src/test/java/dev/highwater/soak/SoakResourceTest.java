package dev.highwater.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The soak's criterion, on series as long as those of a full run. */
@Tag("fast")
class SoakResourceTest {
  @ParameterizedTest
  @EnumSource
  void steadyGrowthFails(SoakResource resource) {
    assertThat(resource.growthIn(series(i -> 1_000 * i))).isPresent();
  }

  @Test
  void oneLeakedThreadOrDescriptorPerSampleFails() {
    assertThat(SoakResource.THREADS.growthIn(series(i -> 50 + i)))
        .contains("THREADS grew from 125 to 165; the limit is 130");
    assertThat(SoakResource.DESCRIPTORS.growthIn(series(i -> 200 + i))).isPresent();
  }

  @Test
  void aSawtoothPassesUnlessItRises() {
    LongUnaryOperator sawtooth = i -> 4_000 + 500 * (i % 13);
    assertThat(SoakResource.DATA_KB.growthIn(series(sawtooth))).isEmpty();
    assertThat(SoakResource.DATA_KB.growthIn(series(i -> sawtooth.applyAsLong(i) + 200 * i)))
        .isPresent();
  }

  @Test
  void growthDuringWarmUpPasses() {
    assertThat(SoakResource.RESIDENT_KB.growthIn(series(i -> 10_000 * Math.min(i, 40)))).isEmpty();
  }

  @Test
  void aShortSpikeNeitherFailsNorHidesALeak() {
    assertThat(SoakResource.THREADS.growthIn(series(i -> i / 2 == 50 ? 500 : 50))).isEmpty();
    assertThat(SoakResource.THREADS.growthIn(series(i -> i / 2 == 30 ? 500 : 50 + i))).isPresent();
  }

  @Test
  void tooFewSamplesGiveNoVerdict() {
    assertThatThrownBy(() -> SoakResource.THREADS.growthIn(List.of(1L, 1L, 1L)))
        .hasMessageContaining("too few");
  }

  private static List<Long> series(LongUnaryOperator sample) {
    return LongStream.range(0, 120).map(sample).boxed().toList();
  }
}
