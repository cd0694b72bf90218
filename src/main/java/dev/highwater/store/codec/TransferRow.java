package dev.highwater.store.codec;

import dev.highwater.hook.HookId;
import dev.highwater.store.RowKind;
import java.util.UUID;

/**
 * A delivery of a local hook that another member has, and that is not known to have ended.
 *
 * @param epoch the one in which this store left the delivery to that member
 */
public record TransferRow(HookId hookId, int sinkId, UUID epoch) {
  public static TransferRow decode(byte[] key, byte[] value) {
    var name = ByteReader.key("the key of a transfer row", key);
    name.skip(RowKind.TRANSFER.prefix().length());
    var epoch = ByteReader.key("a transfer row", value);
    return new TransferRow(
        new HookId(name.i64(), name.i64()), name.i32(), new UUID(epoch.i64(), epoch.i64()));
  }

  public byte[] key() {
    return keyOf(hookId, sinkId);
  }

  public static byte[] keyOf(HookId hookId, int sinkId) {
    return ByteWriter.key(RowKind.TRANSFER, 21)
        .i64(hookId.high())
        .i64(hookId.low())
        .i32(sinkId)
        .toBytes();
  }

  public byte[] value() {
    return new ByteWriter(16)
        .i64(epoch.getMostSignificantBits())
        .i64(epoch.getLeastSignificantBits())
        .toBytes();
  }
}
