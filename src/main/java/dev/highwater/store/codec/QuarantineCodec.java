package dev.highwater.store.codec;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import dev.highwater.hook.Hook;
import dev.highwater.hook.HookHead;
import dev.highwater.hook.HookId;
import dev.highwater.hook.QuarantineEntry;
import dev.highwater.hook.QuarantineHead;
import java.lang.foreign.MemorySegment;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a quarantine entry, format 1: seq(8), bytes(8), reason, then the fields of a hook as
 * {@link HookCodec} writes them.
 */
public final class QuarantineCodec {
  private static final int VERSION = 1;

  private QuarantineCodec() {}

  /**
   * The bytes charged to the quarantine quota: text, body and 512 bytes of overhead, so that a byte
   * limit also bounds the number of rows. Depends only on the request.
   */
  public static long sizeOf(Hook.Content content) {
    return HookCodec.requestSizeOf(content) + 512L;
  }

  /**
   * Encodes an entry.
   *
   * @throws IllegalArgumentException if a field is longer than the format allows
   */
  public static byte[] encode(QuarantineEntry entry) {
    return encodeSplit(entry).joined();
  }

  /** Like {@link HookCodec#encodeSplit}. */
  public static SplitValue encodeSplit(QuarantineEntry entry) {
    byte[] body = entry.request().content().body();
    boolean large = SplitValue.isLarge(body.length);
    int size = 18 + entry.reason().length() + HookCodec.asciiSizeOf(entry.request());
    var writer =
        new ByteWriter(large ? size - body.length : size)
            .u8(VERSION)
            .i64(entry.seq())
            .i64(entry.bytes())
            .shortText(entry.reason());
    HookCodec.writeUpToBody(writer, entry.request());
    return large
        ? writer.toSplitWithChecksum(body, new byte[0])
        : SplitValue.whole(writer.last(body).toBytesWithChecksum());
  }

  /** Like {@link HookCodec#bodyOffset}. */
  public static int bodyOffset(byte[] value) {
    var reader = ByteReader.key("a quarantined request", value);
    reader.skip(17); // version, seq, bytes
    reader.skip(reader.u8()); // reason
    return HookCodec.skipToBody(reader);
  }

  /** Like {@link HookCodec#decodeHead}. */
  public static @Nullable QuarantineHead decodeHead(HookId id, byte[] start, int length) {
    if (start.length == length) {
      return QuarantineHead.of(decode(id, start));
    }
    try {
      var reader = ByteReader.key("quarantined request " + id, start);
      if (reader.u8() != VERSION) {
        return null;
      }
      long seq = reader.i64();
      long bytes = reader.i64();
      String reason = reader.shortText();
      HookHead request = HookCodec.readHead(reader, seq, start, length);
      return new QuarantineHead(
          new QuarantineEntry(request.hook(), reason, bytes), request.bodyBytes());
    } catch (UnreadableValueException e) {
      return null;
    }
  }

  /**
   * Decodes an entry.
   *
   * @throws UnreadableValueException if it is damaged or of another format
   */
  public static QuarantineEntry decode(HookId id, byte[] value) {
    var reader = ByteReader.value("quarantined request " + id, value, VERSION);
    long seq = reader.i64();
    long bytes = reader.i64();
    String reason = reader.shortText();
    var entry = new QuarantineEntry(HookCodec.read(reader, seq), reason, bytes);
    reader.expectEnd();
    return entry;
  }

  /** Like {@link HookCodec#decode(long, MemorySegment)}. */
  public static QuarantineEntry decode(HookId id, MemorySegment value) {
    byte[] start = HookCodec.startIfLargeAndSound(value);
    QuarantineHead head = start == null ? null : decodeHead(id, start, (int) value.byteSize());
    if (head == null) {
      return decode(id, value.toArray(JAVA_BYTE));
    }
    QuarantineEntry entry = head.entry();
    return new QuarantineEntry(
        HookCodec.withBody(entry.request(), head.bodyBytes(), value),
        entry.reason(),
        entry.bytes());
  }
}
