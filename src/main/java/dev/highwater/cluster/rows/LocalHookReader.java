package dev.highwater.cluster.rows;

import dev.highwater.hook.Delivery;
import dev.highwater.hook.Hook;
import dev.highwater.store.HookReader;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreHandle;
import dev.highwater.store.codec.DeliveryCodec;
import dev.highwater.store.codec.HookCodec;
import dev.highwater.store.codec.HookKeyCodec;
import dev.highwater.store.codec.UnreadableValueException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a local hook or its deliveries. A corrupt row is logged and skipped, so it blocks no other.
 */
public final class LocalHookReader {
  private static final Logger log = LoggerFactory.getLogger(LocalHookReader.class);

  private LocalHookReader() {}

  /** Null if it is missing or corrupt. */
  public static @Nullable Hook hook(StoreHandle handle, long seq) throws StoreException {
    try {
      return HookReader.hook(handle, seq);
    } catch (UnreadableValueException e) {
      return skipped(seq, e);
    }
  }

  public static @Nullable Hook decode(long seq, byte @Nullable [] value) {
    try {
      return value == null ? null : HookCodec.decode(seq, value);
    } catch (UnreadableValueException e) {
      return skipped(seq, e);
    }
  }

  private static @Nullable Hook skipped(long seq, UnreadableValueException e) {
    log.error("Replication skipped corrupt hook {}: {}", seq, e.getMessage());
    return null;
  }

  public static List<Delivery> deliveries(StoreHandle handle, long seq) throws StoreException {
    return HookReader.deliveries(handle, seq).list(row -> delivery(row.key(), row.value()));
  }

  /** The size of a hook's deliveries, which with their past attempts can dwarf its body. */
  public static long deliveryBytes(StoreHandle handle, long seq) throws StoreException {
    return HookReader.deliveries(handle, seq).list(row -> row.value().length).stream()
        .mapToLong(Integer::longValue)
        .sum();
  }

  /** A corrupt delivery counts as pending, as it does for dispatch. */
  public static Delivery delivery(byte[] key, byte[] value) {
    long seq = HookKeyCodec.seqOfDelivery(key);
    int sinkId = HookKeyCodec.sinkOfDelivery(key);
    try {
      return DeliveryCodec.decode(seq, sinkId, value);
    } catch (UnreadableValueException e) {
      log.error("Ignoring the recorded attempts of a corrupt delivery: {}", e.getMessage());
      return Delivery.pending(seq, sinkId, 0);
    }
  }
}
