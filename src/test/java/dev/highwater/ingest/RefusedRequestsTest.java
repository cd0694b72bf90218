package dev.highwater.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.hook.IngestErrorCode;
import dev.highwater.hook.IntakeResult;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Which requests are rejected, how early, and with which error. */
@ExtendWith(OutputCaptureExtension.class)
class RefusedRequestsTest extends PublicPortFixture {
  @Test
  void rejectsAForgedHookWithItsReason() throws IOException {
    try (RawHttpClient wire = connect()) {
      RawHttpClient.Response missing = wire.post("/webhooks/signed", "{}");
      assertProblem(missing, 401, "verification_failed");
      assertThat(missing.text()).contains("\"reason\":\"missing_signature\"");

      RawHttpClient.Response wrong =
          wire.post("/webhooks/signed", "X-Signature: bad\r\n", "{}").read();
      assertThat(wrong.text()).contains("\"reason\":\"no_match\"");
    }
    assertThat(queue.submitted).isEmpty();
    assertObserved(
        "default/signed failed missing_signature",
        "default/signed verification_failed 2",
        "default/signed failed no_match",
        "default/signed verification_failed 2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET", "OPTIONS", "PUT", "PATCH", "DELETE", "post", "PROPFIND"})
  void aMethodTheSourceDoesNotListIsRefused(String method) throws IOException {
    try (RawHttpClient wire = connect()) {
      RawHttpClient.Response response =
          wire.send(method + " /webhooks/open HTTP/1.1\r\nHost: h\r\n\r\n").read();
      assertProblem(response, 405, "method_not_allowed");
      assertThat(response.header("allow")).isEqualTo("POST");
    }
  }

  @Test
  void headSucceedsAndStoresNothing() throws IOException {
    try (RawHttpClient wire = connect()) {
      wire.send("HEAD /webhooks/open HTTP/1.1\r\nHost: h\r\n\r\n");
      assertThat(wire.readHead().status()).isEqualTo(200);
      assertThat(queue.submitted).isEmpty();
      assertThat(wire.post("/webhooks/open", "{}").status()).isEqualTo(201);
    }
  }

  @Test
  void corsPreflightGets405() throws IOException {
    try (RawHttpClient wire = connect()) {
      RawHttpClient.Response response =
          wire.head(
                  "OPTIONS /webhooks/open HTTP/1.1",
                  "Host: h",
                  "Origin: https://example.org",
                  "Access-Control-Request-Method: POST")
              .read();
      assertProblem(response, 405, "method_not_allowed");
      assertThat(response.header("access-control-allow-origin")).isNull();
    }
  }

