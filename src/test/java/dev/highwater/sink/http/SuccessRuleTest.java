package dev.highwater.sink.http;

import static dev.highwater.sink.http.ScriptedHttp2Server.DATA;
import static dev.highwater.sink.http.ScriptedHttp2Server.END_HEADERS;
import static dev.highwater.sink.http.ScriptedHttp2Server.END_STREAM;
import static dev.highwater.sink.http.ScriptedHttp2Server.HEADERS;
import static dev.highwater.sink.http.ScriptedHttp2Server.RST_STREAM;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.highwater.hook.SourceRef;
import dev.highwater.rules.expression.ExpressionFixtures;
import dev.highwater.sink.DeliveryOutcome;
import dev.highwater.sink.Sink;
import dev.highwater.sink.SinkFactoryInput;
import dev.highwater.sink.TestAttempts;
import dev.highwater.sink.egress.EgressPolicy;
import dev.highwater.task.BusyPool;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code success} counts as delivered, against a real server. */
class SuccessRuleTest {

  private static final String OK = "success: {when: response.body.ok}";

  private static Sink sink(String url, String yaml) {
    Map<String, String> settings =
        ExpressionFixtures.source(
                "{type: none, sinks: [{name: a, type: http, url: '%s', %s}]}".formatted(url, yaml))
            .sinks()
            .getFirst()
            .settings();
    return new HttpSinkFactory(InstantSource.system(), "test", EgressPolicy.ANY)
        .create(new SinkFactoryInput(SourceRef.of("s"), "none", "a", settings));
  }

  private static DeliveryOutcome deliver(String yaml, ScriptedHttp1Server.Script script)
      throws InterruptedException {
    try (var server = new ScriptedHttp1Server(script);
        Sink sink = sink(server.url(), yaml)) {
      DeliveryOutcome outcome = sink.deliver(TestAttempts.of(1, new byte[1]));
      assertThat(server.requests()).hasSize(1);
      return outcome;
    }
  }

  private static DeliveryOutcome deliver(String yaml, int status, String body, String... headers)
      throws InterruptedException {
    String head = Stream.of(headers).map(header -> header + "\r\n").collect(Collectors.joining());
    return deliver(
        yaml,
        (_, wire) ->
            wire.write(
                "HTTP/1.1 %d X\r\n%sContent-Length: %d\r\n\r\n%s"
                    .formatted(status, head, body.length(), body)));
  }

  private static void assertRetried(
      DeliveryOutcome outcome, int status, String remark, String kept) {
    assertThat(outcome).isInstanceOf(DeliveryOutcome.Transient.class);
    assertThat(outcome.httpStatus()).isEqualTo(status);
    assertThat(outcome.detail()).contains(remark);
    assertThat(requireNonNull(outcome.response()).body()).asString(UTF_8).startsWith(kept);
  }

  private static void assertDelivered(DeliveryOutcome outcome, int status) {
    assertThat(outcome).isEqualTo(new DeliveryOutcome.Delivered("HTTP " + status));
  }

  @ParameterizedTest
  @ValueSource(strings = {"[200, 302]", "['200', '302']", "'200, 302'", "302"})
  void aListedRedirectIsDeliveredAndNotFollowed(String statuses) throws Exception {
    assertDelivered(
        deliver("success: {statuses: " + statuses + "}", 302, "", "Location: /next"), 302);
  }

  @Test
  void theListReplacesTheDefaults() throws Exception {
    String settings = "success: {statuses: [200, 410]}";

    assertRetried(deliver(settings, 202, "queued"), 202, "not in success.statuses", "queued");
    assertDelivered(deliver(settings, 410, ""), 410);
    assertThat(deliver(settings, 413, "")).isEqualTo(new DeliveryOutcome.Permanent("HTTP 413"));
  }

