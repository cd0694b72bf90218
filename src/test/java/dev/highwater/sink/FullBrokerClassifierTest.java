package dev.highwater.sink;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class FullBrokerClassifierTest {
  private long now;
  private final FullBrokerClassifier classifier = new FullBrokerClassifier("full", () -> now);

  private void take(int bytes) {
    classifier.classify(new DeliveryOutcome.Delivered("taken"), bytes);
  }

  private boolean isOutage(String detail, int bytes) {
    var outcome = classifier.classify(new DeliveryOutcome.Transient(detail, null), bytes);
    return ((DeliveryOutcome.Transient) outcome).looksLikeOutage();
  }

  @Test
  void noRoomIsAnOutageUntilAMuchSmallerMessageFits() {
    assertThat(isOutage("full", 600_000)).isTrue();
    take(1_000);
    assertThat(isOutage("full", 600_000)).isFalse();
    assertThat(isOutage("connection lost", 600_000)).isTrue();
  }

  @Test
  void noRoomForASimilarMessageMakesItAnOutageAgain() {
    take(1_000);
    assertThat(isOutage("full", 1_500)).isTrue();
    assertThat(isOutage("full", 600_000)).isTrue();
  }

  @Test
  void aMessageThatFittedLongAgoSaysNothing() {
    take(1_000);
    now += Duration.ofHours(1).toNanos();
    assertThat(isOutage("full", 600_000)).isTrue();
  }
}
