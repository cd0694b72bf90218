package dev.highwater.source;

import static dev.highwater.source.FormRequests.FORM;
import static dev.highwater.source.FormRequests.bytes;
import static dev.highwater.source.FormRequests.idsIn;
import static dev.highwater.source.FormRequests.keyOf;
import static dev.highwater.source.FormRequests.keyOrNull;
import static dev.highwater.source.FormRequests.passes;
import static dev.highwater.source.FormRequests.sourceWith;
import static dev.highwater.source.FormRequests.view;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.body.LazyDecodedBody;
import dev.highwater.hook.DedupeKey;
import dev.highwater.hook.Headers;
import dev.highwater.hook.VerificationStatus;
import dev.highwater.rules.BodyPath;
import dev.highwater.source.config.YamlSource;
import dev.highwater.source.signature.UnverifiedRequest;
import dev.highwater.source.signature.VerifiedRequest;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every event in the fields of a form counts. */
@Tag("fast")
class FormBatchTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''       | [A,B]
          ''       | [A]~[B]
          ''       | A~[B]
          ''       | payload=[A,B]
          ''       | payload=A~B~&token=x
          payload. | payload=AB&payload_signature=x
          data.    | other=B~B~B&data=A~B
          data.0.  | data=[A]~[B]
          """)
  void anArrayOrLinesInAFieldAreABatch(String start, String form) {
    Source source = sourceWith("event-id: {body: %sid}".formatted(start));
    LazyDecodedBody body = view(form);
    BodyPath key = BodyPath.parse(start + "id");

    assertThat(source.events().eventsOf(FORM, body))
        .isEqualTo(
            new EventRule.Events(
                List.of(new EventRule.Event("a", null), new EventRule.Event("b", null)), true));
    assertThat(key.select(FORM, bytes(form))).isEqualTo("a");
    assertThat(key.in(body).differsWithin(body, List.of())).isTrue();
    assertThat(passes(source, form, start + "t", "bounce", start + "id", "b")).isTrue();
    assertThat(passes(source, form, start + "t", "bounce", start + "id", "a")).isFalse();
    assertThat(passes(source, form, start + "t", "click")).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"payload=[A,B]&token=x", "payload=A~B&token=x"})
  void aFilterNeedsNoEventIdAndSeesTheOtherFields(String form) {
    Source source = YamlSource.of("type: none");

    assertThat(passes(source, form, "t", "bounce", "token", "x")).isTrue();
    assertThat(passes(source, form, "t", "bounce", "token", "y")).isFalse();
    assertThat(passes(source, form, "t", "click", "token", "x")).isFalse();
  }

  @Test
  void eventsBesideTheLinesOfAFieldAreUnknown() {
    Source source = sourceWith("event-id: {body: e.id}");

    assertThat(passes(source, "e=A~A&data=A~B", "data.t", "bounce")).isTrue();
    assertThat(passes(source, "e=[A,B]&data=A~A", "e.t", "bounce", "data.t", "open")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "type: xero, event-id: {header: x-id}, event-type: {header: x-type}",
        "type: custom, scheme: {algorithm: hmac-sha256, each-of: events, signature: {body: sig},"
            + " signed: '{field:id}'}"
      })
  void aSendersListIsABatchAlthoughNoIdOrTypeReadsIt(String settings) {
    Source source = YamlSource.of(settings + ", secrets: [a-secret]");

    assertThat(passes(source, "{\"events\":[A,B]}", "events.0.t", "bounce")).isTrue();
    assertThat(passes(source, "{\"events\":[A,B]}", "events.0.t", "click")).isFalse();
  }

  @Test
  void aFilterByNameReadsTheNumberedMembersThatTheEventIdDeclares() {
    Source source = sourceWith("event-id: {body: 0.id}");

    assertThat(passes(source, "{\"0\":A,\"2\":B}", "t", "bounce")).isTrue();
    assertThat(passes(source, "{\"0\":A,\"2\":B}", "t", "click")).isFalse();
  }

  @Test
  void aJoinWithAHeaderReadsItsPathInEachItem() {
    assertThat(idsIn("[A,B]", "event-id: {join: [{header: X-Shop}, {body: id}]}"))
        .containsExactly("s:a", "s:b");
  }

  @Test
  void linesThatNoPathLeadsIntoAreNoEvents() {
    assertThat(idsIn("id=7&log=A~B&payload=A~B", "event-id: {body: id}")).containsExactly("7");
    assertThat(keyOf("id", "id=7&log=A~B").bytes()).asString(UTF_8).isEqualTo("7");
  }

  @ParameterizedTest
  @CsvSource({"id, payload", "data.id, data", "0.id, payload"})
  void aNewLineInAFieldMakesARequestNew(String path, String field) {
    String line = path.startsWith("0") ? "[A]" : "A";
    String one = field + "=" + line;
    String two = one + "~" + line.replace('A', 'B');

    assertThat(keyOf(path, two)).isEqualTo(keyOf(path, two)).isNotEqualTo(keyOf(path, one));
    assertThat(keyOf(path, two).legacy()).as("the key of 1.0.0").isEqualTo(bytes("a"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          e.id     | e=%s&e=A
          id       | payload=%s&payload=A
          """)
  void everyValueOfARepeatedFieldWithJsonCounts(String path, String form) {
    assertThat(keyOf(path, form.formatted("A")).bytes()).asString(UTF_8).isEqualTo("a");
    assertThat(keyOf(path, form.formatted("B"))).isNotEqualTo(keyOf(path, form.formatted("A")));
    assertThat(BodyPath.parse(path).isRepeatedIn(view(form.formatted("B")))).isTrue();
  }

  @Test
  void aRepeatedFieldThatIsAListHasEventsThatAVisitLeavesOut() {
    assertThat(BodyPath.parse("e.0.id").isRepeatedIn(view("e=[{\"id\":1}]&e=[{\"id\":2}]")))
        .isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "e[0][id]=a&e[1798713410123][id]=b",
        "e={\"0\":{\"id\":\"a\"},\"1798713410123\":{\"id\":\"b\"}}"
      })
  void anItemMayBeNumberedByATimestamp(String form) {
    assertThat(idsIn(form, "event-id: {body: e.0.id}")).containsExactly("a", "b");
  }

  @ParameterizedTest
  @CsvSource({"e, e.0.id", "e, $['e[0].id']", "'', 0.id", "'', $['[0].id']"})
  void aListThatIsNamedAsInSpringOrAspNetIsABatch(String list, String path) {
    String form = list + "[0].id=a&" + list + "[1].id=";
    String quoted = '"' + path + '"';

    assertThat(idsIn(form + "b", "event-id: {body: " + quoted + "}")).containsExactly("a", "b");
    assertThat(keyOf(quoted, form + "b")).isNotEqualTo(keyOf(quoted, form + "c"));
  }

  @ParameterizedTest
  @CsvSource({"token.e.0.id, e.0.id", "e.0.id, token.e.0.id"})
  void aListInATokenIsOneBatchWithOrWithoutTheFieldsName(String eventId, String filter) {
    // The claims are {"e":[{"id":1},{"id":2}]}.
    String form = "token=eyJhbGciOiJIUzI1NiJ9.eyJlIjpbeyJpZCI6MX0seyJpZCI6Mn1dfQ.c2ln";
    Source source = sourceWith("event-id: {body: %s}".formatted(eventId));

    assertThat(passes(source, form, filter, "2")).isTrue();
    assertThat(passes(source, form, filter, "3")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"id=1&id=2, true", "id=2&id=2&tag=a&tag=b, false"})
  void aRepeatedEventIdHidesEvents(String form, boolean hides) {
    EventRule events = sourceWith("event-id: {body: id}").events();

    assertThat(events.hidesEvents(FORM, view(form), List.of())).isEqualTo(hides);
  }

  @Test
  void aKeyCoversEveryValueOfARepeatedField() {
    assertThat(keyOf("ids", "ids=1&ids=3"))
        .isEqualTo(keyOf("ids", "ids=1&ids=3"))
        .isNotEqualTo(keyOf("ids", "ids=4&ids=3"));
    assertThat(keyOf("ids", "ids=3&ids=3&x=1&x=2").bytes()).asString(UTF_8).isEqualTo("3");
  }

  @Test
  void aKeyCoversEveryItemOfAListWithoutNumbers() {
    String path = "'events[][id]'";
    String form = "events[][id]=%s&events[][id]=%s";

    assertThat(keyOf(path, form.formatted("a", "b")))
        .isEqualTo(keyOf(path, form.formatted("a", "b")))
        .isNotEqualTo(keyOf(path, form.formatted("a", "c")))
        .isNotEqualTo(keyOf(path, form.formatted("c", "b")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          opens.0.id | opens=[A]        | clicks=[A]&              | clicks=[A,B]&
          opens.0.id | opens=[A]        | opens=[A]&               | opens=[B]&
          opens.0.id | opens[0][id]=a   | clicks[0][id]=a&         | clicks[0][id]=b&
          opens.0.id | opens.0.id=a     | clicks.0=A&              | clicks.0=A&clicks.1=B&
          0.id       | payload=[A]      | clicks=[A]&              | views=[A]&
          opens.0.id | opens=[A]        | clicks=[{},A]&           | clicks=[{},B]&
          o.l.0.id   | o={"l":[A]}      | c={"l":[A]}&             | c={"l":[B]}&
          e.0.o.0.id | e[0][o][0][id]=a | e[0][c][0][id]=a&        | e[0][c][0][id]=b&
          """)
  void aNewEventInAnotherListOfAFormMakesARequestNew(
      String path, String own, String seen, String fresh) {
    DedupeKey key = keyOf(path, seen + own + "&attempt=1");

    assertThat(key)
        .isEqualTo(keyOf(path, seen + own + "&attempt=1"))
        .isNotEqualTo(keyOf(path, fresh + own + "&attempt=1"))
        .isNotEqualTo(keyOf(path, own));
    assertThat(key.legacy()).as("the key of 1.0.0").isEqualTo(bytes("a"));
  }

  @Test
  void aListWithinAnEventLeavesTheKeyAlone() {
    String form = "opens[0][id]=a&opens[0][links][0][id]=l&user[id]=u";

    assertThat(keyOf("opens.0.id", form).bytes()).asString(UTF_8).isEqualTo("a");
  }

  @Test
  void theStoredKeyOfABatchBesideASecondListStillMatches() {
    assertThat(keyOf("opens.0.id", "opens=[A,B]&tags[0]=x").legacy())
        .isEqualTo(keyOf("opens.0.id", "opens=[A,B]").bytes());
  }

  @Test
  void aGetHasNoOlderKeyThatItsEmptyBodyWouldMatch() {
    String target = "/?payload=%7B%22id%22:1%7D%0A%7B%22id%22:2%7D";
    var request = new UnverifiedRequest("GET", target, Headers.none(), new byte[0], 1);

    DedupeKey key =
        sourceWith("methods: [GET], dedupe: {body: id}")
            .dedupe()
            .keyOf(new VerifiedRequest(request, VerificationStatus.VERIFIED));

    assertThat(requireNonNull(key).legacy()).isNull();
    assertThat(key.bytes()).isNotEqualTo(bytes("1"));
  }

  @Test
  void idsAndTypesAreInTheCharsetThatAFormNames() {
    EventRule rule = sourceWith("event-id: {body: e.0.id}, event-type: {body: t}").events();
    LazyDecodedBody body = view("e[0][id]=%fc&e[1][id]=%80&t=pay%e9&charset=windows-1252");

    assertThat(rule.eventsOf(FORM, body).all())
        .containsExactly(new EventRule.Event("ü", "payé"), new EventRule.Event("€", "payé"));
  }

  @Test
  void aDedupeKeyIgnoresTheCharsetThatAFormNames() {
    String form = "charset=windows-1252&e[0]=";

    assertThat(keyOf("e.0", form + "%c3%bc").bytes()).asString(UTF_8).isEqualTo("ü");
    assertThat(keyOrNull("{body: e.0}", form + "%fc")).isNull();
    assertThat(keyOf("e.0", form + "a&e[1]=%fc"))
        .isNotEqualTo(keyOf("e.0", form + "a&e[1]=%c3%bc"));
  }
}
