package dev.highwater.store.codec;

import java.util.UUID;

/**
 * A store's place in its cluster.
 *
 * @param id the member's identity
 * @param position the last transaction applied to this store
 * @param epoch the epoch it was last reconciled with, or {@link #NEVER_RECONCILED}
 * @param contactAt the database's time when the store was last known to be up to date
 */
public record MemberValue(UUID id, long position, UUID epoch, long contactAt) {
  public static final UUID NEVER_RECONCILED = new UUID(0, 0);

  private static final int VERSION = 1;

  public byte[] encode() {
    return new ByteWriter(53)
        .u8(VERSION)
        .i64(id.getMostSignificantBits())
        .i64(id.getLeastSignificantBits())
        .i64(position)
        .i64(epoch.getMostSignificantBits())
        .i64(epoch.getLeastSignificantBits())
        .i64(contactAt)
        .toBytesWithChecksum();
  }

  public static MemberValue decode(byte[] value) {
    var reader = ByteReader.value("the cluster membership", value, VERSION);
    var decoded =
        new MemberValue(
            new UUID(reader.i64(), reader.i64()),
            reader.i64(),
            new UUID(reader.i64(), reader.i64()),
            reader.i64());
    reader.expectEnd();
    return decoded;
  }
}
