package dev.highwater.rules.expression;

import static dev.highwater.rules.expression.ExpressionFixtures.evaluate;
import static dev.highwater.rules.expression.ExpressionFixtures.hook;
import static dev.highwater.rules.expression.ExpressionFixtures.input;
import static dev.highwater.rules.expression.ExpressionFixtures.source;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An expression fails if it reads text that could not be decoded, and only then. */
@Tag("fast")
class UndecodedTextTest {
  private static final String JSON = "application/json";
  private static final String FORM = "application/x-www-form-urlencoded";
  private static final String PART = "--X\r\nContent-Disposition: form-data; name=%s\r\n\r\n%s\r\n";

  @Test
  void onlyTheFieldWithTheBadByteFails() throws Exception {
    for (ExpressionInput hook :
        List.of(
            latin1("{\"id\":\"a\",\"city\":\"Köln\"}", JSON),
            latin1("{\"id\":\"a\",\"city\":\"Köln\"" + " ".repeat(300_000) + "}", JSON),
            latin1("id=a&city=K%F6ln", FORM),
            latin1("payload={\"id\":\"a\",\"city\":\"K%F6ln\"}", FORM),
            latin1("payload={\"id\":\"a\"}&city=K%F6ln", FORM),
            latin1(
                PART.formatted("id", "a") + PART.formatted("city", "Köln") + "--X--",
                "multipart/form-data; boundary=X"))) {
      assertFails("body.city == 'Köln'", hook);
      assertFails("{'c': envelope.city}", hook);
      assertThat(evaluate("body.id", hook)).isEqualTo("a");
    }
  }

  @Test
  void namesTextAndEncodedJsonFailToo() {
    assertFails("'straße' in body", latin1("{\"straße\":1}", JSON));
    assertFails("body.contains('Köln')", latin1("in Köln", "text/plain"));
    assertThatThrownBy(() -> evaluate("fromJson(base64.decode('Ikv2bG4i'))", input("{}")))
        .isInstanceOf(ExpressionException.class);
  }

  @Test
  void onlyTheParameterWithTheBadByteFails() throws Exception {
    var hook =
        new ExpressionInput(
            source("{type: github, secrets: [s], sinks: [{name: a, type: http}]}"),
            hook("id=a&city=K%F6ln", new byte[0]));

    assertFails("query.city == 'Köln'", hook);
    assertThat(evaluate("query.id", hook)).isEqualTo("a");
  }

  @Test
  void aNamedCharsetAndAReplacementCharacterThatWasSentAreRead() throws Exception {
    assertThat(evaluate("body.c", latin1("{\"c\":\"ö\"}", JSON + "; charset=iso-8859-1")))
        .isEqualTo("ö");
    assertThat(evaluate("body.c", input("{\"c\":\"\uFFFD\"}"))).isEqualTo("\uFFFD");
    assertThat(evaluate("body.c", latin1("c=%EF%BF%BD", FORM))).isEqualTo("\uFFFD");
  }

  private static void assertFails(String expression, ExpressionInput hook) {
    assertThatThrownBy(() -> evaluate(expression, hook))
        .isInstanceOf(ExpressionException.class)
        .hasMessageContaining("not in the request's charset");
  }

  private static ExpressionInput latin1(String body, String type) {
    return input(body.getBytes(ISO_8859_1), "content-type", type);
  }
}
