package dev.highwater.store.codec;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The value of an undo row, format 1: count(4), then per row family, key, whether there is a
 * value(1), value.
 */
public final class UndoCodec {
  private static final int VERSION = 1;

  private UndoCodec() {}

  /**
   * A row and the value to restore.
   *
   * @param family the column family's name
   * @param value null to delete the row
   */
  public record Row(String family, byte[] key, byte @Nullable [] value) {}

  /** Does not copy the first large value. Commands are bounded so that there is rarely another. */
  public static SplitValue encode(List<Row> rows) {
    var head = new ByteWriter(256).u8(VERSION).i32(rows.size());
    ByteWriter writer = head;
    byte[] large = null;
    for (Row row : rows) {
      byte[] value = row.value();
      writer.shortText(row.family()).i32(row.key().length).raw(row.key());
      if (value == null) {
        writer.u8(0);
      } else if (large == null && SplitValue.isLarge(value.length)) {
        writer.u8(1).i32(value.length);
        large = value;
        writer = new ByteWriter(256);
      } else {
        writer.u8(1).i32(value.length).raw(value);
      }
    }
    return large == null
        ? SplitValue.whole(head.toBytesWithChecksum())
        : head.toSplitWithChecksum(large, writer.toBytes());
  }

  /**
   * Decodes an undo row.
   *
   * @throws UnreadableValueException if it is damaged or of another format
   */
  public static List<Row> decode(String what, byte[] bytes) {
    var reader = ByteReader.value(what, bytes, VERSION);
    int count = reader.i32();
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      String family = reader.shortText();
      byte[] key = reader.raw(reader.i32());
      byte[] value = reader.u8() == 0 ? null : reader.raw(reader.i32());
      rows.add(new Row(family, key, value));
    }
    reader.expectEnd();
    return rows;
  }
}
