package dev.highwater.ingest.split;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.highwater.hook.ConfiguredSecrets;
import dev.highwater.hook.DedupeKey;
import dev.highwater.hook.Headers;
import dev.highwater.hook.Hook;
import dev.highwater.hook.HookId;
import dev.highwater.hook.HookPart;
import dev.highwater.hook.RequestSecrets;
import dev.highwater.hook.SourceRef;
import dev.highwater.hook.VerificationStatus;
import dev.highwater.hook.body.LargeBodyTurns;
import dev.highwater.hook.body.LazyDecodedBody;
import dev.highwater.hook.body.MaskedBody;
import dev.highwater.hook.body.UnsplitReason;
import dev.highwater.hook.expression.ExpressionInput;
import dev.highwater.hook.expression.WorkLimitException;
import dev.highwater.hook.filter.BodyPath;
import dev.highwater.hook.filter.FilterSettings;
import dev.highwater.queue.command.IncomingHooks;
import dev.highwater.queue.command.WriteCommand.IncomingHook;
import dev.highwater.source.EventRule;
import dev.highwater.source.HeapBodyLimit;
import dev.highwater.source.ProviderRegistry;
import dev.highwater.source.Source;
import dev.highwater.source.config.SourceFixture;
import dev.highwater.source.signature.UnverifiedRequest;
import dev.highwater.source.signature.VerifiedRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("fast")
class RequestSplitterTest {
  private static final SourceRef SHOP = SourceRef.of("shop");
  private static final List<String> ODD_ELEMENTS =
      List.of(
          "{ \"a\" :\r\n[1, {\"b\":\"]}\\\"\"}] , \"a\":2 }",
          "\"é\\u00e9\"",
          "-1.50E+3",
          "null",
          "true",
          "[ ]",
          "0");

  private static Source source(String split, String... settings) {
    Map<String, String> all = new HashMap<>(Map.of("split", split));
    for (int i = 0; i < settings.length; i += 2) {
      all.put(settings[i], settings[i + 1]);
    }
    return SourceFixture.parse(SHOP, all);
  }

  private static RequestSplitter.Outcome split(Source source, byte[] body, String... headers) {
    var request = new UnverifiedRequest("POST", "/webhooks/shop", Headers.of(headers), body, 1);
    return new RequestSplitter(source, contentOf(source, request), (_, _) -> 1, null)
        .split(request);
  }

  private static UnverifiedRequest request(String target, String json) {
    return new UnverifiedRequest("POST", target, Headers.none(), json(json), 1);
  }

  private static Hook.Content contentOf(Source source, UnverifiedRequest request) {
    return new Hook.Content(
        HookId.of(1, 2, -2),
        SHOP,
        "POST",
        request.target(),
        source.recordSecretsIn(request.headers(), request.target()),
        request.body(),
        1,
        VerificationStatus.VERIFIED,
        "",
        source.dedupe().keyOf(new VerifiedRequest(request, VerificationStatus.VERIFIED)));
  }

  private static List<IncomingHook> hooks(Source source, byte[] body, String... headers) {
    return ((RequestSplitter.Parts) split(source, body, headers)).hooks().all();
  }

  private static List<Hook.Content> parts(Source source, byte[] body, String... headers) {
    return hooks(source, body, headers).stream().map(IncomingHook::content).toList();
  }

  private static byte[] json(String singleQuoted) {
    return singleQuoted.replace('\'', '"').getBytes(UTF_8);
  }

  @ParameterizedTest
  @CsvSource({
    "UTF-8,false",
    "UTF-8,true",
    "UTF-16LE,true",
    "UTF-16BE,false",
    "UTF-32LE,true",
    "ISO-8859-1,false"
  })
  void anElementKeepsItsBytesInAnyCharset(Charset charset, boolean hasMark) {
    // Long enough for the parser to refill its buffer within the list.
    String blanks = " \t\n".repeat(5_000);
    String body =
        (hasMark ? "\uFEFF" : "")
            + "{\"ü\":\"ö\",\n\"é\":["
            + String.join(blanks + ",", ODD_ELEMENTS)
            + "]}\r\n";

    var parts =
        parts(
            source("$['é']"),
            body.getBytes(charset),
            "Content-Type",
            "text/json; charset=" + charset);

    assertThat(parts)
        .map(Hook.Content::body)
        .containsExactlyElementsOf(
            ODD_ELEMENTS.stream().map(one -> one.getBytes(charset)).toList());
    Hook.Content first = parts.getFirst();
    assertThat(first.headers().first("content-type"))
        .isEqualTo("application/json" + (charset.equals(UTF_8) ? "" : "; charset=" + charset));
    assertThat(BodyPath.parse("$['ü']").select(first.headers(), first.body())).isEqualTo("ö");
    assertThat(parts)
        .map(Hook.Content::id)
        .doesNotHaveDuplicates()
        .allMatch(id -> id.toString().matches(".{14}7.{4}[89ab].*"));
  }

  @Test
  void malformedBytesInAStringAreKept() {
    assertThat(parts(source("$"), "[\"\u00ff\",1]".getBytes(ISO_8859_1)).getFirst().body())
        .containsExactly('"', 0xFF, '"');
  }

  @Test
  void aLineBreakBetweenBracketsInAStringMakesNoNdjson() {
    assertThat(parts(source("$"), json("[{'m':'[FIRING]\n[db] down'},{'m':'ok'}]"))).hasSize(2);
  }

  @Test
  void linesOfNdjsonAreAList() {
    assertThat(parts(source("$"), json("{'a':1}\r\n{'a': 2}\n")))
        .map(Hook.Content::body)
        .containsExactly(json("{'a':1}"), json("{'a': 2}"));
    assertThat(parts(source("$"), json("{'a':1}\n"), "Content-Type", "application/x-ndjson"))
        .map(Hook.Content::body)
        .containsExactly(json("{'a':1}"));
  }

  @Test
  void aPartIsDecompressedAndHasNoHeaderThatDescribesTheWholeRequest() throws IOException {
    var zipped = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(zipped)) {
      out.write(json("[{'a':1},2]"));
    }

    Hook.Content part =
        parts(
                source("$", "type", "github", "secrets[0]", "a-secret"),
                zipped.toByteArray(),
                "Content-Type",
                "application/cloudevents-batch+json",
                "Content-Encoding",
                "gzip",
                "Content-Length",
                "31",
                "Repr-Digest",
                "x",
                "X-Hub-Signature",
                "x",
                "Idempotency-Key",
                "x",
                "Svix-Id",
                "x",
                "X-Api-Key",
                "kept")
            .getFirst();

