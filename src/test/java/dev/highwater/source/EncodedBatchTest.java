package dev.highwater.source;

import static dev.highwater.source.FormRequests.sourceWith;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.body.LazyDecodedBody;
import dev.highwater.body.PathSteps;
import dev.highwater.hook.Headers;
import dev.highwater.hook.Hook;
import dev.highwater.hook.HookId;
import dev.highwater.hook.VerificationStatus;
import dev.highwater.rules.BodyPath;
import dev.highwater.rules.FilterSettings;
import dev.highwater.rules.HookFilter;
import dev.highwater.rules.expression.Expression;
import dev.highwater.rules.expression.ExpressionInput;
import dev.highwater.source.config.YamlSource;
import dev.highwater.source.signature.UnverifiedRequest;
import dev.highwater.source.signature.VerifiedRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Batches that are compressed, mislabelled or made of tokens. */
@Tag("fast")
class EncodedBatchTest {
  private static final String EVENTS = "event-id: {body: e.0.id}, event-type: {body: e.0.t}";
  private static final HookFilter BY_TYPE =
      filter(Map.of("filter[0].when", "event.type == 'paid'"));
  private static final HookFilter BY_PATH =
      filter(Map.of("filter[0].body", "e.0.t", "filter[0].in", "paid"));

  private final Source source = sourceWith(EVENTS);

  static Stream<Hook.Content> unreadableHooks() throws IOException {
    return Stream.of(
        gzipped("new", 5 << 20),
        hook(Headers.none(), (token("{\"e\":[{\"t\":\"new\"}]}") + "\n").repeat(2).getBytes(UTF_8)),
        hook(Headers.of("content-encoding", "br"), new byte[] {11, 2, -128}),
        hook(Headers.of("content-encoding", "snappy"), new byte[] {11, 2, -128}),
        hook(FormRequests.FORM, ("x=1&".repeat(5_000) + "e[0][t]=new").getBytes(UTF_8)),
        hook(
            Headers.none(),
            ("{\"x\":" + "[".repeat(300) + "]".repeat(300) + ",\"e\":[]}").getBytes(UTF_8)));
  }

  @ParameterizedTest
  @MethodSource("unreadableHooks")
  void anUnreadableBodyPassesButSpeaksForNoEvent(Hook.Content hook) {
    for (HookFilter filter : List.of(BY_TYPE, BY_PATH)) {
      assertThat(filter.matches(new ExpressionInput(source, hook))).isTrue();
      assertThat(filter.shareOf(new ExpressionInput(source, hook), null))
          .isEqualTo(HookFilter.Share.NONE);
    }
    assertThat(sourceWith("split: e").split().leftWhole(hook)).isTrue();
  }

  @ParameterizedTest
  @MethodSource("unreadableHooks")
  void aTypeInAHeaderIsStillTested(Hook.Content hook) {
    Source typed = sourceWith("event-type: {header: x-type}");

    assertThat(
            BY_TYPE.matches(
                new ExpressionInput(typed, hook.with(hook.headers().with("x-type", "new")))))
        .isFalse();
  }

  @ParameterizedTest
  @MethodSource("unreadableHooks")
  void theOtherTermsOfAConditionStillDecide(Hook.Content hook) {
    HookFilter both =
        filter(Map.of("filter[0].when", "event.type == 'paid' && headers['x-env'] == 'prod'"));
    Source typed = sourceWith("event-type: {header: x-type}");

    assertThat(
            both.matches(
                new ExpressionInput(source, hook.with(hook.headers().with("x-env", "prod")))))
        .isTrue();
    assertThat(
            both.matches(
                new ExpressionInput(source, hook.with(hook.headers().with("x-env", "test")))))
        .isFalse();
    assertThat(BY_TYPE.matches(new ExpressionInput(typed, hook))).isFalse();
  }

