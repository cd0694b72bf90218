package dev.highwater.source;

import dev.highwater.hook.SourceRef;
import dev.highwater.hook.StateVersion;
import dev.highwater.hook.VerificationStatus;
import dev.highwater.hook.body.LazyDecodedBody;
import dev.highwater.hook.body.UnsplitReason;
import dev.highwater.hook.filter.BodyPath;
import dev.highwater.hook.filter.HookFilter;
import dev.highwater.source.signature.DedupeKeySpec;
import dev.highwater.source.signature.UnverifiedRequest;
import dev.highwater.source.signature.VerifiedRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the hooks in which a body path of one source found nothing, which is how a misspelt path
 * shows. Holds one counter per configured path and starts at zero when the source is replaced.
 * Thread-safe.
 */
public final class BodyPathMissCounters {
  static final BodyPathMissCounters NONE =
      new BodyPathMissCounters(List.of(), SplitRule.NONE, EventRule.NONE, Map.of(), List.of());

  private static final Logger log = LoggerFactory.getLogger(BodyPathMissCounters.class);

  private static final Rule DEDUPE = new Rule("dedupe", null);
  private static final Rule SPLIT = new Rule("split", null);
  private static final String ORDER_BY = "order-by";
  private static final String VERSION = "version";
  private static final String BODY = "body:";

  /**
   * A setting that has paths.
   *
   * @param name {@code dedupe}, {@code split}, {@code event-id}, {@code event-type}, {@code
   *     filter}, {@code order-by} or {@code version}
   * @param sink null for a setting of the source
   */
  public record Rule(String name, @Nullable String sink) {}

  /** The counter of one path. */
  public static final class PathCounter {
    private final Rule rule;
    private final String path;
    private final Predicate<UnverifiedRequest> misses;
    private final AtomicLong hooks = new AtomicLong();

    private PathCounter(Rule rule, String path, Predicate<UnverifiedRequest> misses) {
      this.rule = rule;
      this.path = path;
      this.misses = misses;
    }

    public Rule rule() {
      return rule;
    }

    public String path() {
      return path;
    }

    public long hooks() {
      return hooks.get();
    }

    private boolean isOrderOrVersion() {
      return rule.name().equals(ORDER_BY) || rule.name().equals(VERSION);
    }

    /** Logs the first miss of {@code split}. Dispatch logs those of a sink's order and version. */
    public void increment(SourceRef source) {
      if (hooks.incrementAndGet() == 1 && rule.equals(SPLIT)) {
        log.warn(
            "Source {} splits at {} but a request has no JSON list there, or cannot be read, as when it"
                + " is compressed and inflates to over 4 MiB; such requests are delivered whole",
            source,
            path);
      }
    }
  }

  private final List<PathCounter> counters;
  private final List<List<String>> paths;

  public BodyPathMissCounters(
      List<BodyPath> dedupePaths,
      SplitRule split,
      EventRule events,
      Map<String, List<DedupeKeySpec>> eventParts,
      List<SinkDefinition> sinks) {
    List<PathCounter> all = new ArrayList<>();
    List<BodyPath> named = new ArrayList<>(dedupePaths);
    for (List<DedupeKeySpec> parts : eventParts.values()) {
      for (DedupeKeySpec part : parts) {
        if (part instanceof DedupeKeySpec.Field(var path)) {
          named.add(path);
        }
      }
    }
    for (BodyPath path : dedupePaths) {
      all.add(
          new PathCounter(
              DEDUPE,
              path.text(),
              request ->
                  Objects.requireNonNullElse(path.read(request.view().orQuery()), "").isEmpty()));
    }
    if (split.configuredPath() != null) {
      all.add(new PathCounter(SPLIT, split.configuredPath(), _ -> true));
    }
    eventParts.forEach((field, parts) -> all.addAll(ofEventField(field, parts, split, sinks)));
    for (SinkDefinition sink : sinks) {
      HookFilter filter = sink.filter();
      named.addAll(filter.paths());
      for (BodyPath path : filter.paths()) {
        all.add(
            new PathCounter(
                new Rule("filter", sink.name()),
                path.text(),
                request ->
                    filter.headersMatch(request.headers())
                        && filter.misses(
                            path,
                            request.view(),
                            () -> events.batchOf(request.headers(), request.view()))));
      }
      BodyPath order = pathIn(sink.common().orderBy());
      if (order != null) {
        named.add(order);
        all.add(
            new PathCounter(
                new Rule(ORDER_BY, sink.name()),
                order.text(),
                request -> lacksOneKey(order.in(request.view()), events, request.view())));
      }
      BodyPath version = pathIn(sink.common().version());
      if (version != null) {
        named.add(version);
        all.add(
            new PathCounter(
                new Rule(VERSION, sink.name()),
                version.text(),
                request ->
                    StateVersion.parse(version.in(request.view()).readWithClaims(request.view()))
                        == null));
      }
    }
    counters = List.copyOf(all);
    paths = named.stream().flatMap(path -> path.scanOrder().stream()).distinct().toList();
  }

