package dev.highwater.rules;

import static dev.highwater.rules.expression.ExpressionFixtures.input;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.highwater.hook.Headers;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("fast")
class HookFilterTest {
  private static final long SEED = 20_261_217L;

  private static final Headers PUSH = Headers.of("X-GitHub-Event", "push");
  private static final String BODY =
      "{\"action\":\"opened\",\"n\":7,\"ok\":true,\"repo\":{\"name\":\"acme/shop\"},\"none\":null}";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "header | x-github-event | in      | push              | true",
        "header | X-GITHUB-EVENT | in      | ping, push        | true",
        "header | x-github-event | in      | ping              | false",
        "header | x-github-event | in      | Push              | false",
        "header | x-github-event | not-in  | ping              | true",
        "header | x-github-event | not-in  | ping, push        | false",
        "header | x-other        | in      | push              | false",
        "header | x-other        | not-in  | push              | true",
        "header | x-other        | exists  | false             | true",
        "header | x-github-event | exists  | false             | false",
        "header | x-github-event | matches | pu*               | true",
        "body   | $.action       | in      | opened            | true",
        "body   | $.action       | in      | closed            | false",
        "body   | $.n            | in      | 7                 | true",
        "body   | $.ok           | in      | true              | true",
        "body   | $.repo.name    | matches | acme/*            | true",
        "body   | $.repo.name    | matches | *shop, other      | true",
        "body   | $.repo.name    | matches | *other*           | false",
        "body   | $.repo         | exists  | true              | true",
        "body   | $.none         | exists  | true              | false",
        "body   | $.missing      | not-in  | x                 | true",
      })
  void evaluatesEachCondition(
      String of, String selector, String test, String value, boolean holds) {
    HookFilter filter = filter("filter[0]." + of, selector, "filter[0]." + test, value);
    assertThat(filter.matches(input(PUSH, BODY.getBytes(UTF_8)))).isEqualTo(holds);
  }

  @Test
  void allRulesMustHold() {
    HookFilter filter =
        filter(
            "filter[0].header",
            "x-github-event",
            "filter[0].in",
            "push",
            "filter[1].body",
            "$.action",
            "filter[1].in[0]",
            "opened",
            "filter[1].in[1]",
            "closed");
    assertThat(filter.matches(input(PUSH, BODY.getBytes(UTF_8)))).isTrue();
    assertThat(filter.matches(input(PUSH, "{\"action\":\"labeled\"}".getBytes(UTF_8)))).isFalse();
    assertThat(filter.matches(input(Headers.none(), BODY.getBytes(UTF_8)))).isFalse();
  }

  @Test
  void unreadableBodyMatches() {
    HookFilter filter = filter("filter[0].body", "$.action", "filter[0].in", "opened");
    byte[] large = ("{\"action\":\"" + "x".repeat(2 << 20) + "\"}").getBytes(UTF_8);
    assertThat(filter.matches(input(Headers.none(), large))).isTrue();
    assertThat(filter.matches(input(Headers.of("Content-Encoding", "gzip"), new byte[] {31, -117})))
        .isTrue();
    assertThat(
            filter.matches(
                input(
                    Headers.of("Content-Encoding", "Identity"),
                    "{\"action\":\"x\"}".getBytes(UTF_8))))
        .isFalse();
  }

  @Test
  void bodyOverAParserLimitMatches() {
    HookFilter filter = filter("filter[0].body", "$.action", "filter[0].in", "opened");
    String deep = "{\"x\":" + "[".repeat(80) + "]".repeat(80) + ",\"action\":\"closed\"}";
    String number = "{\"action\":\"closed\",\"n\":" + "1".repeat(2_000) + "}";
    assertThat(filter.matches(input(Headers.none(), deep.getBytes(UTF_8)))).isTrue();
    assertThat(filter.matches(input(Headers.none(), number.getBytes(UTF_8)))).isTrue();
    assertThat(
            filter.matches(
                input(
                    Headers.of("Content-Encoding", "identity", "Content-Encoding", "gzip"),
                    new byte[] {31, -117})))
        .isTrue();
  }

  @Test
  void aPathIsAbsentOnlyInABodyThatCanBeRead() {
    HookFilter in = filter("filter[0].body", "$.action", "filter[0].in", "opened");
    HookFilter notIn = filter("filter[0].body", "$.action", "filter[0].not-in", "opened");
    for (byte[] body : new byte[][] {new byte[0], "a=b".getBytes(UTF_8)}) {
      assertThat(in.matches(input(Headers.none(), body))).isFalse();
      assertThat(notIn.matches(input(Headers.none(), body))).isTrue();
    }
    assertThat(in.matches(input(Headers.none(), new byte[] {(byte) 0xFF, 0}))).isTrue();
  }

  @Test
  void otherSettingsAreLeftAlone() {
    Map<String, String> settings =
        new TreeMap<>(Map.of("url", "u", "filters", "x", "filter[0].header", "a"));
    settings.put("filter[0].exists", "true");
    FilterSettings read = FilterSettings.extractFrom(settings);
    assertThat(read.rest()).isEqualTo(Map.of("url", "u", "filters", "x"));
    assertThat(read.filter().rules()).hasSize(1);
    assertThat(FilterSettings.extractFrom(Map.of("url", "u")).filter()).isSameAs(HookFilter.ALL);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "filter[0].in=a                                       | filter[0]",
        "filter[0].header=a                                   | filter[0]",
        "filter[0].header=a;filter[0].body=$.b;filter[0].in=x | filter[0]",
        "filter[0].header=a;filter[0].in=x;filter[0].not-in=y | filter[0]",
        "filter[0].header=a b;filter[0].in=x                  | filter[0].header",
        "filter[0].body=$..x;filter[0].in=x                   | filter[0].body",
        "filter[0].body=$.[;filter[0].in=x                    | filter[0].body",
        "filter[0].header=a;filter[0].in=                     | filter[0].in",
        "filter[0].header=a;filter[0].in=x,,y                 | filter[0].in",
        "filter[0].header=a;filter[0].exists=may              | filter[0].exists",
        "filter[0].header=a;filter[0].in=x;filter[0].nope=1   | filter[0].nope",
        "filter[1].header=a;filter[1].in=x                    | filter[1].header",
        "filter=push                                          | filter",
      })
  void invalidSettingErrorNamesTheKey(String settings, String key) {
    Map<String, String> map = new TreeMap<>();
    for (String pair : settings.strip().split(";", -1)) {
      String[] parts = pair.split("=", 2);
      map.put(parts[0], parts[1]);
    }
    assertThatThrownBy(() -> FilterSettings.extractFrom(map))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(key + " ");
  }

  @ParameterizedTest
  @CsvSource({
    "a*b, ab, true",
    "a*b, axxb, true",
    "a*b, a, false",
    "ab*ba, aba, false",
    "*, x, true",
    "**, x, true",
    "a*b*c, a-b-c, true",
    "a*b*c, acb, false",
    "*b*, abc, true",
    "abc, abc, true",
    "abc, abcd, false"
  })
  void starMatchesAnyText(String pattern, String value, boolean matches) {
    assertThat(Glob.parse(pattern).matches(value)).isEqualTo(matches);
  }

  /** Naive searching would take minutes here. */
  @Test
  void worstCasePatternTakesLinearTime() {
    String half = "a".repeat(1 << 19);

    assertTimeoutPreemptively(
        Duration.ofMinutes(1),
        () -> {
          assertThat(Glob.parse("*" + half + "b*").matches(half + half)).isFalse();
          assertThat(Glob.parse("*" + half + "b*").matches(half + half + "b")).isTrue();
          assertThat(Glob.parse("*a".repeat(1 << 15) + "b*").matches(half)).isFalse();
        });
  }

  @Test
  void patternsMatchAsRegularExpressionsDo() {
    var random = new Random(SEED);
    for (int i = 0; i < 20_000; i++) {
      String pattern = randomText(random, "ab*", 8);
      String value = randomText(random, "ab", 12);
      assertThat(Glob.parse(pattern).matches(value))
          .as("%s and %s, round %d of seed %d", pattern, value, i, SEED)
          .isEqualTo(value.matches(pattern.replaceAll("\\*+", ".*")));
    }
  }

  private static String randomText(Random random, String letters, int maxLength) {
    var text = new StringBuilder();
    for (int i = random.nextInt(maxLength + 1); i > 0; i--) {
      text.append(letters.charAt(random.nextInt(letters.length())));
    }
    return text.toString();
  }

  @Test
  void equalPatternsGiveEqualFilters() {
    assertThat(filter("filter[0].header", "a", "filter[0].matches", "x*y*z"))
        .isEqualTo(filter("filter[0].header", "a", "filter[0].matches", "x*y*z"))
        .isNotEqualTo(filter("filter[0].header", "a", "filter[0].matches", "x*a*z"));
  }

  @Test
  void noBodyMakesAFilterThrow() {
    var random = new Random(SEED);
    HookFilter byBody =
        filter(
            "filter[0].body",
            "$.a[0].b",
            "filter[0].matches",
            "x*",
            "filter[1].header",
            "a",
            "filter[1].not-in",
            "y");
    for (int i = 0; i < 20_000; i++) {
      byte[] body = randomText(random, "{}[]\":,ab0-.eE\\u\ud800 \n", 40).getBytes(UTF_8);
      try {
        byBody.matches(input(Headers.of("a", randomText(random, "xy", 2)), body));
      } catch (RuntimeException | Error e) {
        throw new AssertionError("round %d of seed %d".formatted(i, SEED), e);
      }
    }
  }

  private static HookFilter filter(String... keysAndValues) {
    Map<String, String> settings = new TreeMap<>();
    for (int i = 0; i < keysAndValues.length; i += 2) {
      settings.put(keysAndValues[i], keysAndValues[i + 1]);
    }
    return FilterSettings.extractFrom(settings).filter();
  }
}