  @Test
  void aListInATokenInATokenIsABatch() {
    Source nested = sourceWith("event-id: {body: d.e.0.id}, event-type: {body: d.e.0.t}");
    String inner = token("{\"e\":[{\"id\":\"a\",\"t\":\"new\"},{\"id\":\"b\",\"t\":\"paid\"}]}");
    Hook.Content hook = hook(Headers.none(), token("{\"d\":\"" + inner + "\"}").getBytes(UTF_8));

    assertThat(nested.events().eventsOf(hook.headers(), LazyDecodedBody.of(hook)).all())
        .extracting(EventRule.Event::id)
        .containsExactly("a", "b");
    assertThat(BY_TYPE.matches(new ExpressionInput(nested, hook))).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"paid, true", "old, false"})
  void eachLineWithATokenIsAnEvent(String second, boolean passes) {
    String lines =
        "{\"jwt\":\"%s\"}\n{\"jwt\":\"%s\"}\n"
            .formatted(
                token("{\"e\":[{\"id\":\"a\",\"t\":\"new\"}]}"),
                token("{\"e\":[{\"id\":\"b\",\"t\":\"" + second + "\"}]}"));
    Hook.Content hook = hook(Headers.none(), lines.getBytes(UTF_8));

    assertThat(idsOf(hook)).containsExactly("a", "b");
    assertThat(BY_TYPE.matches(new ExpressionInput(source, hook))).isEqualTo(passes);
    assertThat(BY_PATH.matches(new ExpressionInput(source, hook))).isEqualTo(passes);
    assertThat(LazyDecodedBody.of(hook).token()).as("one that a signature could cover").isNull();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          [{"jwt":"%s"},{"jwt":"%s"}]       | e.0
          [{"jwt":"%s"},{"jwt":"%s"}]       | 0.jwt.e.0
          ["%s","%s"]                       | e.0
          {"n":"ewok.b.c","w":["%s","%s"]}      | w.0.e.0
          {"w":["%s","%s"]}                 | w.0.e.0
          {"w":["%s"]} {"w":[{"jwt":"%s"}]} | w.0.e.0
          """)
  void eachItemWithATokenIsRead(String body, String event) {
    Source listed =
        sourceWith("event-id: {body: %s.id}, event-type: {body: %s.t}".formatted(event, event));
    HookFilter byPath = filter(Map.of("filter[0].body", event + ".t", "filter[0].in", "paid"));
    for (String last : List.of("paid", "old")) {
      String tokens =
          body.formatted(
              token("{\"e\":[{\"id\":\"a\"},{\"id\":\"b\",\"t\":\"new\"}]}"),
              token("{\"e\":[{\"id\":\"c\"},{\"id\":\"d\",\"t\":\"" + last + "\"}]}"));
      Hook.Content hook = hook(Headers.none(), tokens.getBytes(UTF_8));

      assertThat(listed.events().eventsOf(hook.headers(), LazyDecodedBody.of(hook)).all())
          .extracting(EventRule.Event::id)
          .containsExactly("a", "b", "c", "d");
      for (HookFilter filter : List.of(BY_TYPE, byPath)) {
        assertThat(filter.matches(new ExpressionInput(listed, hook)))
            .isEqualTo(last.equals("paid"));
      }
      assertThat(LazyDecodedBody.of(hook).token()).as("one that a signature could cover").isNull();
    }
  }

  @Test
  void aDedupeKeyCoversEachTokenOfAList() {
    Source keyed = sourceWith("dedupe: {body: e.0.id}");
    String first = "{\"e\":[\"" + token("{\"id\":\"a\"}") + "\",\"%s\"]}";

    assertThat(BatchTest.dedupeKey(keyed, first.formatted(token("{\"id\":\"b\"}"))))
        .isEqualTo(BatchTest.dedupeKey(keyed, first.formatted(token("{\"id\":\"b\",\"try\":2}"))))
        .isNotEqualTo(BatchTest.dedupeKey(keyed, first.formatted(token("{\"id\":\"c\"}"))));
  }

  @Test
  void aClaimIsNoKeyInPlaceOfASignedField() {
    Source signed =
        YamlSource.of(
            "type: custom, secrets: [s], dedupe: {body: e.0.id}, scheme: {algorithm: hmac-sha256,"
                + " signature: {header: S}, signed: '{field:account}.{field?:e.0.id}'}");
    String body = "{\"account\":\"a\",\"e\":[\"" + token("{\"id\":\"42\"}") + "\"]}";

    assertThat(
            signed
                .dedupe()
                .keyOf(new VerifiedRequest(YamlSource.post(body), VerificationStatus.VERIFIED)))
        .isNull();
  }

  @Test
  void aListedTokenPassesBehindAFlawOrOverTheBound() {
    String flawed = "{\"n\":NaN,\"e\":[\"" + token("{\"t\":\"paid\"}") + "\"]}";
    String large = "{\"e\":[\"" + token("{\"p\":\"" + "x".repeat(1 << 20) + "\"}") + "\"]}";

    for (String body : List.of(flawed, large)) {
      assertThat(
              BY_PATH.matches(
                  new ExpressionInput(source, hook(Headers.none(), body.getBytes(UTF_8)))))
          .isTrue();
    }
  }

  @Test
  void aTokenBesideOtherFieldsOfAnItemIsNotItsEvent() {
    String item = "{\"jwt\":\"" + token("{\"t\":\"paid\"}") + "\",\"id\":\"a\"}";
    Hook.Content hook =
        hook(Headers.none(), ("{\"e\":[" + item + "," + item + "]}").getBytes(UTF_8));

    assertThat(BY_PATH.matches(new ExpressionInput(source, hook))).isFalse();
  }

  @Test
  void aSmallCompressedBodyIsTested() throws IOException {
    assertThat(BY_TYPE.matches(new ExpressionInput(source, gzipped("new", 10)))).isFalse();
    assertThat(BY_TYPE.shareOf(new ExpressionInput(source, gzipped("paid", 10)), null))
        .isEqualTo(HookFilter.Share.ALL);
  }

  @Test
  void eachTokenOfAListInATokenIsAnEvent() {
    String list =
        "{\"e\":[\"%s\",\"%s\"]}"
            .formatted(
                token("{\"id\":\"a\",\"t\":\"new\"}"), token("{\"id\":\"b\",\"t\":\"paid\"}"));
    Hook.Content hook = hook(Headers.none(), token(list).getBytes(UTF_8));

    assertThat(idsOf(hook)).containsExactly("a", "b");
    assertThat(BY_PATH.matches(new ExpressionInput(source, hook))).isTrue();
    assertThat(
            sourceWith("event-id: {body: e.0}")
                .events()
                .eventsOf(hook.headers(), LazyDecodedBody.of(hook))
                .all())
        .extracting(EventRule.Event::id)
        .hasSize(2)
        .doesNotContainNull();
  }

  @Test
  void aMislabelledFormHasItsFirstEventButNoDedupeKey() {
    byte[] form = "e[0][id]=a&e[0][t]=paid&e[1][id]=b&e[1][t]=new".getBytes(UTF_8);
    Hook.Content hook = hook(Headers.of("content-type", "text/plain"), form);
    var request = new UnverifiedRequest("POST", "/", hook.headers(), "id=a".getBytes(UTF_8), 1);

    assertThat(idsOf(hook)).containsExactly("a", "b");
    assertThat(BY_TYPE.matches(new ExpressionInput(source, hook))).isTrue();
    assertThat(
            sourceWith("dedupe: {body: id}")
                .dedupe()
                .keyOf(new VerifiedRequest(request, VerificationStatus.VERIFIED)))
        .isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"oops", "level=info"})
  void linesAfterOneThatIsNoJsonPass(String first) {
    byte[] lines = (first + "\n{\"e\":[{\"t\":\"paid\"}]}\n").getBytes(UTF_8);
    Hook.Content declared = hook(Headers.of("content-type", "application/x-ndjson"), lines);
    Hook.Content text = hook(Headers.of("content-type", "text/plain"), lines);

    for (HookFilter filter : List.of(BY_TYPE, BY_PATH)) {
      assertThat(filter.matches(new ExpressionInput(source, declared))).isTrue();
      assertThat(filter.matches(new ExpressionInput(source, text))).isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "e[0][id]=1&f[0][id]=2, true",
    "e[0][id]=1&e[0][tags][0]=x, false",
    "e[0][id]=1&e[1][id]=2, false"
  })
  void aSecondListOfAFormHidesEvents(String form, boolean hides) {
    EventRule rule = sourceWith("dedupe: {body: e.0.id}").events();

    assertThat(rule.hidesEvents(Headers.of(), FormRequests.view(form), List.of())).isEqualTo(hides);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          dedupe: {body: f.0.id}     |           | {"e":[{"id":1}],"f":[{"id":2}]}     | true
          dedupe: {body: f.0.id}     |           | {"e":[{"id":1}],"f":[]}             | false
          dedupe: {body: e.0.id}     | f.0.k     | {"e":[{"id":1}],"f":[{"k":2}]}      | true
          dedupe: {body: e.0.id}     | e.0.k     | {"e":[{"id":1}],"f":[{"k":2}]}      | false
          dedupe: {body: e.0.id}     | e.0.k.0   | {"e":[{"id":1,"k":[2]}]}            | false
          """)
  void aListBesideThatOfTheEventIdHidesEvents(
      String dedupe, String sinkPath, String json, boolean hides) {
    EventRule rule = sourceWith("event-id: {body: e.0.id}, " + dedupe).events();
    List<PathSteps> sinkPaths =
        sinkPath == null ? List.of() : List.of(PathSteps.of(sinkPath.split("\\.")));
    var body = new LazyDecodedBody(Headers.of(), json.getBytes(UTF_8));

    assertThat(rule.hidesEvents(Headers.of(), body, sinkPaths)).isEqualTo(hides);
  }

  @Test
  void aFormsSecondListHidesEventsFromASinkAndFromAnEventId() {
    String update = "leads[update][0][id]=1&account[name]=a";
    String both = update + "&leads[add][0][id]=2";
    List<PathSteps> sinkPaths = List.of(PathSteps.of("leads", "update", "0", "id"));
    EventRule byId = sourceWith("event-id: {body: leads.update.0.id}").events();

    for (String form : List.of(update, both)) {
      assertThat(EventRule.NONE.hidesEvents(Headers.of(), FormRequests.view(form), sinkPaths))
          .isEqualTo(form.equals(both));
      assertThat(byId.hidesEvents(Headers.of(), FormRequests.view(form), List.of()))
          .isEqualTo(form.equals(both));
    }
  }

  private List<String> idsOf(Hook.Content hook) {
    return source.events().eventsOf(hook.headers(), LazyDecodedBody.of(hook)).all().stream()
        .map(event -> String.valueOf(event.id()))
        .toList();
  }

  private static String token(String claims) {
    return "eyJhbGciOiJIUzI1NiJ9."
        + Base64.getUrlEncoder().withoutPadding().encodeToString(claims.getBytes(UTF_8))
        + ".c2ln";
  }

  private static Hook.Content gzipped(String type, int padding) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var gzip = new GZIPOutputStream(bytes)) {
      gzip.write(
          "{\"e\":[{\"t\":\"%s\",\"note\":\"%s\"}]}"
              .formatted(type, "x".repeat(padding))
              .getBytes(UTF_8));
    }
    return hook(Headers.of("content-encoding", "gzip"), bytes.toByteArray());
  }

  private static Hook.Content hook(Headers headers, byte[] body) {
    return new Hook.Content(
        HookId.of(1, 0, 1),
        sourceWith(EVENTS).ref(),
        "POST",
        "/",
        headers,
        body,
        1,
        VerificationStatus.VERIFIED,
        "",
        null);
  }

  @ParameterizedTest
  @ValueSource(strings = {"standard-webhooks", "svix"})
  void aTypeForAnySenderReadsTheTypesOfAnArray(String type) {
    Source any = YamlSource.of("type: " + type + ", secrets: [whsec_" + "B".repeat(32) + "]");
    String array = "[{\"type\":\"new\"},{\"type\":\"%s\"}]";
    Hook.Content paid = hook(Headers.none(), array.formatted("paid").getBytes(UTF_8));
    Hook.Content other = hook(Headers.none(), array.formatted("old").getBytes(UTF_8));

    assertThat(BY_TYPE.matches(new ExpressionInput(any, paid))).isTrue();
    assertThat(BY_TYPE.matches(new ExpressionInput(any, other))).isFalse();
  }

  private static HookFilter filter(Map<String, String> settings) {
    return FilterSettings.extractFrom(settings).filter();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"{'x':NaN,'e':[{'t':'paid'}]}", "{'e':[{'t':'old'},{'x':NaN,'t':'paid'}]}"})
  void aTypeBehindAFlawThatFiltersTolerateLosesNoHook(String json) {
    Hook.Content hook = hook(Headers.none(), json.replace('\'', '"').getBytes(UTF_8));

    assertThat(BY_TYPE.matches(new ExpressionInput(source, hook))).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"1, ALL", "2, NONE"})
  void aBatchThatMayHavePassedByAnotherKeySpeaksForNone(int secondKey, HookFilter.Share share) {
    String body = "{\"e\":[{\"k\":1,\"t\":\"b\"},{\"k\":" + secondKey + ",\"t\":\"a\"}]}";
    var filter =
        HookFilter.when(
            Expression.compile("when", "body.e.exists(e, e.t == 'a')", Expression.Kind.CONDITION));
    var input = new ExpressionInput(source, hook(Headers.none(), body.getBytes(UTF_8)));

    assertThat(filter.shareOf(input, BodyPath.parse("e.0.k"))).isEqualTo(share);
  }
}
