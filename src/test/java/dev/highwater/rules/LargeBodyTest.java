package dev.highwater.rules;

import static dev.highwater.rules.expression.ExpressionFixtures.input;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.body.LazyDecodedBody;
import dev.highwater.body.PathSteps;
import dev.highwater.hook.Headers;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Filters and order keys on JSON that is too large to be parsed into a tree. */
class LargeBodyTest {
  private static final Headers FORM =
      Headers.of("Content-Type", "application/x-www-form-urlencoded");
  private static final String PADDING = " ".repeat(LazyDecodedBody.MAX_TREE_BYTES);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'a':1,'b':{'a':3},'a':2.50}",
        "{'a':{'b':1},'a':{'0':true,'-1':'São'}}",
        "{'a':[1,2,3],'a':[null,[1e3,12345678901234567890123]]}",
        "{'a':[{'b':false}],'b':4294967296}",
        "{'a':[],'b':null}",
        "[{'a':-0},{}]",
        "'text'"
      })
  void sizeDoesNotChangeWhatAPathFinds(String json) {
    LazyDecodedBody small = view(json);
    LazyDecodedBody large = view(PADDING + json);
    for (String text :
        "$ a b a.b a.0 a.0.b a.1 a.2 a.-1 a.-3 a.-1.-1 a.-1.-2 0.a -1".split(" ", -1)) {
      BodyPath path = BodyPath.parse(text);
      assertThat(path.select(large)).as(text).isEqualTo(path.select(small));
    }
  }

  @Test
  void aLargeGitHubHookIsFilteredAsJsonAndAsAForm() {
    String json = "{\"x\":\"" + "x".repeat(20 << 20) + "\",\"action\":\"opened\"}";
    for (String body : List.of(json, "payload=" + URLEncoder.encode(json, UTF_8))) {
      var view = new LazyDecodedBody(FORM, body.getBytes(UTF_8));
      assertThat(actionIs("opened").matches(input(FORM, view))).isTrue();
      assertThat(actionIs("closed").matches(input(FORM, view))).isFalse();
      assertThat(BodyPath.parse("x").select(view).isUnreadable()).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "<a/>", "{'action':1", "{'action':", "[1,", "{'action':1} x"})
  void aLargeBodyThatIsNotJsonPassesTheFilter(String body) {
    assertThat(actionIs("opened").matches(input(Headers.none(), view(PADDING + " " + body))))
        .isTrue();
  }

  @Test
  void theNumberOfPassesIsBounded() {
    LazyDecodedBody view = view(PADDING + "{'a0':1}");
    for (int i = 0; i <= 64; i++) {
      assertThat(view.select(PathSteps.of("a" + i)).isUnreadable()).isEqualTo(i == 64);
    }
    assertThat(view.select(PathSteps.of("a0")).text()).isEqualTo("1");
  }

  private static HookFilter actionIs(String action) {
    return FilterSettings.extractFrom(Map.of("filter[0].body", "$.action", "filter[0].in", action))
        .filter();
  }

  private static LazyDecodedBody view(String json) {
    return new LazyDecodedBody(Headers.none(), json.replace('\'', '"').getBytes(UTF_8));
  }
}