  /** Only where a filter tests the field, so that counting makes intake decode no further body. */
  private static List<PathCounter> ofEventField(
      String field, List<DedupeKeySpec> parts, SplitRule split, List<SinkDefinition> sinks) {
    List<HookFilter> filters =
        sinks.stream()
            .map(SinkDefinition::filter)
            .filter(filter -> filter.namesEventField(field))
            .toList();
    List<PathCounter> all = new ArrayList<>();
    for (DedupeKeySpec part : parts) {
      if (!filters.isEmpty() && part instanceof DedupeKeySpec.Field(var path)) {
        EventField value = EventField.ofConfigured(part).inElementsOf(split);
        all.add(
            new PathCounter(
                new Rule("event-" + field, null),
                path.text(),
                request ->
                    filters.stream().anyMatch(filter -> filter.headersMatch(request.headers()))
                        && value.read(request.headers(), request.view()) == null));
      }
    }
    return all;
  }

  /** A delivery has one order key, so a batch with several is in order only for its first. */
  private static boolean lacksOneKey(BodyPath order, EventRule events, LazyDecodedBody body) {
    return order.select(body).text() == null
        || order.differsWithin(body, events.separateLists())
        || order.isAmbiguousInPart(body);
  }

  /** Counted at intake, because dispatch looks at a hook again for every attempt. */
  private static @Nullable BodyPath pathIn(@Nullable String value) {
    String setting = Objects.requireNonNullElse(value, "").strip();
    try {
      return setting.regionMatches(true, 0, BODY, 0, BODY.length())
          ? BodyPath.parse(setting.substring(BODY.length()).strip())
          : null;
    } catch (IllegalArgumentException e) {
      return null; // Dispatch validates the setting and reports the error.
    }
  }

  public List<PathCounter> counters() {
    return counters;
  }

  /** The steps of each configured path to a value, whether or not its misses are counted. */
  public List<List<String>> paths() {
    return paths;
  }

  /** The same as the other {@code missedBy}, for a part or where nothing is split. */
  public List<PathCounter> missedBy(
      VerifiedRequest hook, boolean hasDedupeKey, List<SinkDefinition> sinks) {
    return missedBy(hook, hasDedupeKey, sinks, null);
  }

  /**
   * The counters to increment once this hook is stored; none if it failed verification.
   *
   * @param hasDedupeKey saves reading the dedupe paths again
   * @param sinks those that get the hook
   * @param unsplit why a source with {@code split} stores the request whole
   */
  public List<PathCounter> missedBy(
      VerifiedRequest hook,
      boolean hasDedupeKey,
      List<SinkDefinition> sinks,
      @Nullable UnsplitReason unsplit) {
    if (counters.isEmpty() || hook.verification() == VerificationStatus.FAILED) {
      return List.of();
    }
    boolean lacksList = unsplit == UnsplitReason.NO_LIST || unsplit == UnsplitReason.UNREADABLE;
    // Sinks often share a path, and testing one can take a pass over a whole batch.
    Map<String, Boolean> tested = new HashMap<>();
    return counters.stream()
        .filter(counter -> !hasDedupeKey || !counter.rule.equals(DEDUPE))
        .filter(counter -> lacksList || !counter.rule.equals(SPLIT))
        .filter(
            counter ->
                !counter.isOrderOrVersion()
                    || sinks.stream().anyMatch(sink -> sink.name().equals(counter.rule.sink())))
        .filter(
            counter ->
                counter.isOrderOrVersion()
                    ? tested.computeIfAbsent(
                        counter.rule.name() + counter.path,
                        _ -> counter.misses.test(hook.request()))
                    : counter.misses.test(hook.request()))
        .toList();
  }
}
