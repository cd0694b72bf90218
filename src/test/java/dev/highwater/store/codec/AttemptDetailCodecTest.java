package dev.highwater.store.codec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.hook.AttemptDetail;
import dev.highwater.hook.Delivery;
import dev.highwater.hook.Delivery.PastAttempt;
import dev.highwater.hook.Headers;
import dev.highwater.hook.ResponseExcerpt;
import dev.highwater.hook.RetryState;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("fast")
class AttemptDetailCodecTest {

  @Test
  void aSuccessAddsThirtyTwoBytes() {
    var delivery =
        new Delivery(
            1,
            1,
            Delivery.State.DELIVERED,
            1,
            5,
            6,
            "",
            null,
            List.of(),
            0,
            new AttemptDetail(17, 204, null));
    assertThat(HexFormat.of().formatHex(DeliveryCodec.encode(delivery)))
        .matches(".{52}0{32}fffffffe00000011000000cc00000000.{8}");
    assertThat(stored(delivery)).isEqualTo(delivery);
  }

  @Test
  void responsesSurviveARedelivery() {
    Delivery failed = failed(3, 100);
    assertThat(failed.history())
        .extracting(PastAttempt::detail)
        .containsExactly(detail(1, 100), detail(2, 100), detail(3, 100));
    assertThat(stored(failed.redelivered(99, null)).history()).isEqualTo(failed.history());
  }

  @Test
  void newerResponsesDisplaceOlderOnes() {
    Delivery failed = failed(30, 4000);
    assertThat(failed.history())
        .hasSize(10)
        .extracting(PastAttempt::detail)
        .endsWith(new AttemptDetail(28, 500, null), detail(29, 4000), detail(30, 4000));
    assertThat(DeliveryCodec.encode(failed)).hasSizeLessThan(12 * 1024);
  }

  @Test
  void anOutboxCopyHasNoResponses() {
    byte[] copy = DeliveryCodec.withoutResponses(DeliveryCodec.encode(failed(2, 0)));
    assertThat(DeliveryCodec.decode(1, 1, copy).history())
        .extracting(PastAttempt::detail)
        .containsExactly(new AttemptDetail(1, 500, null), new AttemptDetail(2, 500, null));
  }

  @Test
  void ignoresAnEntryThatAnOlderVersionHasRewritten() {
    var shortened = new PastAttempt(AttemptDetailCodec.ENTRY, 7, "AQAA".repeat(50));
    var real = new PastAttempt(1, 4, "HTTP 500");
    for (var earlier : List.of(List.of(shortened, real), List.of(real, shortened))) {
      assertThat(
              stored(new Delivery(1, 1, Delivery.State.PENDING, 0, 5, 0, "", null, earlier))
                  .history())
          .containsExactly(real);
    }
  }

  @Test
  void uncountedAttemptsKeepTheirStateAndDisplaceNoCountedOne() {
    var retry = new RetryState(2, 70, 90, true, 3, true);
    Delivery delivery = failed(3, 10);
    for (int i = 0; i < 20; i++) {
      var probe = new AttemptDetail(1, 0, null, false, retry);
      delivery =
          stored(
              new Delivery(
                  1,
                  1,
                  Delivery.State.PENDING,
                  3,
                  5,
                  10 + i,
                  "timed out",
                  null,
                  delivery.historyToKeep(),
                  0,
                  probe));
    }

    assertThat(delivery.retryState()).isEqualTo(retry);
    assertThat(delivery.history())
        .extracting(PastAttempt::sentNumber)
        .containsExactly(1, 2, 3, 4, 4, 4, 4, 4, 4, 4);
    assertThat(delivery.history()).filteredOn(PastAttempt::isCounted).hasSize(3);
    byte[] copy = DeliveryCodec.withoutResponses(DeliveryCodec.encode(delivery));
    assertThat(DeliveryCodec.decode(1, 1, copy).retryState()).isEqualTo(retry);
  }

  private static Delivery failed(int attempts, int bodyBytes) {
    Delivery delivery = Delivery.pending(1, 1, 0);
    for (int i = 1; i <= attempts; i++) {
      delivery =
          stored(
              new Delivery(
                  1,
                  1,
                  Delivery.State.PENDING,
                  i,
                  i,
                  i,
                  "HTTP 500",
                  null,
                  delivery.historyToKeep(),
                  0,
                  detail(i, bodyBytes)));
    }
    return delivery;
  }

  private static AttemptDetail detail(int number, int bodyBytes) {
    return new AttemptDetail(
        number,
        500,
        new ResponseExcerpt(
            Headers.of("n", "é" + number), new byte[bodyBytes], number % 2 == 0, number % 3 == 0));
  }

  private static Delivery stored(Delivery delivery) {
    return DeliveryCodec.decode(1, 1, DeliveryCodec.encode(delivery));
  }
}
