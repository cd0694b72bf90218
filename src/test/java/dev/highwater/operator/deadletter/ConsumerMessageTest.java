package dev.highwater.operator.deadletter;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("fast")
class ConsumerMessageTest {

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '`',
      textBlock =
          """
          {"error": "no plan"} => no plan
          {"error": {"code": "bad_request", "message": "no plan"}} => no plan; bad_request
          {"timestamp": "2026-01-01T00:00:00Z", "error": "Bad Request", "message": "", "path": "/x"} => Bad Request
          {"title": "Invalid", "detail": "no plan", "instance": "/1"} => no plan; Invalid
          {"detail": [{"loc": ["body"], "msg": "no plan"}]} => no plan; body
          {"errors": ["no plan", "no price"]} => no plan; no price
          {"error": "invalid_grant", "error_description": "no plan"} => no plan; invalid_grant
          {"message": "no plan", "trace": "at com.example.Cut => no plan
          "no plan" => no plan
          {"plan": ["is missing"]} => {"plan": ["is missing"]}
          [ERROR] no plan => [ERROR] no plan
          <html><head><title>502 Bad Gateway</title></head><body>nginx</body></html> => 502 Bad Gateway
          <!DOCTYPE html><title>Error</title><pre>Error: no &#39;plan&#39;<br> at x.js:1</pre> => Error: no 'plan'
          <Error><Message>no plan</Message></Error> => no plan
          """)
  void theMessageIsTakenOutOfTheUsualErrorBodies(String body, String message) {
    assertThat(ConsumerMessage.in(body)).isEqualTo(message);
  }

  @Test
  void aStackTraceIsReducedToItsError() {
    assertThat(ConsumerMessage.in("\nTypeError: no plan\n  at x.js:1"))
        .isEqualTo("TypeError: no plan");
    assertThat(
            ConsumerMessage.in("Traceback (most recent call last):\n  File x\nKeyError: 'plan'\n"))
        .isEqualTo("KeyError: 'plan'");
    assertThat(ConsumerMessage.in(" \n")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '`',
      textBlock =
          """
          order 1234 not found. => order … not found.
          no customer 'cus_NffrFeUfNVbHib' => no customer '…'
          request 0198c0de-7f3a-4abc-8def-abcdefabcdef failed => request … failed
          locked at 2026-03-02T09:14:07.102+01:00 => locked at …
          locked since Mon, 02 Mar 2026 09:14:07 GMT => locked since … GMT
          jane@example.com owes $12.50 => … owes $…
          GET /orders/7/items: ids 1, 2, 3 => GET /orders/…/items: ids …
          customer_id is required by OrderService => customer_id is required by OrderService
          订单123不存在 => 订单…不存在
          """)
  void idsNumbersAndTimesDoNotTellFaultsApart(String message, String pattern) {
    assertThat(ConsumerMessage.patternOf(message)).isEqualTo(pattern);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " <> ",
      quoteCharacter = '`',
      textBlock =
          """
          address1 is required <> address2 is required
          upstream returned 429 <> upstream returned 503
          failed with SQLSTATE 23505 <> failed with SQLSTATE 40P01
          ORA-00942 <> ORA-00001
          {"message": "Failed", "code": "card_declined"} <> {"message": "Failed", "code": "no_plan"}
          {"message": "Failed", "code": 1001} <> {"message": "Failed", "code": 1002}
          {"error": "Invalid", "details": "no plan"} <> {"error": "Invalid", "details": "no price"}
          {"message": "Invalid", "errors": [{"field": "plan"}]} <> {"message": "Invalid", "errors": [{"field": "price"}]}
          {"title": "Invalid", "errors": {"plan": ["is missing"]}} <> {"title": "Invalid", "errors": {"price": ["is missing"]}}
          {"detail": [{"loc": ["plan"], "msg": "Required"}]} <> {"detail": [{"loc": ["price"], "msg": "Required"}]}
          {"message": "Invalid:\\n no plan"} <> {"message": "Invalid:\\n no price"}
          {"error": "Failed\\n at X\\nCaused by: timeout"} <> {"error": "Failed\\n at X\\nCaused by: deadlock"}
          <html><title>Error</title><h1>No plan</h1> <> <html><title>Error</title><h1>No price</h1>
          """)
  void responsesThatNameDifferentCausesHaveDifferentPatterns(String one, String other) {
    assertThat(ConsumerMessage.patternOf(ConsumerMessage.in(one)))
        .isNotEqualTo(ConsumerMessage.patternOf(ConsumerMessage.in(other)));
  }

  @Test
  void aCauseCountsAlsoAtTheEndOfALongMessage() {
    String start = "failed ".repeat(ConsumerMessage.MAX_LENGTH);
    assertThat(ConsumerMessage.patternOf(start + "no plan")).endsWith("no plan");
  }

  @Test
  void theLongestResponseGivesAShortPattern() {
    assertThat(ConsumerMessage.patternOf("1 ".repeat(2048))).isEqualTo("… ");
    assertThat(ConsumerMessage.in("[".repeat(4096))).startsWith("[");
    assertThat(ConsumerMessage.cut("😀".repeat(1000)))
        .isEqualTo("😀".repeat(ConsumerMessage.MAX_LENGTH) + "…");
  }
}
