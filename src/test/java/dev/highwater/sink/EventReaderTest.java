package dev.highwater.sink;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.hook.Headers;
import dev.highwater.source.config.YamlSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("fast")
class EventReaderTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [{"id":"a","type":"open"}]                            | a | open
          [{"id":"a","type":"open"},{"id":"b","type":"open"}]   |   | open
          [{"id":"a","type":"open"},{"id":"b","type":"bounce"}] |   |
          []                                                    |   |
          not json                                              |   |
          """)
  void aBatchHasOnlyWhatAllItsEventsShare(String body, @Nullable String id, @Nullable String type) {
    var source = YamlSource.of("type: none, event-id: {body: 0.id}, event-type: {body: 0.type}");
    var attempt =
        TestAttempts.of(1, body.getBytes(UTF_8), Headers.of("content-type", "application/json"));

    assertThat(EventReader.of(source).read(attempt.received()))
        .isEqualTo(new EventReader.Event(id, type));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"type":"mail","e":[{"id":"a"},{"id":"a","file":"LARGE"}]} | mail
          {"type":"mail","e":[{"id":"a"},{"id":                      |
          {"type":"mail","e":[{"id":"a"}]} {bad} {"type":"sms"}      |
          """)
  void aBatchThatCannotBeReadToItsEndHasOnlyWhatIsOutsideItsList(
      String text, @Nullable String type) {
    var source = YamlSource.of("type: none, event-id: {body: e.0.id}, event-type: {body: type}");
    byte[] body = text.replace("LARGE", "x".repeat(1_100_000)).getBytes(UTF_8);

    assertThat(EventReader.of(source).read(TestAttempts.of(1, body).received()))
        .isEqualTo(new EventReader.Event(null, type));
  }

  @ParameterizedTest
  @CsvSource({
    "id, type, id=1&type=a, 1, a",
    "id, type, id=1&type=a&id=2&type=b, ,",
    "id.0, type.0, id[0]=1&type[0]=a, 1, a",
    "id.0, type.0, id[]=1&type[]=a&id[]=2&type[]=b, ,"
  })
  void aFormOfSeveralEventsIsNotNamedAfterOne(
      String idPath, String typePath, String form, @Nullable String id, @Nullable String type) {
    var source =
        YamlSource.of(
            "type: none, event-id: {body: %s}, event-type: {body: %s}".formatted(idPath, typePath));
    var attempt =
        TestAttempts.of(
            1,
            form.getBytes(UTF_8),
            Headers.of("content-type", "application/x-www-form-urlencoded"));

    assertThat(EventReader.of(source).read(attempt.received()))
        .isEqualTo(new EventReader.Event(id, type));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"opens":[{"id":1}],"clicks":[]}         | 1
          {"opens":[{"id":1}],"clicks":[{"id":2}]} |
          opens[0][id]=1&account[name]=a           | 1
          opens[0][id]=1&views[0][id]=2            |
          """)
  void aBatchWithAnEventInASecondListIsNotNamedAfterTheFirst(String body, @Nullable String id) {
    var source =
        YamlSource.of(
            "type: none, event-id: {body: opens.0.id}, dedupe: {join: [{body: opens.0.id}, {body: clicks.0.id}]}");
    String type = body.startsWith("{") ? "json" : "x-www-form-urlencoded";
    var attempt =
        TestAttempts.of(1, body.getBytes(UTF_8), Headers.of("content-type", "application/" + type));

    assertThat(EventReader.of(source).read(attempt.received()).id()).isEqualTo(id);
  }
}
