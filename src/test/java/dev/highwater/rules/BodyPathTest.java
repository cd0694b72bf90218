package dev.highwater.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.highwater.body.LazyDecodedBody;
import dev.highwater.hook.Headers;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("fast")
class BodyPathTest {
  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "$.id | {\"id\":\"a\"} | a",
        "id | {\"id\":\"a\"} | a",
        "$.data.id | {\"data\":{\"x\":1,\"id\":7}} | 7",
        "$['data']['i d'] | {\"data\":{\"i d\":true}} | true",
        "$.items[1].id | {\"items\":[{\"id\":1},{\"id\":2}]} | 2",
        "fields['Amount (USD)'] | {\"fields\":{\"Amount (USD)\":5}} | 5",
        "$[\"a (b)\"].c | {\"a (b)\":{\"c\":5}} | 5",
        "f[größe] | {\"f[größe]\":\"L\"} | L",
        "$[0] | [\"é\"] | é",
        "$ | \"whole\" | whole",
        "$.id | {\"id\":12345678901234567890123} | 12345678901234567890123",
        "$.id | {\"id\":\"a\",\"id\":\"b\"} | b",
      })
  void readsStringsNumbersAndBooleans(String path, String body, String value) {
    assertThat(BodyPath.parse(path).select(Headers.none(), bytes(body))).isEqualTo(value);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "$.id | {}",
        "$.id | {\"id\":null}",
        "$.id | {\"id\":{}}",
        "$.id | {\"id\":[1]}",
        "$.data.id | {\"data\":3}",
        "$.items[1] | {\"items\":[1]}",
        "$.id | []",
        "$.id | null",
        "$.id | {\"id\":\"a\"",
        "$.id | {id:1}",
        "$.id | a=1&b=2",
      })
  void returnsNullWithoutAScalarAtThePath(String path, String body) {
    assertThat(BodyPath.parse(path).select(Headers.none(), bytes(body))).isNull();
  }

  @Test
  void returnsNullForEmptyOrBinaryBodies() {
    assertThat(BodyPath.parse("$.id").select(Headers.none(), new byte[0])).isNull();
    assertThat(BodyPath.parse("$.id").select(Headers.none(), new byte[] {(byte) 0xFF, 0, 1}))
        .isNull();
  }

  @Test
  void findsAValueOnBothSidesOfTheTreeLimit() {
    byte[] body = bytes("{\"id\":7}" + " ".repeat(LazyDecodedBody.MAX_TREE_BYTES));
    for (int size :
        new int[] {LazyDecodedBody.MAX_TREE_BYTES, LazyDecodedBody.MAX_TREE_BYTES + 1}) {
      assertThat(BodyPath.parse("$.id").select(Headers.none(), Arrays.copyOf(body, size)))
          .isEqualTo("7");
    }
  }

  @Test
  void returnsNullAboveTheDepthLimit() {
    String deep = "{\"id\":7,\"x\":" + "[".repeat(10_000) + "]".repeat(10_000) + "}";
    assertThat(BodyPath.parse("$.id").select(Headers.none(), bytes(deep))).isNull();
    String fits = "{\"id\":7,\"x\":" + "[".repeat(63) + "]".repeat(63) + "}";
    assertThat(BodyPath.parse("$.id").select(Headers.none(), bytes(fits))).isEqualTo("7");
  }

  @Test
  void aPathAsJqWritesItIsToldToDropItsDot() {
    assertThatThrownBy(() -> BodyPath.parse(".action")).hasMessageContaining("leave the dot out");
  }
}
