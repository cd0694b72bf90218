package dev.highwater.store;

import dev.highwater.store.codec.LargeValue;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/** Decodes the changes of a {@link StoreBatch}. */
public final class StoreBatchDecoder {
  private final byte[] bytes;
  private final int end;
  private final Iterator<LargeValue> largeValues;
  private int at;

  public StoreBatchDecoder(byte[] bytes, int from, int end) {
    this(bytes, from, end, List.of());
  }

  StoreBatchDecoder(byte[] bytes, int from, int end, List<LargeValue> largeValues) {
    this.largeValues = largeValues.iterator();
    this.bytes = bytes;
    this.at = from;
    this.end = end;
  }

  public void forEach(StoreBatch.Visitor visitor) {
    while (at < end) {
      byte tag = bytes[at++];
      switch (tag) {
        case StoreBatch.PUT -> visitor.put(ColumnFamily.DEFAULT, slice(), slice());
        case StoreBatch.FAMILY_PUT -> visitor.put(family(), slice(), slice());
        case StoreBatch.PUT | StoreBatch.LARGE ->
            visitor.putLarge(ColumnFamily.DEFAULT, slice(), largeValue());
        case StoreBatch.FAMILY_PUT | StoreBatch.LARGE ->
            visitor.putLarge(family(), slice(), largeValue());
        case StoreBatch.DELETE -> visitor.delete(ColumnFamily.DEFAULT, slice());
        case StoreBatch.FAMILY_DELETE -> visitor.delete(family(), slice());
        case StoreBatch.DELETE_RANGE -> visitor.deleteRange(ColumnFamily.DEFAULT, slice(), slice());
        case StoreBatch.FAMILY_DELETE_RANGE -> visitor.deleteRange(family(), slice(), slice());
        default -> throw new IllegalStateException("unknown change tag in write batch: " + tag);
      }
    }
  }

  private ColumnFamily family() {
    return ColumnFamily.ofId(varint());
  }

  private byte[] slice() {
    int length = varint();
    at += length;
    return Arrays.copyOfRange(bytes, at - length, at);
  }

  private LargeValue largeValue() {
    if (!largeValues.hasNext()) {
      throw new IllegalStateException("write batch refers to a value that it does not have");
    }
    varint();
    return largeValues.next();
  }

  private int varint() {
    int value = 0;
    for (int shift = 0; shift < 35; shift += 7) {
      byte next = bytes[at++];
      value |= (next & 0x7F) << shift;
      if (next >= 0) {
        return value;
      }
    }
    throw new IllegalStateException("varint in write batch is too long");
  }
}
