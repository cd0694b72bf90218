package dev.highwater.source.registry;

import static dev.highwater.source.registry.RegistryRig.SHOP;
import static dev.highwater.source.registry.RegistryRig.document;
import static dev.highwater.source.registry.RegistryRig.sourceWithSinks;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.hook.SourceRef;
import dev.highwater.source.registry.SourceChangeOutcome.Done;
import dev.highwater.source.registry.SourceChangeOutcome.LimitReached;
import java.nio.file.Path;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.unit.DataSize;

/** Tests that sources are refused before they fill the heap. */
@Tag("fast")
class StoredSourceHeapLimitTest {
  /** Leaves 1 MB for sources. */
  private static final long HEAP = 5 << 20;

  private static final SourceRef FIRST = SourceRef.of("s0");
  private static final String BODY = "'transform': {'body': '%s'}";

  @TempDir Path home;

  @Test
  void refusalNamesCauseAndRemedyAndStoresNothing() throws Exception {
    try (var rig = RegistryRig.withHeap(home, HEAP)) {
      rig.create(FIRST, withSinks(64));

      assertThat(rig.sources.create(SHOP, withSinks(64)))
          .isEqualTo(
              new LimitReached(
                  "sources with their sinks and expressions would take about 2 MB of memory, and"
                      + " this node's heap of 5 MB allows them 1 MB; raise the heap (-Xmx), or"
                      + " delete sources, sinks or expressions"));
      assertThat(rig.sources.read(SHOP)).isNull();
      assertThat(rig.sources.create(SHOP, withSinks(1))).isInstanceOf(Done.class);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        BODY,
        "'transform': {'headers': {'X-N': 'size(%s)'}}",
        "'filter': [{'when': 'body.n in %s'}]",
        "'success': {'when': 'response.status in %s'}"
      })
  void everyKindOfExpressionCounts(String setting) throws Exception {
    try (var rig = RegistryRig.withHeap(home, HEAP)) {
      assertThat(fill(rig, i -> withExpression(setting, 1000, i))).isEqualTo(3);
    }
  }

  @Test
  void sinksThatFitOnlyWhileIdleAreRefusedButTheOthersCanBeEdited() throws Exception {
    try (var rig = RegistryRig.withHeap(home, 96 << 20)) {
      assertThat(fill(rig, _ -> withSinks(64))).isEqualTo(21);

      assertThat(rig.sources.create(SHOP, withSinks(64)).toString())
          .contains("while their consumers are down", "allows them 48 MB");
      assertThat(replace(rig, FIRST, document(new String(withSinks(64), UTF_8) + " ".repeat(9))))
          .isInstanceOf(Done.class);
      delete(rig, FIRST);
      assertThat(rig.sources.create(SHOP, withSinks(64))).isInstanceOf(Done.class);
    }
  }

  @Test
  void aHeapOfAGigabyteTakesTheDefaultNumberOfSourcesWithOneSink() throws Exception {
    try (var rig = RegistryRig.fresh(home)) {
      rig.create(FIRST, withSetting("'timeout': '5s'"));

      long count = StoredSourcesProperties.defaults().maxSources();
      long idle = count * rig.directory.heapBytes();
      assertThat(idle).isLessThan(StoredSourcesProperties.heapForSources(1 << 30));
      assertThat(idle + count * rig.directory.outageBytes())
          .isLessThan(StoredSourcesProperties.heapForOutage(1 << 30));
    }
  }

  @Test
  void patternsCountByTheirParts() throws Exception {
    try (var rig = RegistryRig.withHeap(home, HEAP)) {
      String filter = "'filter': [{'header': 'x', 'matches': ['" + "a*".repeat(3000) + "']}]";
      assertThat(fill(rig, _ -> withSetting(filter))).isEqualTo(2);
    }
  }

  @Test
  void sharedExpressionCountsOnceUntilItsLastSourceIsDeleted() throws Exception {
    try (var rig = RegistryRig.withHeap(home, HEAP)) {
      int created = fill(rig, _ -> withExpression(BODY, 1000, 0));
      assertThat(created).isGreaterThan(30);

      for (int i = 1; i < created; i++) {
        delete(rig, SourceRef.of("s" + i));
      }
      assertThat(rig.directory.heapBytes())
          .isEqualTo(rig.directory.footprintOf(FIRST).bytesAlone());
      delete(rig, FIRST);
      assertThat(rig.directory.heapBytes()).isZero();
    }
  }