  @Test
  void aControlCharacterOrAnIllegalHeaderNameIsRefused() throws IOException {
    for (String header : List.of("X-A: a\u0001b", "X-A: a\u007fb", "X(A: a", "X\u00ffA: a")) {
      try (RawHttpClient wire = connect()) {
        assertThat(wire.post("/webhooks/open", header + "\r\n", "{}").read().status())
            .as(header)
            .isEqualTo(400);
      }
    }
    assertThat(queue.submitted).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("flawedHooks")
  void aHookThatTheServerCannotParseIsCountedForItsSource(String query, String headers)
      throws IOException {
    try (RawHttpClient wire = connect()) {
      assertThat(wire.post("/webhooks/open" + query, headers, "{}").read().status()).isEqualTo(400);
    }
    assertObserved("default/open bad_request 0");
  }

  static Stream<Arguments> flawedHooks() {
    return Stream.of(
        Arguments.of("?name=Ada Lovelace", ""),
        Arguments.of("/orders?a=b c", ""),
        Arguments.of("?order=#1001", ""),
        Arguments.of("#orders", ""),
        Arguments.of("\r", ""),
        Arguments.of("?text=" + "a".repeat(34_000), ""),
        Arguments.of("", "X-A: a\u001bb\r\n"),
        Arguments.of("", "X-A: " + "a".repeat(34_000) + "\r\n"),
        Arguments.of("", "Transfer-Encoding: chunked\r\n"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"gzip", "deflate", "UTF-8", "br", "gzip, gzip", "identity", "none"})
  void acceptsEveryContentEncoding(String encoding) throws IOException {
    try (RawHttpClient wire = connect()) {
      wire.post("/webhooks/open", "Content-Encoding: " + encoding + "\r\n", "{}");
      assertThat(wire.read().status()).isEqualTo(201);
    }
    assertThat(queue.only().body()).asString().isEqualTo("{}");
    assertObserved("default/open accepted 2");
  }

  @Test
  void forgedRequestWithInvalidGzipGets401() throws IOException {
    try (RawHttpClient wire = connect()) {
      wire.post("/webhooks/signed", "X-Signature: bad\r\nContent-Encoding: gzip\r\n", "{}");
      assertProblem(wire.read(), 401, "verification_failed");
    }
  }

  @Test
  void rejectsUnreadWhileTheStoreIsUnavailable() throws IOException {
    queue.refusal =
        new IntakeResult.Refused(IngestErrorCode.STORE_UNAVAILABLE, Duration.ofMillis(1500));
    try (RawHttpClient wire = connect()) {
      RawHttpClient.Response response =
          wire.send("POST /webhooks/open HTTP/1.1\r\nHost: h\r\nContent-Length: 9\r\n\r\n").read();
      assertProblem(response, 503, "store_unavailable");
      assertThat(response.header("retry-after")).isEqualTo("2");
    }
    assertObserved("default/open store_unavailable 0");
  }

  @Test
  void rejectsUnreadWhenNoPermitIsFree() throws IOException {
    queue.full = true;
    try (RawHttpClient wire = connect()) {
      RawHttpClient.Response response =
          wire.send("POST /webhooks/open HTTP/1.1\r\nHost: h\r\nContent-Length: 9\r\n\r\n").read();
      assertProblem(response, 503, "overload");
      assertThat(response.header("retry-after")).isEqualTo("1");
    }
  }

  @Test
  void reportsOverloadWhenCapacityRunsOutMidBody() throws IOException {
    queue.byteBound = 100_000;
    try (RawHttpClient wire = connect()) {
      wire.send("POST /webhooks/large HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: chunked\r\n\r\n");
      wire.send("1D4C0\r\n");
      wire.send(new byte[120_000]);
      assertProblem(wire.read(), 503, "overload");
    }
    assertThat(queue.peakBytes.get()).isLessThanOrEqualTo(100_000);
  }

  @Test
  void tinyPartsCountWithTheHeapThatTheyTake() throws IOException {
    queue.byteBound = 100_000;
    try (RawHttpClient wire = connect()) {
      assertThat(wire.post("/webhooks/split", "[" + "0,".repeat(49) + "0]").status())
          .isEqualTo(201);
      assertProblem(wire.post("/webhooks/split", "[" + "0,".repeat(99) + "0]"), 503, "overload");
    }
  }

  @Test
  void rejectsUnreadWhenTheDeclaredLengthExceedsCapacity() throws IOException {
    queue.byteBound = 100_000;
    try (RawHttpClient wire = connect()) {
      wire.send("POST /webhooks/large HTTP/1.1\r\nHost: h\r\nContent-Length: 2000000\r\n\r\n");
      assertProblem(wire.read(), 503, "overload");
    }
    assertThat(queue.peakBytes.get()).isZero();
    assertThat(queue.openPermits.get()).isZero();
  }

  @ParameterizedTest
  @EnumSource(
      value = IngestErrorCode.class,
      names = {"OVERLOAD", "STORE_UNAVAILABLE", "BACKLOG_FULL", "DEAD_LETTERS_FULL", "DRAINING"})
  void queueRejectionIs503WithRetryAfter(IngestErrorCode code) throws IOException {
    queue.completeWith(new IntakeResult.Refused(code, Duration.ZERO));
    try (RawHttpClient wire = connect()) {
      RawHttpClient.Response response = wire.post("/webhooks/open", "{}");
      assertProblem(response, 503, code.code());
      assertThat(response.header("retry-after")).isEqualTo("1");
    }
  }

  @Test
  void internalErrorIs503AndLogsNoRequestData(CapturedOutput output) throws IOException {
    try (RawHttpClient wire = connect()) {
      RawHttpClient.Response response =
          wire.post("/webhooks/faulty", "X-Secret: canary-header\r\n", "canary-body").read();
      assertProblem(response, 503, "internal_error");
      assertThat(response.header("retry-after")).isEqualTo("1");
    }
    assertThat(output.getAll()).doesNotContain("canary");
    assertThat(output.getAll().lines().filter(line -> line.contains("default/faulty")))
        .singleElement()
        .asString()
        .contains("IllegalStateException");
    assertThat(queue.submitted).isEmpty();
  }

  @Test
  void aDeclaredLengthAboveTheLimitIsRefusedBeforeAnyBodyIsSent() throws IOException {
    try (RawHttpClient wire = connect()) {
      RawHttpClient.Response response =
          wire.send("POST /webhooks/small HTTP/1.1\r\nHost: h\r\nContent-Length: 101\r\n\r\n")
              .read();
      assertProblem(response, 413, "payload_too_large");
      assertThat(response.text()).contains("\"limit\":100}");
    }
    try (RawHttpClient wire = connect()) {
      RawHttpClient.Response response =
          wire.send(
                  "POST /webhooks/small HTTP/1.1\r\nHost: h\r\nContent-Length:"
                      + " 9223372036854775807\r\n\r\n")
              .read();
      assertProblem(response, 413, "payload_too_large");
    }
    try (RawHttpClient wire = connect()) {
      assertThat(wire.post("/webhooks/small", "x".repeat(100)).status()).isEqualTo(201);
    }
  }
}
