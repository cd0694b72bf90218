package dev.highwater.boot.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("fast")
class NativeHeapTrimmerTest {
  private final FakeMemory memory = new FakeMemory();
  private final NativeHeapTrimmer trimmer = new NativeHeapTrimmer(memory, 700L << 20);

  @Test
  void trimsOnlyAProcessThatGrowsNearItsSize() {
    assertThat(IntStream.of(0, 500, 890, 910, 915, 920, 950, 800, 905).filter(this::trimsAt))
        .containsExactly(910, 950, 905);
  }

  @Test
  void looksMoreOftenWhenItIsNear() {
    var far = trimmer.poll();
    memory.resident = 800L << 20;

    assertThat(trimmer.poll()).isLessThan(far);
  }

  private boolean trimsAt(int megabytes) {
    memory.resident = (long) megabytes << 20;
    trimmer.poll();
    return memory.actions.remove("trim");
  }
}
