package dev.highwater.store.codec;

import java.util.ArrayList;
import java.util.List;

/**
 * How a single node's timestamps relate to its wall clock. All times are milliseconds.
 *
 * @param highestTime the highest that the wall clock read before a step back, or 0
 * @param lowestTime the lowest that recent steps set it back to
 * @param steps oldest first
 * @param spans oldest first
 */
public record TimeValue(long highestTime, long lowestTime, List<Step> steps, List<Span> spans) {
  public static final TimeValue EMPTY = new TimeValue(0, 0, List.of(), List.of());

  private static final int VERSION = 1;

  /**
   * From timestamp {@code at} on, timestamps are that far ahead of the wall clock.
   *
   * @param isEstimate whether it was found at a start, where an unknown downtime hides its size
   */
  public record Step(long at, long offset, boolean isEstimate) {
    public Step(long at, long offset) {
      this(at, offset, false);
    }
  }

  /**
   * The hooks from one seq to the next span.
   *
   * @param firstAt the timestamp of {@code firstSeq}
   * @param minLag with {@code maxLag}, bounds each hook's timestamp minus its arrival time
   */
  public record Span(long firstSeq, long firstAt, long minLag, long maxLag) {}

  public byte[] encode() {
    var writer = new ByteWriter(25 + 17 * steps.size() + 32 * spans.size());
    writer.u8(VERSION).i64(highestTime).u16(steps.size());
    steps.forEach(step -> writer.i64(step.at).i64(step.offset));
    writer.u16(spans.size());
    spans.forEach(
        span -> writer.i64(span.firstSeq).i64(span.firstAt).i64(span.minLag).i64(span.maxLag));
    writer.i64(lowestTime);
    steps.forEach(step -> writer.u8(step.isEstimate ? 1 : 0));
    return writer.toBytesWithChecksum();
  }

  public static TimeValue decode(byte[] value) {
    var reader = ByteReader.value("the history of the clock", value, VERSION);
    long highestTime = reader.i64();
    List<Step> steps = new ArrayList<>();
    for (int left = reader.u16(); left > 0; left--) {
      steps.add(new Step(reader.i64(), reader.i64()));
    }
    List<Span> spans = new ArrayList<>();
    for (int left = reader.u16(); left > 0; left--) {
      spans.add(new Span(reader.i64(), reader.i64(), reader.i64(), reader.i64()));
    }
    long lowestTime = reader.atEnd() ? 0 : reader.i64();
    if (!reader.atEnd()) {
      steps.replaceAll(step -> new Step(step.at, step.offset, reader.u8() == 1));
    }
    return new TimeValue(highestTime, lowestTime, List.copyOf(steps), List.copyOf(spans));
  }
}
