package dev.highwater.store;

import dev.highwater.hook.Hook;
import dev.highwater.hook.HookHead;
import dev.highwater.hook.HookId;
import dev.highwater.hook.QuarantineHead;
import dev.highwater.store.codec.HookCodec;
import dev.highwater.store.codec.HookKeyCodec;
import dev.highwater.store.codec.QuarantineCodec;
import dev.highwater.store.codec.QuarantineKeyCodec;
import dev.highwater.store.codec.UnreadableValueException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads one local hook, with or without its body. The methods return null if there is none, and
 * throw {@link UnreadableValueException} if it is corrupt.
 */
public final class HookReader {

  private HookReader() {}

  /** Loads the body within the {@link ReadBudget}. */
  public static @Nullable Hook hook(StoreHandle handle, long seq) throws StoreException {
    try {
      return hookOrFail(handle, seq);
    } catch (StoreException e) {
      CorruptionTolerantHookCursor.rethrowUnlessCorruptBlob(e);
      return HookCodec.decode(seq, CorruptionTolerantHookCursor.corruptValue());
    }
  }

  /** The same, except that a corrupt blob is a failure of the store. */
  public static @Nullable Hook hookOrFail(StoreHandle handle, long seq) throws StoreException {
    return handle.read(RowKind.HOOK, HookKeyCodec.hook(seq), row -> HookCodec.decode(seq, row));
  }

  /**
   * Loads the hooks of several items: the small ones in one call, and the large ones singly, which
   * copies less.
   *
   * @return in order; null for a missing hook, and a supplier that throws for a corrupt one
   */
  public static <T> List<@Nullable Supplier<Hook>> hooks(
      StoreHandle handle, List<T> items, ToLongFunction<T> seqOf, Predicate<T> isLarge)
      throws StoreException {
    List<byte[]> keys = new ArrayList<>(items.size());
    for (T item : items) {
      if (!isLarge.test(item)) {
        keys.add(HookKeyCodec.hook(seqOf.applyAsLong(item)));
      }
    }
    var small = handle.multiGet(RowKind.HOOK, keys).iterator();
    List<@Nullable Supplier<Hook>> hooks = new ArrayList<>(items.size());
    for (T item : items) {
      long seq = seqOf.applyAsLong(item);
      if (isLarge.test(item)) {
        hooks.add(large(handle, seq));
      } else {
        byte[] row = small.next();
        hooks.add(row == null ? null : () -> HookCodec.decode(seq, row));
      }
    }
    return hooks;
  }

  private static @Nullable Supplier<Hook> large(StoreHandle handle, long seq)
      throws StoreException {
    try {
      Hook hook = hookOrFail(handle, seq);
      return hook == null ? null : () -> hook;
    } catch (UnreadableValueException e) {
      return () -> {
        throw e;
      };
    }
  }

  public static @Nullable HookHead head(StoreHandle handle, long seq) throws StoreException {
    ValuePrefix prefix;
    try {
      prefix = handle.getCachedPrefix(ColumnFamily.HOOKS, HookKeyCodec.hook(seq));
    } catch (StoreException e) {
      prefix = corruptPrefix(e);
    }
    return prefix == null ? null : head(handle, seq, prefix);
  }

  /** Adds the body to a head, within the {@link ReadBudget}. */
  public static @Nullable HookHead whole(StoreHandle handle, HookHead head) throws StoreException {
    if (head.isWhole()) {
      return head;
    }
    // The size is known, so a reader that must wait need not read the row first.
    ReadBudget.requireToRead((long) head.bodyBytes() + ValuePrefix.MAX_BYTES);
    Hook hook = hook(handle, head.seq());
    return hook == null ? null : HookHead.of(hook);
  }

  /** Like {@link #head}, but also null for a corrupt hook. */
  public static @Nullable HookHead headIfSound(StoreHandle handle, long seq) throws StoreException {
    try {
      return head(handle, seq);
    } catch (UnreadableValueException e) {
      return null;
    }
  }

  static @Nullable HookHead head(StoreHandle handle, long seq, ValuePrefix prefix)
      throws StoreException {
    HookHead head = HookCodec.decodeHead(seq, prefix.bytes(), prefix.length());
    if (head != null) {
      return head;
    }
    Hook hook = hook(handle, seq);
    return hook == null ? null : HookHead.of(hook);
  }

  /** The rows of a hook's deliveries, by sink id. */
  public static RowScan deliveries(StoreHandle handle, long seq) {
    return handle
        .rows(RowKind.DELIVERY)
        .from(HookKeyCodec.delivery(seq, 0))
        .below(HookKeyCodec.delivery(seq + 1, 0));
  }

  /** Like {@link #head}, for a quarantined request. */
  public static @Nullable QuarantineHead quarantined(StoreHandle handle, HookId id)
      throws StoreException {
    byte[] key = QuarantineKeyCodec.entry(id);
    ValuePrefix prefix = handle.getCachedPrefix(ColumnFamily.QUARANTINE, key);
    QuarantineHead head =
        prefix == null ? null : QuarantineCodec.decodeHead(id, prefix.bytes(), prefix.length());
    if (prefix == null || head != null) {
      return head;
    }
    byte[] value = handle.get(ColumnFamily.QUARANTINE, key);
    return value == null ? null : QuarantineHead.of(QuarantineCodec.decode(id, value));
  }

  /** The start of a hook's row on the disk, which is undecodable if its blob is corrupt. */
  public static @Nullable ValuePrefix prefix(StoreHandle handle, long seq) throws StoreException {
    try {
      return handle.getPrefix(ColumnFamily.HOOKS, HookKeyCodec.hook(seq));
    } catch (StoreException e) {
      return corruptPrefix(e);
    }
  }

  private static ValuePrefix corruptPrefix(StoreException e) throws StoreException {
    CorruptionTolerantHookCursor.rethrowUnlessCorruptBlob(e);
    return ValuePrefix.of(CorruptionTolerantHookCursor.corruptValue());
  }
}
