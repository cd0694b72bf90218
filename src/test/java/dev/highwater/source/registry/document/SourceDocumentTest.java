package dev.highwater.source.registry.document;

import static dev.highwater.source.registry.RegistryRig.document;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.highwater.source.registry.SourceChangeOutcome.Invalid;
import dev.highwater.source.registry.document.SourceDocument.InvalidDocumentException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests strict parsing and flattening of source documents. */
@Tag("fast")
class SourceDocumentTest {
  private static Invalid invalid(String json) {
    return invalid(document(json));
  }

  private static Invalid invalid(byte[] json) {
    var thrown =
        assertThatExceptionOfType(InvalidDocumentException.class)
            .isThrownBy(() -> SourceDocument.parse(json));
    thrown.withMessageNotContaining("canary");
    return thrown.actual().invalid();
  }

  @Test
  void flattensToPropertyKeys() throws Exception {
    var flat =
        SourceDocument.parse(
                document(
                    "{'a': 1.50, 'b': {'c-d': true, 'x.y': 'z'}, 'e': ['f', {'g': 9e2}], 'h': [],"
                        + " 'i': {}}"))
            .flat();
    assertThat(flat)
        .isEqualTo(
            Map.of(
                "a", "1.50", "b.c-d", true, "b[x.y]", "z", "e[0]", "f", "e[1].g", "9e2", "h", "",
                "i", ""));
  }

  @Test
  void rejectsAnythingButOneObject() {
    for (String json :
        new String[] {
          "",
          "[]",
          "1",
          "'canary'",
          "{",
          "{'a': canary}",
          "{'a': 1} {'b': 2}",
          "{'a': 1} canary",
          "{'a': 1,}",
          "\u00ff"
        }) {
      assertThat(invalid(json).key()).as(json).isEmpty();
    }
    assertThat(invalid(new byte[] {'{', '"', (byte) 0xC3, '"', ':', '1', '}'}).key()).isEmpty();
  }

  @Test
  void rejectsDuplicateKeysInAnySpelling() {
    assertThat(invalid("{'jwt': {'body': 1, 'body': 2}}"))
        .isEqualTo(new Invalid("jwt.body", "is a duplicate key"));
    assertThat(invalid("{'max-body': 1, 'max_Body': 2}").key()).isEqualTo("max_Body");
    assertThat(invalid("{'sinks': [{'url': 1, 'url': 'canary'}]}").key()).isEqualTo("sinks[0].url");
  }

  @Test
  void nullAndBracketsAreRefusedWithTheirKey() {
    assertThat(invalid("{'jwt': {'canary': null}}").key()).isEqualTo("jwt.(hidden)");
    assertThat(invalid("{'jwt': {'secrets[0]': 'canary'}}").key()).isEqualTo("jwt");
    assertThat(invalid("{'" + "x".repeat(201) + "': 1}").problem()).contains("longer than 200");
  }

  @Test
  void aSubmittedNullIsLeftOutUnlessItIsAnEntryOfAListOrAClaim() throws Exception {
    assertThat(SourceDocument.withoutNulls("{\"a\":[{\"b\":null}],\"c\":null}".getBytes(UTF_8)))
        .asString(UTF_8)
        .isEqualTo("{\"a\":[{}]}");
    for (String json : List.of("{\"a\":[null]}", "{\"jwt\":{\"claims\":{\"sub\":null}}}")) {
      assertThatThrownBy(() -> SourceDocument.withoutNulls(json.getBytes(UTF_8)))
          .hasMessageContaining("is null");
    }
  }

  @Test
  void depthSizeAndCountsAreBounded() {
    assertThat(invalid("{'a':" + "{'a':".repeat(10_000)).problem())
        .contains("nested deeper than 16");
    assertThat(invalid("{'a': '" + "x".repeat(SourceDocument.MAX_BYTES) + "'}").problem())
        .contains("at most 65536 are allowed");
    assertThat(invalid("{'a': [" + "1,".repeat(256) + "1]}").problem())
        .isEqualTo("has more than 256 entries");
    assertThat(invalid("{'a': [" + "{},".repeat(64) + "{}]}").problem())
        .isEqualTo("has more than 64 entries");
    assertThat(invalid("{'a': [1, [2]]}").problem()).startsWith("is a nested list");
    String list = "{'b': [" + "1,".repeat(255) + "1]}";
    assertThat(invalid("{'a': [" + (list + ",").repeat(9) + "1]}").problem())
        .isEqualTo("has more than 2000 values");
  }

  @Test
  void decodesStringEscapes() throws Exception {
    assertThat(SourceDocument.parse("{\"a\": \"\\u00e9\\n\"}".getBytes(UTF_8)).flat())
        .containsEntry("a", "\u00e9\n");
  }
}
