package dev.highwater.cluster.database;

import dev.highwater.hook.HookId;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.Oid;
import org.postgresql.util.PGBinaryObject;
import org.postgresql.util.PGobject;

/**
 * A {@code uuid[]} parameter in PostgreSQL's binary format. The driver sends such arrays only as
 * text, whose parsing is a noticeable part of the server's time for a hook.
 */
final class UuidArray extends PGobject implements PGBinaryObject {
  private static final int HEADER_BYTES = 20;
  private static final int UUID_BYTES = 16;

  private final @Nullable UUID[] values;

  UuidArray(@Nullable UUID[] values) {
    this.values = values;
    setType("uuid[]");
  }

  static UuidArray of(@Nullable HookId[] ids) {
    @Nullable UUID[] values = new UUID[ids.length];
    for (int i = 0; i < ids.length; i++) {
      HookId id = ids[i];
      values[i] = id == null ? null : new UUID(id.high(), id.low());
    }
    return new UuidArray(values);
  }

  @Override
  public int lengthInBytes() {
    int length = HEADER_BYTES;
    for (UUID value : values) {
      length += Integer.BYTES + (value == null ? 0 : UUID_BYTES);
    }
    return length;
  }

  /** Dimensions, flags, element type, size and lower bound, then each length and value. */
  @Override
  public void toBytes(byte[] bytes, int offset) {
    var out = ByteBuffer.wrap(bytes, offset, lengthInBytes());
    out.putInt(1).putInt(0).putInt(Oid.UUID).putInt(values.length).putInt(1);
    for (UUID value : values) {
      if (value == null) {
        out.putInt(-1);
      } else {
        out.putInt(UUID_BYTES)
            .putLong(value.getMostSignificantBits())
            .putLong(value.getLeastSignificantBits());
      }
    }
  }

  /** Used if the URL rules out binary transfer of this type. The server reads "null" as NULL. */
  @Override
  public String getValue() {
    return Arrays.stream(values).map(String::valueOf).collect(Collectors.joining(",", "{", "}"));
  }

  @Override
  public boolean isNull() {
    return false;
  }

  @Override
  public void setByteValue(byte[] value, int offset) {
    throw new UnsupportedOperationException("only for parameters");
  }
}
