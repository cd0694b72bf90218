package dev.highwater.notification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.hook.SourceRef;
import dev.highwater.ingest.rejection.Rejection;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("fast")
class RejectionAdviceTest {
  private static final SourceRef SHOP = SourceRef.of("shop");
  private static final String CODE = "method_not_allowed";

  @ParameterizedTest
  @CsvSource({"GET, A 301 or 302", "PUT, add PUT to", "OPTIONS, method at the sender"})
  void theActionForAWrongMethodIsOneThatCanWork(String method, String expected) {
    var details = new Rejection.Details(SHOP, "127.0.0.1", method, 405, CODE, CODE, null);
    List<Rejection> recent = List.of(new Rejection(1, details, 1, 1, 11, null));

    Diagnosis diagnosis =
        RejectionAdvice.ofRejected(SHOP, CODE, Instant.EPOCH, recent, List.of(), null, false);

    assertThat(diagnosis.action()).contains(expected);
  }
}