    assertThat(part.body()).isEqualTo(json("{'a':1}"));
    Source github = source("$", "type", "github", "secrets[0]", "a-secret");
    assertThat(RequestSecrets.of(github.secretLocations(), part).masked().headers())
        .isEqualTo(
            Headers.of(
                "X-Api-Key",
                "kept",
                "content-type",
                "application/cloudevents+json",
                "highwater:part",
                "1/2"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'a':[1],'a':[2]}   | UNREADABLE
          {'a':[1],'\\u0061':2} | UNREADABLE
          {'a':[1,2}          | UNREADABLE
          {'a':[1,2]          | UNREADABLE
          {'a':[1]} {'a':[2]} | UNREADABLE
          a=1                 | UNREADABLE
          {'a':'[1]'}         | NO_LIST
          [{'a':[1]}]         | NO_LIST
          {'a':[ ]}           | EMPTY_LIST
          """)
  void anAmbiguousOrOtherBodyStaysWhole(String body, UnsplitReason reason) {
    assertThat(split(source("a"), json(body))).isEqualTo(new RequestSplitter.Whole(reason));
  }

  @Test
  void aRequestStaysWholeIfItsEventsAreInAnotherList() {
    Source source = source("to", "event-id.body", "events.0.id");

    assertThat(split(source, json("{'to':[1,2],'events':[{'id':'a'},{'id':'b'}]}")))
        .isEqualTo(new RequestSplitter.Whole(UnsplitReason.SEVERAL_LISTS));
    assertThat(parts(source, json("{'to':[1,2],'events':[{'id':'a'}]}"))).hasSize(2);
    assertThat(parts(source, json("{'to':[{'events':[{'id':1}]}],'events':[{'id':2},{'id':3}]}")))
        .as("the elements have their own ids")
        .hasSize(1);

    String both = "{\"to\":[1,2],\"events\":[{\"id\":\"a\"},{\"id\":\"b\"}]}";
    assertThat(passes(source, "events.0.id", "b", "application/json", both)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"from.0.id, true", "from.0.group, false", "from.0.own, false", "items.0.id, false"})
  void aPartsKeyIsMixedIfItComesFromAnEnclosingListThatDiffers(String path, boolean isMixed) {
    String from = "[{'id':1,'group':7,'own':1},{'id':2,'group':7,'own':2}]";
    String items = "[{'id':1,'from':[{'own':3}]},{'id':2}]";
    var part =
        parts(source("items"), json("{'from':" + from + ",'items':" + items + "}")).getFirst();

    assertThat(BodyPath.parse(path).isAmbiguousInPart(LazyDecodedBody.of(part))).isEqualTo(isMixed);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[{'events':[1]},{'events':{'id':2}}]",
        "[{'events':[1]},{'events':{'0':{},'2':{}}}]",
        "[{'events':[1]},{'type':'closed'}]",
        "[{'events':[1]},{'events':[],'deleted':['a']}]",
        "{'0':{'events':[1]},'2':{'events':[2]}}"
      })
  void aLaterItemOfAnyShapeKeepsARequestWhole(String batches) {
    assertThat(split(source("batches.0.events"), json("{'batches':" + batches + "}")))
        .isEqualTo(new RequestSplitter.Whole(UnsplitReason.SEVERAL_LISTS));
  }

  @Test
  void aFilterForPartsDropsNeitherALoneObjectNorLinesInAForm() {
    Source source = source("events");
    String lone = "{'events':{'t':'paid'}}";
    String lines = "events=" + URLEncoder.encode("{\"t\":\"new\"}\n{\"t\":\"paid\"}", UTF_8);

    assertThat(passes(source, "t", "paid", "application/json", lone)).isTrue();
    assertThat(passes(source, "t", "new", "application/json", lone)).isFalse();
    assertThat(passes(source, "t", "paid", "application/json", "{'events':[]}")).isFalse();
    assertThat(passes(source, "t", "paid", "application/x-www-form-urlencoded", lines)).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          entry.0.list | {'entry':[{'list':[{'t':'x'}]},{'list':{'t':'paid'}}]}
          entry.0.list | {'entry':[{'list':{'t':'x'}},{'list':{'t':'paid'}}]}
          entry.0.list | {'entry':[{'id':1},{'list':{'t':'paid'}}]}
          entry.0.list | {'entry':{'list':[{'t':'paid'}]}}
          events       | [{'events':{'t':'x'}},{'events':{'t':'paid'}}]
          events       | {'events':{'t':'x'}} {'events':{'t':'paid'}}
          events       | events[t]=paid
          """)
  void aFilterForPartsReadsALoneObjectWhereverItStands(String list, String body) {
    String type =
        body.startsWith("events") ? "application/x-www-form-urlencoded" : "application/json";

    assertThat(passes(source(list), "t", "paid", type, body)).isTrue();
    assertThat(passes(source(list), "t", "other", type, body)).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          events       | {'events':[],'entropy':'x'}                | false
          $            | []                                         | false
          entry.0.list | {'entry':[{'list':[]},{'list':[]}]}        | false
          entry.0.list | {'entry':[{'list':[]},{'list':[{'t':1}]}]} | true
          events       | {'other':[]}                               | true
          """)
  void anExpressionForPartsMakesNoDeadLetterOfAnEmptyBatch(
      String list, String body, boolean hasDelivery) {
    var filter = Map.of("filter[0].when", "body.t == 1");

    assertThat(passes(source(list), filter, "application/json", body)).isEqualTo(hasDelivery);
  }

  @Test
  void anObjectInPlaceOfAProvidersListIsNoElement() {
    Source gitlab = source("true", "type", "gitlab", "secrets[0]", "a-secret");
    String merge = "{'action':'update','changes':{'title':{'current':'new'}}}";
    Predicate<String> passes =
        when -> passes(gitlab, Map.of("filter[0].when", when), "application/json", merge);

    assertThat(passes).accepts("body.action == 'update'").rejects("body.action == 'merge'");
  }

  @Test
  void aTypeFromAHeaderAlsoDecidesForALoneObject() {
    Source source = source("events", "event-type.header", "content-type");
    Predicate<String> passes =
        when -> passes(source, Map.of("filter[0].when", when), "text/json", "{'events':{'t':1}}");

    assertThat(passes).accepts("event.type == 'text/json'").rejects("event.type == 'other'");
  }

  @Test
  void aPathThroughTheFirstItemSplitsOnlyIfNoOtherItemHasEvents() {
    Source source = source("entry.0.messaging");
    var whole = new RequestSplitter.Whole(UnsplitReason.SEVERAL_LISTS);

    assertThat(split(source, json("{'entry':[{'messaging':[1,2]},{'messaging':[3]}]}")))
        .isEqualTo(whole);
    assertThat(split(source, json("{'entry':[{},'x',{'messaging':[3]}]}"))).isEqualTo(whole);
    assertThat(split(source, json("{'entry':[{'messaging':[1]},{'standby':[{'id':3}]}]}")))
        .isEqualTo(whole);
    assertThat(parts(source, json("{'entry':[{'messaging':[1,2]},7,{'messaging':[]}]}")))
        .hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({
    "entry.0.changes.0.id, entry.0.changes.0.field, changes.0.field",
    "entry.0.changes.0.id, changes.0.field, entry.0.changes.0.field",
    "changes.0.id, entry.0.changes.0.field, changes.0.field",
    "changes.0.id, changes.0.field, entry.0.changes.0.field"
  })
  void aPartThatIsABatchHasAllItsEventsHoweverItsPathsAreSpelt(
      String id, String type, String filter) {
    Source source =
        source(
            "entry",
            "event-id.body",
            id,
            "event-type.body",
            type,
            "sinks[0].name",
            "out",
            "sinks[0].type",
            "http",
            "sinks[0].url",
            "https://example.com/",
            "sinks[0].filter[0].body",
            filter,
            "sinks[0].filter[0].in[0]",
            "b");
    String first = "{'changes':[{'id':'1','field':'a'},{'id':'2','field':'b'}]}";

    var hooks = hooks(source, json("{'entry':[" + first + ",{'changes':[{'field':'a'}]}]}"));

    assertThat(hooks).extracting(hook -> hook.sinkIds().length).containsExactly(1, 0);
    Hook.Content part = hooks.getFirst().content();
    assertThat(source.events().eventsOf(part.headers(), LazyDecodedBody.of(part)).all())
        .containsExactly(new EventRule.Event("1", "a"), new EventRule.Event("2", "b"));
  }

  @Test
  void theDataOfOneCloudEventIsNoBatch() {
    Source source = source("true", "type", "cloudevents", "secrets[0]", "the-secret-token");

    assertThat(split(source, json("[1,2]"), "ce-id", "9", "ce-source", "/x"))
        .isEqualTo(new RequestSplitter.Whole(UnsplitReason.NO_LIST));
    assertThat(parts(source, json("[{'id':'1'},{'id':'2'}]"))).hasSize(2);
  }

  @Test
  void aBatchOfCloudEventsIsADuplicateOnlyOfOneWithTheSameEvents() {
    Source source = source("true", "type", "cloudevents", "secrets[0]", "the-secret-token");
    String batch = "[{'source':'s','id':'1'},{'source':'s','id':'2'}]";
    Function<String, List<DedupeKey>> keys =
        second ->
            parts(
                    source,
                    json(batch.replace("2", second)),
                    "Authorization",
                    "Bearer the-secret-token")
                .stream()
                .map(part -> requireNonNull(part.dedupe()))
                .toList();

    assertThat(keys.apply("2"))
        .doesNotHaveDuplicates()
        .isEqualTo(keys.apply("2"))
        .doesNotContainAnyElementsOf(keys.apply("3"));
  }

  @Test
  void theHeadersThatPartsRepeatAreBounded() {
    var tooLarge = new RequestSplitter.Whole(UnsplitReason.HEADERS_TOO_LARGE);
    byte[] many = json("{'a':[" + "0,".repeat(9_999) + "0]}");

    assertThat(parts(source("a"), many, "x", "x".repeat(3_200))).hasSize(10_000);
    assertThat(split(source("a"), many, "x", "x".repeat(3_400))).isEqualTo(tooLarge);
  }

  @Test
  void aSmallHeapLowersWhatPartsMayRepeat() {
    assertThat(new HeapBodyLimit(192 << 20).fitsRepeated(10_000 * 2_500)).isFalse();
    assertThat(new HeapBodyLimit(192 << 20).fitsRepeated(10_000 * 1_000)).isTrue();
  }

  @Test
  void aRequestWhosePartsWouldHaveOverFiftyThousandDeliveriesStaysWhole() {
    Source source = sourceWithFilteredSinks(40);

    assertThat(hooks(source, json(listFor("all", 1_250)))).hasSize(1_250);
    assertThat(split(source, json(listFor("all", 1_251))))
        .isEqualTo(new RequestSplitter.Whole(UnsplitReason.TOO_MANY_DELIVERIES));
  }

  @Test
  void slowExpressionsAreLeftToTheAttemptsWhileOtherRulesStillApply() {
    List<IncomingHook> parts = splitWithSlowFilters(1, 1_000);

    assertThat(parts.getFirst().sinkIds()).isEmpty();
    assertThat(parts.get(998).sinkIds()).hasSize(1);
    assertThat(parts.getLast().sinkIds()).as("excluded by the body rule").isEmpty();
  }

  @Test
  void slowExpressionsRunAsLongAsTheRequestWouldOtherwiseStayWhole() {
    assertThat(
            splitWithSlowFilters(40, 1_300).stream().mapToInt(part -> part.sinkIds().length).sum())
        .isEqualTo(40 * 1_249);
  }

  private static List<IncomingHook> splitWithSlowFilters(int sinks, int parts) {
    Map<String, String> settings = new HashMap<>(Map.of("split", "list"));
    for (int i = 0; i < sinks; i++) {
      String sink = "sinks[" + i + "].";
      settings.put(sink + "name", "s" + i);
      settings.put(sink + "type", "http");
      settings.put(sink + "url", "https://example.com/");
      settings.put(sink + "filter[0].body", "to");
      settings.put(sink + "filter[0].in[0]", "a");
      settings.put(sink + "filter[1].when", "envelope.text.contains(body.to)");
    }
    String list = "{'to':'a'},".repeat(parts - 1) + "{'to':'b'}";
    return hooks(
        SourceFixture.parse(SHOP, settings),
        json("{'text':'" + "x".repeat(320_000) + "','list':[" + list + "]}"));
  }

  @Test
  void aRequestWhosePartsAreBatchesOfOverAHundredThousandIdsStaysWhole() {
    Source source = source("$", "event-id.body", "ids.0");
    String part = "{'ids':" + IntStream.range(0, 5_000).boxed().toList() + "}";

    assertThat(hooks(source, json(Collections.nCopies(20, part).toString()))).hasSize(20);
    assertThat(split(source, json(Collections.nCopies(21, part).toString())))
        .isEqualTo(new RequestSplitter.Whole(UnsplitReason.TOO_MANY_PARTS));
  }

  @Test
  void sinksThatFilterAPartOutDoNotCountAgainstTheBoundOnDeliveries() {
    assertThat(hooks(sourceWithFilteredSinks(40), json(listFor("s7", 10_000))))
        .hasSize(10_000)
        .allMatch(hook -> hook.sinkIds().length == 1);
  }

  /** Each sink takes the elements whose {@code to} is its name or {@code all}. */
  private static Source sourceWithFilteredSinks(int count) {
    Map<String, String> settings = new HashMap<>(Map.of("split", "$"));
    for (int i = 0; i < count; i++) {
      String sink = "sinks[" + i + "].";
      settings.put(sink + "name", "s" + i);
      settings.put(sink + "type", "http");
      settings.put(sink + "url", "https://example.com/");
      settings.put(sink + "filter[0].body", "to");
      settings.put(sink + "filter[0].in[0]", "s" + i);
      settings.put(sink + "filter[0].in[1]", "all");
    }
    return SourceFixture.parse(SHOP, settings);
  }

  private static String listFor(String to, int elements) {
    String element = "{'to':'" + to + "'}";
    return "[" + (element + ",").repeat(elements - 1) + element + "]";
  }

  private static Source meta(String split) {
    return source(split, "type", "meta", "secrets[0]", "a-long-enough-secret", "handshake", "off");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      [{'changes':[{'value':{'statuses':[1,2],'contacts':[1],'messages':[]}}]}]   | false
      [{'changes':[{'value':{'statuses':[1,2],'messages':[{}]}}]}]                | true
      [{'changes':[{'value':{'statuses':[1,2]}},{'value':{'messages':[{}]}}]}]    | true
      [{'changes':[{'value':{'statuses':[1,2]}},{'field':'account_update'}]}]     | true
      [{'changes':[{'value':{'statuses':[1,2]}}]},{'messaging':[{}]}]             | true
      """)
  void aRequestStaysWholeIfAnInnerListLacksSomeOfItsEvents(String entries, boolean staysWhole) {
    var outcome =
        split(meta("entry.0.changes.0.value.statuses"), json("{'entry':" + entries + "}"));

    assertThat(outcome instanceof RequestSplitter.Whole whole ? whole.reason().code() : "split")
        .isEqualTo(staysWhole ? "several_lists" : "split");
  }

  @ParameterizedTest
  @ValueSource(strings = {"value.statuses.0.id", "entry.0.changes.0.value.statuses.0.id"})
  void aPartOfAnInnerListIsABatchOfTheListsWithinIt(String path) {
    Source meta = meta("entry.0.changes");
    String body = "{'entry':[{'changes':[{'value':{'statuses':[{'id':1},{'id':2}]}}]}]}";
    var part = LazyDecodedBody.of(parts(meta, json(body)).getFirst());

    assertThat(BodyPath.parse(path).differsWithin(part, meta.events().separateLists())).isTrue();
    assertThat(meta.events().eventsOf(Headers.none(), part).all()).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({
    "entry, changes.0.value.contacts.0.wa_id",
    "entry, entry.0.changes.0.value.contacts.0.wa_id",
    "entry.0.changes, value.contacts.0.wa_id",
    "entry.0.changes.0.value.messages, entry.0.changes.0.value.contacts.0.wa_id"
  })
  void aFilterOnAPartReadsEachWhatsAppContact(String list, String path) {
    Source meta = meta(list);
    String value = "{'contacts':[{'wa_id':'a'},{'wa_id':'b'}],'messages':[{},{}]}";
    var part = parts(meta, json("{'entry':[{'changes':[{'value':" + value + "}]}]}")).getLast();

    assertThat(List.of("b", "c"))
        .map(id -> new HashMap<>(Map.of("filter[0].body", path, "filter[0].in", id)))
        .map(rule -> FilterSettings.extractFrom(rule).filter())
        .map(filter -> filter.matches(new ExpressionInput(meta, part)))
        .containsExactly(true, false);
    assertThat(
            meta.events()
                .sharesContext(
                    part.headers(), LazyDecodedBody.of(part), BodyPath.parse(path).steps()))
        .isTrue();
  }

  @ParameterizedTest
  @CsvSource({"x,a,true", "y,c,true", "x,c,false", "y,d,false"})
  void aFilterForPartsReadsAnArrayOfRequests(String account, String type, boolean passes) {
    var filter =
        Map.of(
            "filter[0].body",
            "account",
            "filter[0].in",
            account,
            "filter[1].body",
            "type",
            "filter[1].in",
            type);
    String body =
        "[{'account':'x','events':[{'type':'a'}]},{'account':'y','events':[{'type':'b'},{'type':'c'}]}]";

    assertThat(passes(source("events"), filter, "application/json", body)).isEqualTo(passes);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[{'ping':1},{'events':[{'type':'a'},{'type':'b'}]}]",
        "[{'events':[{'type':'a'}]}]\n[{'events':[{'type':'b'}]}]",
        "[{'events':null},{'events':[{'type':'b'}]}]",
        "{'ping':1}\n{'events':[{'type':'a'},{'type':'b'}]}"
      })
  void aFilterForPartsReadsALaterOfSeveralRequests(String body) {
    assertThat(List.of("b", "c"))
        .map(type -> passes(source("events"), "type", type, "application/json", body))
        .containsExactly(true, false);
  }

  @Test
  void aFilterForPartsReadsEachItemOfAListInNumberedFields() {
    String form = "alerts[0][status]=ok&alerts[1][status]=firing";

    assertThat(List.of("firing", "other"))
        .map(
            status ->
                passes(
                    source("alerts"), "status", status, "application/x-www-form-urlencoded", form))
        .containsExactly(true, false);
  }

  @ParameterizedTest
  @CsvSource({"type,a,true", "type,b,true", "0.type,b,true", "type,c,false"})
  void aFilterForOneCloudEventReadsEachOfABatch(String path, String type, boolean passes) {
    Source source =
        SourceFixture.parse(
            SHOP, Map.of("type", "cloudevents", "secrets[0]", "a-long-enough-secret"));
    String batch = "[{'id':'1','type':'a'},{'id':'2','type':'b'}]";

    assertThat(passes(source, path, type, "application/cloudevents-batch+json", batch))
        .isEqualTo(passes);
  }

  @ParameterizedTest
  @CsvSource({"type,a,true", "type,b,true", "type,c,false", "0.type,a,true", "0.type,b,false"})
  void aFilterOnANameReadsEachItemOfAnArrayThatTheSourceDoesNotDeclare(
      String path, String type, boolean passes) {
    Source source = SourceFixture.parse(SHOP, Map.of("type", "none"));
    String batch = "[{'type':'a'},{'type':'b'}]";

    assertThat(passes(source, path, type, "application/json", batch)).isEqualTo(passes);
  }

  @ParameterizedTest
  @CsvSource({"a,a,false", "a,b,true", "b,a,true"})
  void anArrayIsExcludedOnlyIfAllItsItemsAre(String first, String second, boolean passes) {
    Source source = SourceFixture.parse(SHOP, Map.of("type", "none"));
    String batch = "[{'type':'%s'},{'type':'%s'}]".formatted(first, second);

    assertThat(
            passes(
                source,
                Map.of("filter[0].body", "type", "filter[0].not-in", "a"),
                "application/json",
                batch))
        .isEqualTo(passes);
  }

  private static boolean passes(
      Source source, String path, String value, String contentType, String body) {
    return passes(source, Map.of("filter[0].body", path, "filter[0].in", value), contentType, body);
  }

  private static boolean passes(
      Source source, Map<String, String> settings, String contentType, String body) {
    var hook =
        new Hook.Content(
            HookId.of(1, 2, 3),
            SHOP,
            "POST",
            "/",
            Headers.of("content-type", contentType),
            json(body),
            1,
            VerificationStatus.VERIFIED,
            "",
            null);
    var rule = new HashMap<>(settings);
    return FilterSettings.extractFrom(rule).filter().matches(new ExpressionInput(source, hook));
  }

  @Test
  void aRequestWithOver4MibOutsideItsListStaysWhole() {
    String large = "'" + "x".repeat(4 << 20) + "'";

    assertThat(parts(source("a"), json("{'a':[1," + large + "]}"))).hasSize(2);
    assertThat(split(source("a"), json("{'a':[1,2],'b':" + large + "}")))
        .isInstanceOfSatisfying(
            RequestSplitter.Whole.class,
            whole -> assertThat(whole.reason().code()).isEqualTo("envelope_too_large"));
  }

  @Test
  void aListInTheOnlyFieldOfAFormIsSplit() {
    Source mandrill = source("mandrill_events", "event-type.body", "mandrill_events.0.event");
    String[] type = {"content-type", "application/x-www-form-urlencoded"};
    String form =
        "mandrill_events="
            + URLEncoder.encode("[{\"event\":\"é &\"}, {\"event\":\"open\"}]", UTF_8);

    List<Hook.Content> parts = parts(mandrill, form.getBytes(UTF_8), type);

    assertThat(parts.getFirst().body()).isEqualTo(json("{'event':'é &'}"));
    assertThat(parts.getFirst().headers().all("content-type")).containsExactly("application/json");
    assertThat(parts)
        .map(part -> mandrill.events().typeOf(part.headers(), LazyDecodedBody.of(part)))
        .containsExactly("é &", "open");
    assertThat(List.of(form + "&other=1", form + "&" + form, "mandrill_events=%5B%5D", "a=%5B1%5D"))
        .map(body -> (RequestSplitter.Whole) split(mandrill, body.getBytes(UTF_8), type))
        .map(whole -> whole.reason().code())
        .containsExactly("unreadable", "unreadable", "empty_list", "no_list");
  }

  @Test
  void aPathThatEntersAFormsListByNameKeepsItsMeaning() {
    Source mandrill = source("mandrill_events", "event-type.body", "mandrill_events.event");
    String form =
        "mandrill_events="
            + URLEncoder.encode("[{\"event\":\"send\"},{\"event\":\"open\"}]", UTF_8);

    assertThat(
            parts(
                mandrill,
                form.getBytes(UTF_8),
                "content-type",
                "application/x-www-form-urlencoded"))
        .map(part -> mandrill.events().typeOf(part.headers(), LazyDecodedBody.of(part)))
        .containsExactly("send", "open");
  }

  @ParameterizedTest
  @CsvSource({"$, %s", "groups, {\"groups\":%s}"})
  void aPartThatIsAnArrayIsABatch(String split, String request) {
    Source source = source(split, "event-id.body", "id");
    String body = request.formatted("[[{'id':'a'},{'id':'b'}],[{'id':'c'}]]");

    // The API passes masked headers, which do not show that it is a part.
    assertThat(parts(source, json(body)))
        .map(
            part ->
                source.events().eventsOf(Headers.none(), LazyDecodedBody.of(part)).all().stream()
                    .map(EventRule.Event::id)
                    .toList())
        .containsExactly(List.of("a", "b"), List.of("c"));
  }

  @Test
  void aRequestWithEventsInTwoListsSideBySideStaysWhole() {
    Source x = source("true", "type", "x", "secrets[0]", "a-long-enough-secret");
    Source dropbox = source("true", "type", "dropbox", "secrets[0]", "a-long-enough-secret");

    assertThat(split(x, json("{'follow_events':[{}],'tweet_create_events':[{}]}")))
        .isInstanceOfSatisfying(
            RequestSplitter.Whole.class,
            whole -> assertThat(whole.reason().code()).isEqualTo("several_lists"));
    assertThat(parts(x, json("{'follow_events':[{},{}],'mute_events':[]}")))
        .map(part -> x.events().typeOf(part.headers(), LazyDecodedBody.of(part)))
        .containsExactly("follow_events", "follow_events");
    // Dropbox names the same accounts in both.
    assertThat(parts(dropbox, json("{'list_folder':{'accounts':['a']},'delta':{'users':[1]}}")))
        .hasSize(1);
  }

  private static IncomingHooks incoming(Source source, String body) {
    return ((RequestSplitter.Parts) split(source, json(body))).hooks();
  }

  @Test
  void aLargeEnvelopeIsStoredOnceAndPartsCarryItsSmallestFields() {
    String large = "'" + "é".repeat(100_000) + "'";
    String fields =
        "'text':%s,'labels':{'note':%s, 'team' : 'x'},'n':1.50}".formatted(large, large);

    IncomingHooks hooks = incoming(source("a"), "{'a':[" + "0,".repeat(999) + "0]," + fields);

    Hook.Content envelope = requireNonNull(hooks.envelope()).content();
    assertThat(envelope.body()).isEqualTo(json("{'a':[]," + fields));
    assertThat(hooks.bytes()).isLessThan(envelope.body().length + 1_000 * 512L);
    HookPart last = requireNonNull(HookPart.of(hooks.all().getLast().content().headers()));
    assertThat(last.storedEnvelope()).isEqualTo(envelope.id());
    assertThat(last.envelope().getBytes(UTF_8))
        .isEqualTo(
            json(
                "{'a':[],'text':'(omitted)','labels':{'note':'(omitted)','team' : 'x'},'n':1.50}"));
    assertThat(incoming(source("a"), "{'a':[1],'b':'" + "x".repeat(2_000) + "'}").envelope())
        .isNull();
  }

  @ParameterizedTest
  @CsvSource({
    "entry.0.id, 7, 1",
    "entry.0.id, 8, 0",
    "entry.0.changes.0.value.metadata.phone, 5, 1",
    "entry.0.changes.0.value.metadata.phone, 6, 0",
    "entry.0.changes.0.value.contacts.0.name, Ada, 1",
    "entry.0.changes.0.value.missing, 1, 0",
    "missing, 1, 0"
  })
  void aLargeEnvelopeKeepsNoPartFromItsSink(String path, String value, int deliveries) {
    String body =
        "{'note':'%s','entry':[{'id':7,'changes':[{'value':{'contacts':%s,'metadata':{'phone':5},'messages':[{}]}}]}]}"
            .formatted("x".repeat(2_000), Collections.nCopies(500, "{'name':'Ada'}"));
    Source source =
        source(
            "entry.0.changes.0.value.messages",
            "sinks[0].filter[0].body",
            path,
            "sinks[0].filter[0].in[0]",
            value);

    assertThat(hooks(source, json(body)).getFirst().sinkIds()).hasSize(deliveries);
  }

  @Test
  void anOrderKeyIsCarriedAmongAnyNumberOfShorterFields() {
    Source source = source("a", "sinks[0].order-by", "body:$.group.key");
    String key = "k".repeat(200);
    var others = new StringBuilder();
    for (int i = 0; i < 100; i++) {
      others.append("'custom_field_%d':'%s',".formatted(i, "x".repeat(60)));
      String body =
          "{'a':[1],'group':{%s'key':'%s'},'list':[1,'%s']}"
              .formatted(others, key, "x".repeat(9_000));

      LazyDecodedBody part = LazyDecodedBody.of(parts(source, json(body)).getFirst());

      assertThat(part.select(List.of("group", "key")).text()).as("%d", i).isEqualTo(key);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"level", "$.level", "$.a[0].level", "group.level"})
  void aRuleOnAMissingFieldFailsAmongAnyNumberOfOthers(String path) {
    Source source = source("a", "sinks[0].filter[0].body", path, "sinks[0].filter[0].in", "high");
    String body = "{%s'a':[{'id':1}],'group':{%<s'n':1}}".formatted(manyFields());

    assertThat(hooks(source, json(body)).getFirst().sinkIds()).isEmpty();
  }

  @Test
  void anEventTypeIsCarriedThoughNoFilterTestsIt() {
    Source source = source("a", "event-type.body", "notification.kind");
    String body = "{%s'a':[1],'notification':{'kind':'order.created'}}".formatted(manyFields());

    LazyDecodedBody part = LazyDecodedBody.of(parts(source, json(body)).getFirst());

    assertThat(part.select(List.of("notification", "kind")).text()).isEqualTo("order.created");
  }

  @Test
  void aDeepElementKeepsItsOwnKeyUnderAStoredEnvelope() {
    Source source = source("a", "dedupe.body", "id");
    String rest = manyFields() + "'a':[{'id':1,'d':" + "[".repeat(70) + "]".repeat(70) + "}]}";

    assertThat(requireNonNull(parts(source, json("{'n':1," + rest)).getFirst().dedupe()).bytes())
        .isEqualTo(
            requireNonNull(parts(source, json("{'n':2," + rest)).getFirst().dedupe()).bytes());
  }

  private static String manyFields() {
    return String.join("", IntStream.range(0, 300).mapToObj("'f%d':1,"::formatted).toList());
  }

  @Test
  void anOmittedValueInADedupeKeyStillTellsRequestsApart() {
    Source source = source("a", "dedupe.join[0].body", "a.0.id", "dedupe.join[1].body", "of.0");
    Function<String, byte[]> key =
        account -> {
          byte[] body = json("{'a':[{'id':1}],'of':" + Collections.nCopies(2_000, account) + "}");
          return requireNonNull(parts(source, body).getFirst().dedupe()).bytes();
        };

    assertThat(key.apply("1")).isEqualTo(key.apply("1")).isNotEqualTo(key.apply("2"));
  }

  @Test
  void anExpressionReadsItsFieldsOfAnEnvelopeThatIsTooLargeToParseWhole() {
    String body = "{'a':[1,2],'many':[" + "0,".repeat(400_000) + "0],'n':2}";

    IncomingHooks hooks =
        incoming(source("a", "sinks[0].filter[0].when", "body == envelope.n"), body);

    assertThat(hooks.all()).map(part -> part.sinkIds().length).containsExactly(0, 1);
  }

  @Test
  void aSecretIsMaskedInAStoredEnvelope() {
    String text = "x".repeat(5_000);
    String body = "{'token':'%s','items':[%s],'text':'%s %s'}";

    IncomingHooks hooks =
        incoming(
            withTokenInBody(), body.formatted("the-secret-token", 1, text, "the-secret-token"));

    assertThat(requireNonNull(hooks.envelope()).content().body())
        .isEqualTo(json(body.formatted("(hidden)", "", text, "(hidden)")));
  }

  @Test
  void theManualNamesTheListOfEachProviderThatBatches() throws IOException {
    List<String> rows = Files.readAllLines(Path.of("docs/guides/split.md"));

    for (String type : ProviderRegistry.types()) {
      List<List<String>> lists = ProviderRegistry.get(type).batchLists();
      String first = lists.isEmpty() ? "" : String.join(".", lists.getFirst());
      assertThat(rows.stream().filter(row -> row.startsWith("| `" + type + "` |")))
          .as("%s has %s", type, lists)
          .hasSize(Math.min(1, lists.size()))
          .allMatch(row -> row.contains("| `" + (first.isEmpty() ? "$" : first) + "`"));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          hubspot          | [%s]                       | {'eventId':%d,'subscriptionType':'t%<d'} | t2
          azure-event-grid | [%s]                       | {'id':'%d','eventType':'t%<d'} | t2
          adyen            | {'notificationItems':[%s]} | {'NotificationRequestItem':{'pspReference':'%d','eventCode':'t%<d','merchantAccountCode':'m','success':'true'}} | t2
          xero             | {'events':[%s],'firstEventSequence':1,'lastEventSequence':2} | {'resourceId':'%d','eventCategory':'c','eventType':'t%<d','eventDateUtc':'d'} | c.t2
          """)
  void aProvidersPartsHaveTheirOwnIdTypeAndKey(
      String type, String envelope, String element, String secondType) {
    Source source =
        source(
            "true",
            "type",
            type,
            "secrets[0]",
            "00112233445566778899aabbccddeeff",
            "external-url",
            "https://hooks.example.com/");
    String elements =
        element.formatted(1) + "," + element.formatted(2) + "," + element.formatted(2);

    var parts =
        parts(
            source,
            json(envelope.formatted(elements)),
            "X-HubSpot-Signature-v3",
            "x",
            "Authorization",
            "Bearer x",
            "x-xero-signature",
            "x");

    Hook.Content second = parts.get(1);
    assertThat(source.events().eventsOf(second.headers(), LazyDecodedBody.of(second)).all())
        .containsExactly(new EventRule.Event("2", secondType));
    assertThat(parts).map(Hook.Content::dedupe).doesNotContainNull().doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @ValueSource(strings = {"kind", "items.0.kind", "items[-1].kind"})
  void pathsReadTheElementAndThenTheRequestWithOnlyThatElement(String path) {
    Source source =
        source(
            "$.items[*]",
            "dedupe.body",
            path,
            "sinks[0].filter[0].body",
            path,
            "sinks[0].filter[0].in[0]",
            "b",
            "sinks[0].filter[1].body",
            "group",
            "sinks[0].filter[1].in[0]",
            "g");

    var hooks =
        hooks(
            source,
            json("{'group':'g','items':[{'kind':'a'},{'kind':'b'},{'kind':'b','group':'own'}]}"));

    assertThat(hooks).map(hook -> hook.sinkIds().length).containsExactly(0, 1, 0);
    assertThat(hooks)
        .map(hook -> new String(requireNonNull(hook.content().dedupe()).bytes(), UTF_8))
        .containsExactly("a", "b", "b");
  }

  @Test
  void aJoinedKeyRecognizesAnElementWhoseAttemptNumberChanged() {
    Source source =
        source("$", "dedupe.join[0].body", "eventId", "dedupe.join[1].body", "objectId");
    String batch =
        "[{'eventId':1,'objectId':7,'attemptNumber':%d},{'eventId':1,'objectId':8,'attemptNumber':%<d}]";

    var keys = parts(source, json(batch.formatted(0))).stream().map(Hook.Content::dedupe).toList();

    assertThat(keys).doesNotContainNull().doesNotHaveDuplicates();
    assertThat(parts(source, json(batch.formatted(1)))).map(Hook.Content::dedupe).isEqualTo(keys);
  }

  private static Source withTokenInBody() {
    return source(
        "items",
        "type",
        "custom",
        "secrets[0]",
        "the-secret-token",
        "scheme.algorithm",
        "token",
        "scheme.signature.body",
        "token");
  }

  @Test
  void aSecretAmongTheEnclosingFieldsIsNotStored() {
    Hook.Content part =
        parts(withTokenInBody(), json("{'token':'the-secret-token','items':[1]}")).getFirst();

    assertThat(requireNonNull(HookPart.of(part.headers())).envelope())
        .isEqualTo("{\"token\":\"(hidden)\",\"items\":[]}");
    assertThat(HookPart.secretsOf(part.headers())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  void anEnclosingSecretThatAnElementRepeatsIsMaskedThere(Charset charset) {
    String element = "{\"url\":\"/x?t=the-secret-token\"}";
    String body = "{\"token\":\"the-secret-token\",\"items\":[" + element + ",{}]}";

    var parts =
        parts(
            withTokenInBody(),
            body.getBytes(charset),
            "Content-Type",
            "application/json; charset=" + charset);

    assertThat(parts.getFirst().body()).isEqualTo(element.getBytes(charset));
    assertThat(MaskedBody.of(Set.of(), parts.getFirst()).encoded())
        .isEqualTo("{\"url\":\"/x?t=(hidden)\"}".getBytes(charset));
    assertThat(MaskedBody.of(Set.of(), parts.getLast()).extent()).isEqualTo(MaskedBody.Extent.NONE);
  }

  @Test
  void anElementsSecretIsMaskedInTheEnvelopeAndInOtherElements() {
    Source graph = source("true", "type", "msgraph", "secrets[0]", "the-secret-token");
    String body = "{'value':[{'clientState':'S#'},{'id':'S#'}],'echo':'S#'}";

    Hook.Content last = parts(graph, json(body.replace("S#", "the-secret-token"))).getLast();

    assertThat(requireNonNull(HookPart.of(last.headers())).envelope())
        .isEqualTo("{\"value\":[],\"echo\":\"(hidden)\"}");
    assertThat(MaskedBody.of(Set.of(), last).encoded()).isEqualTo(json("{'id':'(hidden)'}"));
  }

  @Test
  void anEnclosingSecretThatAHeaderRepeatsIsMaskedThere() {
    Source source = withTokenInBody();

    Hook.Content part =
        parts(
                source,
                json("{'token':'an-earlier-token','items':[1]}"),
                "X-Copy",
                "an-earlier-token")
            .getFirst();

    assertThat(
            MaskedBody.secretsOf(source.secretLocations(), ConfiguredSecrets.NONE, part)
                .masked()
                .headers())
        .isEqualTo(
            Headers.of(
                "X-Copy", "(hidden)", "content-type", "application/json", "highwater:part", "1/1"));
  }

  @Test
  void anEnclosingFieldThatBecameSecretLaterIsMaskedInTheElement() {
    Hook.Content part =
        parts(source("items"), json("{'token':'the-secret-token','items':[['the-secret-token']]}"))
            .getFirst();

    assertThat(MaskedBody.of(Set.of("token"), part).encoded()).isEqualTo(json("['(hidden)']"));
  }

  @Test
  void aSettingThatNamesNoListIsRefused() {
    assertThat(source("false").split().isOn()).isFalse();
    assertThatThrownBy(() -> source("true")).hasMessageContaining("has no known list of events");
    assertThatThrownBy(() -> source("$.a[*].b")).hasMessageContaining("the path of one list");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      items        | {'id':'shop','items':{'id':%d}}
      entry.0.list | {'id':'shop','entry':{'list':[{'id':%d}]}}
      entry.0.list | {'id':'shop','entry':{'list':{'id':%d}}}
      a.0.b.0.list | {'id':'shop','a':[{'b':{'list':[{'id':%d}]}}]}
      a.0.b.0.list | {'id':'shop','a':{'b':[{'list':{'id':%d}}]}}
      entry.0.list | {'id':'shop','entry':[{'note':'x'},{'list':[{'id':%d}]}]}
      """)
  void anElementThatIsNotInItsListIsNotTakenForTheEnclosingFields(String list, String body) {
    Source source = source(list, "dedupe.body", "id", "event-id.body", "id");
    Hook.Content hook = contentOf(source, request("/", body.formatted(7)));

    assertThat(source.split().leftWhole(hook)).isTrue();
    assertThat(keyOf(source, body.formatted(7))).isNotEqualTo(keyOf(source, body.formatted(8)));
    assertThat(source.events().eventsOf(hook.headers(), LazyDecodedBody.of(hook)).all())
        .extracting(event -> event.id())
        .contains("7");
  }

  @ParameterizedTest
  @ValueSource(strings = {"'a\nb'", "NaN"})
  void aFlawInTheOnlyElementDoesNotMakeTheEnclosingIdItsKey(String flaw) {
    Source source = source("events", "dedupe.body", "id");
    String body = "{'id':'shop','events':[{'text':" + flaw + ",'id':%d}]}";

    assertThat(keyOf(source, body.formatted(1))).isNotEqualTo(keyOf(source, body.formatted(2)));
  }

  private static byte[] keyOf(Source source, String body) {
    var verified = new VerifiedRequest(request("/", body), VerificationStatus.VERIFIED);
    return requireNonNull(source.dedupe().keyOf(verified, source.split())).bytes();
  }

  @Test
  void partsDoNotShareAKeyFromTheFirstItemOfAnEnclosingList() {
    Source source =
        source("messages", "dedupe.join[0].body", "at", "dedupe.join[1].body", "contacts.0.id");

    assertThat(
            parts(
                source,
                json("{'contacts':[{'id':'a'},{'id':'b'}],'messages':[{'at':1},{'at':1}]}")))
        .map(part -> part.dedupe() == null ? part.id() : ByteBuffer.wrap(part.dedupe().bytes()))
        .doesNotHaveDuplicates();
  }

  @Test
  void aTokenOfTheSourcesOwnUrlInTheEnvelopeIsHiddenOnlyFromTheApi() {
    String target = "/webhooks/shop?account_key=acme-production";
    Source source =
        source(
            "events",
            "type",
            "trello",
            "secrets[0]",
            "secret",
            "external-url",
            "https://example.com" + target);
    UnverifiedRequest request = request(target, "{'account':'acme-production','events':[{}]}");

    var parts =
        (RequestSplitter.Parts)
            new RequestSplitter(source, contentOf(source, request), (_, _) -> 1, null)
                .split(request);

    var input = new ExpressionInput(source, parts.hooks().first());
    assertThat(input.body().envelope().select(List.of("account")).text())
        .isEqualTo("acme-production");
    assertThat(input.masked().body().envelope().select(List.of("account")).text())
        .isEqualTo("(hidden)");
  }

  @ParameterizedTest
  @CsvSource({"b, true", "c, false"})
  void aFilterReadsEveryElementBelowAnEnclosingListThatIsAnObject(String type, boolean passes) {
    String body = "{'entry':{'list':[{'type':'a'},{'type':'b'}]}}";

    assertThat(passes(source("entry.0.list"), "type", type, "application/json", body))
        .isEqualTo(passes);
  }

  @Test
  void aListBelowALoneObjectThatIsTooLongToReadPasses() {
    String body = "{'entry':{'list':[" + "{'type':'a'},".repeat(10_000) + "{'type':'b'}]}}";

    assertThat(passes(source("entry.0.list"), "type", "b", "application/json", body)).isTrue();
  }

  @Test
  void manyPartsAreMadeOnlyInATurn() throws TimeoutException {
    Source source = source("$");
    var few =
        request(
            "/webhooks/shop",
            Collections.nCopies(RequestSplitter.MAX_PARTS_WITHOUT_TURN, 1).toString());
    var many =
        request(
            "/webhooks/shop",
            Collections.nCopies(RequestSplitter.MAX_PARTS_WITHOUT_TURN + 1, 1).toString());
    Function<UnverifiedRequest, RequestSplitter.Outcome> split =
        request ->
            new RequestSplitter(source, contentOf(source, request), (_, _) -> 1, null)
                .onlyFewWithoutTurn()
                .split(request);

    RequestSplitter.Outcome inTurn =
        new LargeBodyTurns().run(SHOP, many.view(), true, Duration.ZERO, () -> split.apply(many));

    assertThat(inTurn).isInstanceOf(RequestSplitter.Parts.class);
    assertThat(split.apply(few)).isInstanceOf(RequestSplitter.Parts.class);
    assertThatThrownBy(() -> split.apply(many)).isInstanceOf(WorkLimitException.class);
  }

  @ParameterizedTest
  @CsvSource({
    "true, delta.users.0, 2",
    "delta.users, list_folder.accounts.0, b",
    "true, list_folder.accounts.0, b"
  })
  void aFilterOnAPartReadsAllOfDropboxsOtherList(String list, String path, String second) {
    Source dropbox = source(list, "type", "dropbox", "secrets[0]", "a-long-enough-secret");
    var part =
        parts(dropbox, json("{'list_folder':{'accounts':['a','b']},'delta':{'users':[1,2]}}"))
            .getLast();

    assertThat(List.of(second, "3"))
        .map(id -> new HashMap<>(Map.of("filter[0].body", path, "filter[0].in", id)))
        .map(
            rule ->
                FilterSettings.extractFrom(rule)
                    .filter()
                    .matches(new ExpressionInput(dropbox, part)))
        .containsExactly(true, false);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2 << 20})
  void aNullInAnElementIsNotReplacedByAnEnclosingField(int padding) {
    String elements =
        "[{@'user':null},{@'user':{'id':null}},{@},null]".replace("@", " ".repeat(padding));
    var bodies =
        parts(source("e"), json("{'user':{'id':'shop'},'e':" + elements + "}")).stream()
            .map(LazyDecodedBody::of)
            .toList();
    List<String> path = List.of("user", "id");

    assertThat(bodies)
        .map(body -> body.scan(path).text())
        .containsExactly(null, null, "shop", "shop");
    assertThat(bodies)
        .map(body -> body.select(path).text())
        .containsExactly(null, null, "shop", "shop");
  }

  @Test
  void requestsWhoseElementsHaveNullIdsAreNoDuplicatesByAnEnclosingId() {
    Source source = source("e", "dedupe.body", "id");
    var ann = request("/webhooks/shop", "{'id':'shop','e':[{'id':null,'guest':'ann'}]}");
    var bob = request("/webhooks/shop", "{'id':'shop','e':[{'id':null,'guest':'bob'}]}");

    assertThat(List.of(ann, bob))
        .map(
            request ->
                source
                    .dedupe()
                    .keyOf(
                        new VerifiedRequest(request, VerificationStatus.VERIFIED), source.split()))
        .map(key -> ByteBuffer.wrap(Objects.requireNonNull(key).bytes()))
        .doesNotHaveDuplicates();
  }

  @Test
  void aNullInALoneObjectIsNotReplacedByAnEnclosingField() {
    var filter = Map.of("filter[0].body", "error", "filter[0].exists", "false");
    Predicate<String> passes = body -> passes(source("events"), filter, "application/json", body);

    assertThat(passes)
        .accepts("{'error':'x','events':{'error':null}}")
        .rejects("{'error':'x','events':{'n':1}}");
  }

  @Test
  void theRecordsOfAJsonSequenceAreAList() {
    assertThat(parts(source("$"), json("\036{'id':1}\n\036{'id':2}\n")))
        .map(part -> part.body())
        .containsExactly(json("{'id':1}"), json("{'id':2}"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"{'id':'a'}", "{'id':'a','cut':", "{'cut':'x", "'text'", "junk"})
  void aFilterPassesAJsonSequenceWhateverItsFirstRecordIs(String first) {
    String body = "\036" + first + "\n\036{'id':'b'}\n";

    for (String sent :
        List.of(body, "\n" + body, body.substring(1), body.replace("\036", "\036 "))) {
      assertThat(passes(source("false"), "id", "b", "application/json-seq", sent))
          .as(sent)
          .isTrue();
    }
    assertThat(passes(source("false"), "id", "b", "application/x-ndjson", body.replace("\036", "")))
        .isTrue();
  }
}
