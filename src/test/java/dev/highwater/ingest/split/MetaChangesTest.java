package dev.highwater.ingest.split;

import static dev.highwater.ingest.split.SplitRequests.json;
import static dev.highwater.ingest.split.SplitRequests.meta;
import static dev.highwater.ingest.split.SplitRequests.parts;
import static dev.highwater.ingest.split.SplitRequests.source;
import static dev.highwater.ingest.split.SplitRequests.split;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.body.batch.UnsplitReason;
import dev.highwater.source.Source;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One of Meta's entries can hold changes for several phone numbers. */
@Tag("fast")
class MetaChangesTest {
  private static final String TWO_ENTRIES =
      "{'entry':[{'id':'é','changes':[{'to':1}, {'to':2}],'time':5},{'id':'b','changes':[{'to':3}]}]}";

  private static List<String> bodies(Source source, String request) {
    return parts(source, json(request)).stream()
        .map(part -> new String(part.body(), UTF_8).replace('"', '\''))
        .toList();
  }

  @Test
  void aPartIsAnEntryWithOneChange() {
    assertThat(bodies(meta("true"), TWO_ENTRIES))
        .containsExactly(
            "{'id':'é','changes':[{'to':1}],'time':5}",
            "{'id':'é','changes':[{'to':2}],'time':5}",
            "{'id':'b','changes':[{'to':3}]}");
  }

  @Test
  void aStatedPathKeepsItsMeaning() {
    assertThat(bodies(meta("entry"), TWO_ENTRIES)).hasSize(2);
  }

  @Test
  void theEventsOfAnotherListAreNotRepeated() {
    String entry = "{'changes':[{'to':1},{'to':2}],'messaging':[{'text':'hi'}]}";

    assertThat(bodies(meta("true"), "{'entry':[" + entry + "]}")).containsExactly(entry);
  }

  @Test
  void aDedupeKeyOfTheEntryDropsNoChange() {
    Source source =
        source(
            "true",
            "type",
            "meta",
            "secrets[0]",
            "a-secret",
            "handshake",
            "off",
            "dedupe.body",
            "id");

    assertThat(parts(source, json(TWO_ENTRIES)))
        .map(part -> HexFormat.of().formatHex(requireNonNull(part.dedupe()).bytes()))
        .hasSize(3)
        .doesNotHaveDuplicates();
  }

  @Test
  void theChangesCountAgainstTheLimitOfParts() {
    String entry = "{'changes':[" + "{},".repeat(5_000) + "{}]}";

    assertThat(split(meta("true"), json("{'entry':[" + entry + "," + entry + "]}")))
        .isEqualTo(new RequestSplitter.Whole(UnsplitReason.TOO_MANY_PARTS));
  }
}
