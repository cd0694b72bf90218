package dev.highwater.cluster.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.hook.Delivery;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("fast")
class DeliveryTimesTest {

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "claimed later, 1000, 990, 900, 900",
    "stamped by a node that started during an outage, 1000, 500, 900, 900",
    "dated by a fast clock, 1000, 900, 5000, 900",
    "on a writer whose clock is ahead, 1300, 1290, 900, 1200"
  })
  void aHookArrivedWhenItsIdSaysUnlessThatIsInTheFuture(
      String hook, long writerNow, long timestamp, long inId, long arrival) {
    var times = new DeliveryTimes(() -> writerNow, () -> () -> Instant.ofEpochMilli(1000));

    assertThat(times.arrival(timestamp, inId)).as(hook).isEqualTo(arrival);
  }

  @ParameterizedTest
  @CsvSource({"before the step, 5000", "after the step, 1000"})
  void aRetryKeepsItsWaitThroughADatabaseWhoseClockSteppedBack(String attempted, long at) {
    var times = new DeliveryTimes(() -> 5000, () -> () -> Instant.ofEpochMilli(1000));
    var retry = new Delivery(1, 1, Delivery.State.PENDING, 1, 5300, at, "503", null, List.of(), 0);

    assertThat(times.toLocal(times.toCluster(retry)).due()).as(attempted).isEqualTo(5300);
  }

  @Test
  void aClaimedRetryKeepsItsWaitWhenItIsUploadedAgain() {
    var times = new DeliveryTimes(() -> 1000, () -> () -> Instant.ofEpochMilli(1000));
    var stored =
        new Delivery(1, 1, Delivery.State.PENDING, 1, 5300, 5000, "503", null, List.of(), 0);

    assertThat(times.toLocal(times.toCluster(times.toLocal(stored))).due()).isEqualTo(1300);
  }
}
