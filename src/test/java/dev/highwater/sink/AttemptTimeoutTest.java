package dev.highwater.sink;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("fast")
class AttemptTimeoutTest {
  @ParameterizedTest
  @CsvSource({"30, 0, 30", "30, 8, 30", "30, 24, 90", "2, 12, 3", "600, 1024, 600"})
  void growsWithAVeryLargeBodyUpToTenMinutes(int seconds, long mebibytes, int expected) {
    assertThat(AttemptTimeout.forSize(Duration.ofSeconds(seconds), mebibytes << 20))
        .hasSeconds(expected);
  }
}