  @Test
  void growingIsRefusedUntilRoomIsMade() throws Exception {
    try (var rig = RegistryRig.withHeap(home, HEAP)) {
      rig.create(FIRST, withSinks(64));
      rig.create(SHOP, withSinks(1));

      assertThat(replace(rig, SHOP, withSinks(64))).isInstanceOf(LimitReached.class);
      assertThat(requireNonNull(rig.directory.find(SHOP)).sinks()).hasSize(1);
      assertThat(replace(rig, FIRST, withSinks(1))).isInstanceOf(Done.class);
      assertThat(replace(rig, SHOP, withSinks(64))).isInstanceOf(Done.class);
    }
  }

  @Test
  void sharedExpressionCanBeShortenedAtTheLimitButNotUntilTheHeapIsFull() throws Exception {
    try (var rig = RegistryRig.withHeap(home, HEAP)) {
      fill(rig, _ -> withExpression(BODY, 1000, 0));

      assertThat(replace(rig, FIRST, withExpression(BODY, 900, 1))).isInstanceOf(Done.class);
      assertThat(replace(rig, SourceRef.of("s1"), withExpression(BODY, 900, 2)))
          .isInstanceOf(LimitReached.class);
      assertThat(replace(rig, SourceRef.of("s1"), withSetting("'timeout': '5s'")))
          .isInstanceOf(Done.class);
    }
  }

  @Test
  void sourcesAboveTheLimitLoadAndCanBeShrunkOrDeleted() throws Exception {
    var rig = RegistryRig.withHeap(home, HEAP);
    int created = fill(rig, _ -> withSinks(10));
    rig.close();

    try (var next = rig.restart(StoredSourcesProperties.defaults(), HEAP / 8)) {
      assertThat(next.directory.all()).hasSize(created);
      assertThat(next.sources.create(SHOP, withSinks(1))).isInstanceOf(LimitReached.class);
      assertThat(replace(next, FIRST, withSinks(11))).isInstanceOf(LimitReached.class);
      assertThat(replace(next, FIRST, withSinks(10))).isInstanceOf(Done.class);
      assertThat(replace(next, FIRST, withSinks(9))).isInstanceOf(Done.class);
      delete(next, FIRST);
    }
  }

  @Test
  void documentCanBeShrunkAboveALoweredSizeLimit() throws Exception {
    byte[] large = document(new String(withSinks(1), UTF_8) + " ".repeat(60_000));
    var rig = RegistryRig.fresh(home);
    for (int i = 0; i < 20; i++) {
      rig.create(SourceRef.of("s" + i), large);
    }
    rig.close();

    var lowered = new StoredSourcesProperties(100, null, DataSize.ofMegabytes(1), 10);
    try (var next = rig.restart(lowered, 1L << 30)) {
      assertThat(replace(next, FIRST, withSinks(1))).isInstanceOf(Done.class);
      assertThat(replace(next, FIRST, withSinks(2))).isInstanceOf(LimitReached.class);
    }
  }

  @Test
  void configuredSourcesCount() throws Exception {
    try (var rig =
        RegistryRig.withHeap(
            home,
            HEAP,
            "highwater.sources.fixed.type",
            "none",
            "highwater.sources.fixed.sinks[0].name",
            "out",
            "highwater.sources.fixed.sinks[0].type",
            "log",
            "highwater.sources.fixed.sinks[0].transform.body",
            listOf(3000, 0))) {
      assertThat(rig.sources.create(SHOP, withSinks(64))).isInstanceOf(LimitReached.class);
    }
  }

  /** Creates sources until one is refused, and returns their number. */
  private static int fill(RegistryRig rig, IntFunction<byte[]> documents) {
    for (int i = 0; i < 100; i++) {
      var outcome = rig.sources.create(SourceRef.of("s" + i), documents.apply(i));
      if (!(outcome instanceof Done)) {
        assertThat(outcome).isInstanceOf(LimitReached.class);
        return i;
      }
    }
    throw new AssertionError("no source was refused");
  }

  private static SourceChangeOutcome replace(RegistryRig rig, SourceRef ref, byte[] document) {
    return rig.sources.replace(
        ref, document, requireNonNull(rig.sources.read(ref)).revision(), false);
  }

  private static void delete(RegistryRig rig, SourceRef ref) {
    assertThat(rig.sources.delete(ref, requireNonNull(rig.sources.read(ref)).revision(), false))
        .isInstanceOf(Done.class);
  }

  private static byte[] withSinks(int count) {
    return sourceWithSinks(IntStream.range(0, count).mapToObj(i -> "k" + i).toArray(String[]::new));
  }

  private static byte[] withExpression(String setting, int items, int last) {
    return withSetting(setting.formatted(listOf(items, last)));
  }

  private static String listOf(int items, int last) {
    return "[" + "1,".repeat(items) + last + "]";
  }

  private static byte[] withSetting(String setting) {
    return document(
        "{'type': 'none', 'sinks': [{'name': 'a', 'type': 'http', 'url': 'https://example.com', "
            + setting
            + "}]}");
  }
}
