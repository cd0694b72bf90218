package dev.highwater.source;

import static dev.highwater.source.FormRequests.idsIn;
import static dev.highwater.source.FormRequests.keyOrNull;
import static dev.highwater.source.FormRequests.passes;
import static dev.highwater.source.FormRequests.sourceWith;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.hook.DedupeKey;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** However a path and a list are spelled, every event counts. Each event is named by its id. */
@Tag("fast")
class BatchSpellingsTest {
  private static final List<String> PATHS =
      List.of("e.0.id", "e[0].id", "$.e[0].id", "e[0][id]", "$['e'][0]['id']", "$['e[0][id]']");

  enum Format {
    JSON(ids -> "{\"e\":" + array(ids) + "}"),
    JSON_IN_A_FIELD(ids -> "e=" + array(ids)),
    PAYLOAD(ids -> "payload={\"e\":" + array(ids) + "}"),
    PHP_FIELDS(ids -> fields("e[%d][id]=%s", ids)),
    SPRING_FIELDS(ids -> fields("e[%d].id=%s", ids)),
    DOTTED_FIELDS(ids -> fields("e.%d.id=%s", ids)),
    NUMBERED_JSON_FIELDS(ids -> fields("e[%d]={\"id\":\"%s\"}", ids)),
    LINES(ids -> join(ids, "{\"e\":[{\"id\":\"x\"},{\"id\":\"%s\"}]}", "\n")),
    ARRAY_OF_LISTS(ids -> "[{\"e\":" + array(ids) + "}]");

    @SuppressWarnings("ImmutableEnumChecker")
    private final Function<List<String>, String> writer;

    Format(Function<List<String>, String> writer) {
      this.writer = writer;
    }

    String of(String... ids) {
      return writer.apply(List.of(ids));
    }
  }

  static Stream<Arguments> spellings() {
    return PATHS.stream()
        .flatMap(path -> Stream.of(Format.values()).map(format -> Arguments.of(path, format)));
  }

  @ParameterizedTest
  @MethodSource("spellings")
  void eachEventHasItsId(String path, Format format) {
    assertThat(idsIn(format.of("p", "q", "r"), "event-id: {body: \"" + path + "\"}"))
        .containsSubsequence("p", "q", "r");
  }

  @ParameterizedTest
  @MethodSource("spellings")
  void aFilterSeesEachEventInEverySpellingOfThePath(String path, Format format) {
    Source source = sourceWith("event-id: {body: \"" + path + "\"}");

    for (String rule : PATHS) {
      assertThat(passes(source, format.of("p", "q"), rule, "q")).as(rule).isTrue();
      assertThat(passes(source, format.of("p", "q"), rule, "r")).as(rule).isFalse();
    }
  }

  @ParameterizedTest
  @MethodSource("spellings")
  void aBatchWithANewEventIsNoDuplicate(String path, Format format) {
    String key = "{body: \"" + path + "\"}";
    DedupeKey seen = keyOrNull(key, format.of("p", "q"));

    // A key does not enter an array by itself.
    assertThat(seen == null).isEqualTo(format == Format.ARRAY_OF_LISTS);
    if (seen != null) {
      assertThat(seen)
          .isEqualTo(keyOrNull(key, format.of("p", "q")))
          .isNotEqualTo(keyOrNull(key, format.of("p")))
          .isNotEqualTo(keyOrNull(key, format.of("p", "r")));
    }
  }

  private static String array(List<String> ids) {
    return "[" + join(ids, "{\"id\":\"%s\"}", ",") + "]";
  }

  private static String join(List<String> ids, String template, String separator) {
    return ids.stream()
        .map(id -> template.replace("%s", id))
        .collect(Collectors.joining(separator));
  }

  private static String fields(String template, List<String> ids) {
    return IntStream.range(0, ids.size())
        .mapToObj(i -> template.replace("%d", "" + i).replace("%s", ids.get(i)))
        .collect(Collectors.joining("&"));
  }
}
