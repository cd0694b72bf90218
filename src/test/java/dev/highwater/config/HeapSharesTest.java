package dev.highwater.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.config.HeapShares.Use;
import dev.highwater.source.HeapBodyLimit;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("fast")
class HeapSharesTest {
  @ParameterizedTest
  @CsvSource({"154,15", "256,32", "512,64", "1024,64"})
  void theSharesFitOneHeapAndIntakeHoldsTwoOfTheLargestBodies(long heapMb, long bodyMb) {
    var shares = new HeapShares(heapMb << 20);

    assertThat(Arrays.stream(Use.values()).mapToLong(shares::of).sum())
        .isLessThanOrEqualTo(shares.heapBytes());
    assertThat(new HeapBodyLimit(shares.heapBytes()).usableBytes()).isEqualTo(bodyMb << 20);
    assertThat(shares.of(Use.RECEIVED_BODIES)).isGreaterThanOrEqualTo(2 * (bodyMb << 20));
  }
}
