package dev.highwater.retention.archive;

import dev.highwater.config.HeapShares;
import dev.highwater.retention.objectstore.ObjectStore;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The object name of a segment. It states the covered range, so a search by time opens only
 * matching segments. Names sort by generation and seq.
 *
 * <pre>
 * segments/0000000001/                            generation
 * 0000000000000000001-0000000000000004711_        first and last seq
 * 20260131T120000.000Z-20260131T121459.120Z_2300  earliest and latest arrival, hook count
 * </pre>
 *
 * @param generation seqs of different generations are unrelated
 * @param first the seq after the previous segment's last
 * @param from the earliest arrival time, in milliseconds
 * @param to the latest arrival time
 */
record SegmentName(long generation, long first, long last, long from, long to, long hooks) {
  static final String FOLDER = "segments/";

  /** Arrival order. Of two segments with the same start, the shorter was written first. */
  static final Comparator<SegmentName> ORDER =
      Comparator.comparingLong(SegmentName::generation)
          .thenComparingLong(SegmentName::first)
          .thenComparingLong(SegmentName::last)
          .thenComparingLong(SegmentName::from)
          .thenComparingLong(SegmentName::to);

  /** The heap for one name in a list. */
  private static final int LISTED_BYTES = 80;

  private static final Pattern NAME =
      Pattern.compile(
          "segments/(\\d{10})/(\\d{19})-(\\d{19})_(\\d{8}T\\d{6}\\.\\d{3}Z)-(\\d{8}T\\d{6}\\.\\d{3}Z)"
              + "_(\\d{1,18})");
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Parses a name; null if it is not a segment's. */
  static @Nullable SegmentName parse(String name) {
    Matcher parts = NAME.matcher(name);
    if (!parts.matches()) {
      return null;
    }
    try {
      return new SegmentName(
          Long.parseLong(parts.group(1)),
          Long.parseLong(parts.group(2)),
          Long.parseLong(parts.group(3)),
          millis(parts.group(4)),
          millis(parts.group(5)),
          Long.parseLong(parts.group(6)));
    } catch (NumberFormatException | DateTimeParseException e) {
      return null;
    }
  }

  /** Passes on each segment's name, in any order, and ignores other objects. */
  static void forEach(ObjectStore objects, Consumer<SegmentName> action) throws IOException {
    objects.forEachName(
        FOLDER,
        object -> {
          SegmentName name = parse(object);
          if (name != null) {
            action.accept(name);
          }
        });
  }

  /** Lists the last {@code count} segments of each generation, newest first. */
  static List<SegmentName> lastOfEachGeneration(ObjectStore objects, int count) throws IOException {
    Map<Long, NavigableSet<SegmentName>> generations = new TreeMap<>(Comparator.reverseOrder());
    forEach(
        objects,
        name -> {
          var last =
              generations.computeIfAbsent(name.generation(), _ -> new TreeSet<>(ORDER.reversed()));
          last.add(name);
          if (last.size() > count) {
            last.pollLast();
          }
        });
    return generations.values().stream().flatMap(Set::stream).toList();
  }

  /** Lists all segments in arrival order. */
  static List<SegmentName> list(ObjectStore objects) throws IOException {
    return list(objects, HeapShares.PROCESS.heapBytes());
  }

  /** Fails if the list would take more than a quarter of that heap. */
  static List<SegmentName> list(ObjectStore objects, long heap) throws IOException {
    long max = heap / 4 / LISTED_BYTES;
    List<SegmentName> names = new ArrayList<>();
    forEach(
        objects,
        name -> {
          if (names.size() <= max) {
            names.add(name);
          }
        });
    if (names.size() > max) {
      throw new IOException(
          objects
              + " has more than the "
              + max
              + " segments that this heap can list; raise -Xmx, or move old segments away");
    }
    names.sort(ORDER);
    // A server may repeat a name on its next page.
    List<SegmentName> distinct = new ArrayList<>(names.size());
    for (SegmentName name : names) {
      if (distinct.isEmpty() || !distinct.getLast().equals(name)) {
        distinct.add(name);
      }
    }
    return distinct;
  }

  private static long millis(String time) {
    return TIME.parse(time, Instant::from).toEpochMilli();
  }

  /** A point in this generation, which stands for a neighbour that a gap lacks. */
  SegmentName at(long seq, long time) {
    return new SegmentName(generation, seq, seq, time, time, 0);
  }

  boolean overlaps(long since, long until) {
    return from <= until && to >= since;
  }

  @Override
  public String toString() {
    return "%s%010d/%019d-%019d_%s-%s_%d"
        .formatted(
            FOLDER,
            generation,
            first,
            last,
            TIME.format(Instant.ofEpochMilli(from)),
            TIME.format(Instant.ofEpochMilli(to)),
            hooks);
  }
}