  @Test
  void anErrorInTheBodyOfA200IsRetriedAndKeptButNotQuoted() throws Exception {
    String body = "{\"ok\":false,\"error\":\"no_channel\"}";

    DeliveryOutcome outcome = deliver(OK, 200, body, "Retry-After: 7");

    assertRetried(outcome, 200, "success.when is false", body);
    assertThat(outcome)
        .isEqualTo(
            new DeliveryOutcome.Transient(
                "HTTP 200: success.when is false", Duration.ofSeconds(7)));
    assertDelivered(deliver(OK, 200, "{\"ok\":true}"), 200);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"private":1}    | there is no field "ok"
          private          | neither JSON nor a form
          {"ok":"private"} | the result is a string, not true or false
          """)
  void aConditionThatFailsIsRetried(String body, String reason) throws Exception {
    DeliveryOutcome outcome = deliver(OK, 200, body);

    assertRetried(outcome, 200, reason, body);
    assertThat(outcome.detail()).doesNotContain("private");
  }

  @Test
  void readsHeadersInAnyCaseAndText() throws Exception {
    String settings =
        "success: {when: 'response.headers[\"X-RESULT\"] == \"done\" && response.text == \"1\"'}";

    assertDelivered(deliver(settings, 200, "1", "x-Result: done"), 200);
    assertRetried(deliver(settings, 200, "0", "x-Result: done"), 200, "is false", "0");
  }

  @Test
  void readsACompressedBodyAndFailsOnOneItCannotDecode() throws Exception {
    String gzip = new String(ExpressionFixtures.gzip("{\"ok\":true}"), ISO_8859_1);

    assertDelivered(deliver(OK, 200, gzip, "Content-Encoding: gzip"), 200);
    assertRetried(deliver(OK, 200, "x", "Content-Encoding: br"), 200, "cannot be decompressed", "");
  }

  @Test
  void onlyAResponseThatInflatesToALargeOneWaitsForThePool() throws Exception {
    String padded = "{\"ok\":true,\"n\":" + new Random(1).ints(30_000, 0, 4).boxed().toList() + "}";
    String gzip = new String(ExpressionFixtures.gzip(padded), ISO_8859_1);
    var large = new FutureTask<>(() -> deliver(OK, 200, gzip, "Content-Encoding: gzip"));
    try (var _ = new BusyPool()) {
      Thread attempt = Thread.ofPlatform().daemon().start(large);

      await().until(() -> Arrays.toString(attempt.getStackTrace()).contains("CostlyWorkPool"));
      assertDelivered(deliver(OK, 200, "{\"ok\":true}"), 200);
      assertThat(large.isDone()).isFalse();
    }
    assertDelivered(large.get(), 200);
  }

  @Test
  void aConditionSeesOtherStatusesOnlyIfTheyAreListedOrItTestsTheStatus() throws Exception {
    assertRetried(deliver("success: {when: '!has(response.body.error)'}", 502, ""), 502, "", "");

    String byStatus = "success: {when: 'response.status in [200, 409]'}";
    assertDelivered(deliver(byStatus, 409, ""), 409);
    assertRetried(deliver(byStatus, 500, "boom"), 500, "", "boom");
    assertThat(deliver(byStatus, 410, "")).isInstanceOf(DeliveryOutcome.Permanent.class);

    String both =
        "success: {statuses: [410], when: 'response.status > 0 && response.text == \"a\"'}";
    assertDelivered(deliver(both, 410, "a"), 410);
    assertRetried(deliver(both, 410, "b"), 410, "is false", "b");
    assertRetried(deliver(both, 200, "a"), 200, "not in success.statuses", "a");
  }

  @Test
  void aTruncatedResponseIsRetriedEvenIfItsStartWouldPass() throws Exception {
    String settings = "timeout: 2s, success: {when: 'response.text.startsWith(\"ok\")'}";
    String start = "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nok";
    String remark = "needs the whole response";

    assertDelivered(deliver(settings, 200, "ok".repeat(32 << 10)), 200);
    assertRetried(deliver(settings, 200, "ok".repeat(32 << 10) + "!"), 200, remark, "okok");
    ScriptedHttp1Server.Script closes =
        (_, wire) -> {
          wire.write(start);
          wire.close();
        };
    assertRetried(deliver(settings, closes), 200, remark, "ok");
    ScriptedHttp1Server.Script stalls =
        (_, wire) -> {
          wire.write(start);
          wire.awaitDisconnect();
        };
    assertRetried(deliver(settings, stalls), 200, remark, "ok");
  }

  @Test
  void aCompressedBodyThatBreaksOffOrInflatesTooMuchIsRetried() throws Exception {
    String settings = "success: {when: 'response.text.startsWith(\"ok\")'}";
    String whole = new String(ExpressionFixtures.gzip("ok".repeat(100)), ISO_8859_1);
    String huge = new String(ExpressionFixtures.gzip("ok".repeat(8 << 20)), ISO_8859_1);

    for (String body : List.of(whole.substring(0, whole.length() - 9), huge)) {
      assertRetried(
          deliver(settings, 200, body, "Content-Encoding: gzip"), 200, "inflates too much", "");
    }
  }

  /**
   * Responds over HTTP/2 with a 200 whose body is {@code {"ok":true}} and {@code padding} spaces.
   */
  private static DeliveryOutcome deliverOverHttp2(
      @Nullable Integer declaredLength, int padding, boolean isReset) throws InterruptedException {
    var head = new ByteArrayOutputStream();
    head.writeBytes(ScriptedHttp2Server.OK);
    if (declaredLength != null) {
      byte[] digits = declaredLength.toString().getBytes(UTF_8);
      // An HPACK literal for the static name content-length.
      head.writeBytes(new byte[] {0x0f, 0x0d, (byte) digits.length});
      head.writeBytes(digits);
    }
    byte[] body = ("{\"ok\":true}" + " ".repeat(padding)).getBytes(UTF_8);
    ScriptedHttp2Server.Script script =
        wire -> {
          wire.settings();
          int stream = wire.awaitRequest();
          wire.write(HEADERS, END_HEADERS, stream, head.toByteArray());
          for (int at = 0; at < body.length; at += 16_384) {
            wire.write(
                DATA, 0, stream, Arrays.copyOfRange(body, at, Math.min(at + 16_384, body.length)));
          }
          if (isReset) {
            wire.write(RST_STREAM, 0, stream, ScriptedHttp2Server.number(0));
          } else {
            wire.write(DATA, END_STREAM, stream, ScriptedHttp2Server.NOTHING);
          }
          wire.awaitDisconnect();
        };
    try (var server = new ScriptedHttp2Server(script);
        Sink sink = sink(server.url(), OK + ", http-version: h2c, timeout: 5s")) {
      return sink.deliver(TestAttempts.of(1, new byte[1]));
    }
  }

  @Test
  void anHttp2ResponseCountsOnlyIfItIsWhole() throws Exception {
    String remark = "needs the whole response";

    assertDelivered(deliverOverHttp2(11, 0, false), 200);
    assertDelivered(deliverOverHttp2(null, 60_000, false), 200);
    assertRetried(deliverOverHttp2(null, 70_000, false), 200, remark, "{");
    assertRetried(deliverOverHttp2(null, 0, true), 200, remark, "{");
    assertRetried(deliverOverHttp2(99, 0, false), 200, remark, "");
  }

  @Test
  void aCostlyConditionIsStopped() throws Exception {
    String settings = "success: {when: 'response.body.all(a, response.body.all(b, a == b))'}";

    assertRetried(deliver(settings, 200, "[" + "1,".repeat(5000) + "1]"), 200, "steps", "[1,");
  }

  @Test
  void credentialsInAKeptResponseAreMasked() throws Exception {
    assertRetried(
        deliver(OK + ", bearer-token: t0ps3cret", 200, "bad t0ps3cret"), 200, "", "bad (hidden)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          success: {statuses: [99]}                           | success.statuses must be 200 to 599
          success: {statuses: [2xx]}                          | success.statuses[0] is not a whole number
          success: {statuses: [409]}, permanent-statuses: 409 | both have 409
          success: {status: 200}                              | success.status is not a known setting
          success: 200                                        | statuses, when
          success: [200, 302]                                 | write success: {statuses: [200]}
          success: {statuses: []}                             | success.statuses must not be empty
          success: {when: 'response.status == "200"'}         | the status is a number
          success: {when: 'response.status in [200, "204"]'}  | the status is a number
          success: {when: body.ok}                            | use response.status, response.headers
          success: {when: response.json.ok}                   | response has only status, headers, body, text
          success: {when: response.text}                      | never true or false
          success: {when: ' '}                                | success.when must be an expression
          """)
  void invalidSettingsAreRefusedByName(String settings, String error) {
    assertThatThrownBy(() -> sink("http://127.0.0.1/", settings)).hasMessageContaining(error);
  }

  @Test
  void anEmptySectionMeansTheDefault() throws Exception {
    assertDelivered(deliver("success: {}", 202, ""), 202);
  }
}
