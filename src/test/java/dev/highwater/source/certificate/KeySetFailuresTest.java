package dev.highwater.source.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.hook.SourceRef;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("fast")
class KeySetFailuresTest {
  private static final SourceRef SOURCE = SourceRef.of("pubsub");

  @Test
  void aFetchThatOutlastsItsSourceLeavesNoFailure() {
    var failures = new KeySetFailures();
    failures.around(SOURCE, () -> true, () -> "timeout");
    assertThat(failures.bySource()).isEqualTo(Map.of(SOURCE, "timeout"));

    failures.around(
        SOURCE,
        () -> {
          failures.removed(SOURCE, false);
          return true;
        },
        () -> "timeout");

    assertThat(failures.bySource()).isEmpty();
  }
}
