package dev.highwater.ingest.claim;

import dev.highwater.hook.Hook;
import dev.highwater.hook.HookId;
import dev.highwater.queue.WatermarkSnapshot;
import dev.highwater.store.HookReader;
import dev.highwater.store.RowKind;
import dev.highwater.store.Store;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreHandle;
import dev.highwater.store.StoreUnavailableException;
import dev.highwater.store.codec.HookKeyCodec;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds a claimed hook in the store of a single node. */
public record LocalClaimCheckHookLookup(Store store, Supplier<WatermarkSnapshot> marks)
    implements ClaimCheckHookLookup {

  @Override
  public Hook.@Nullable Content findLocal(HookId id) throws StoreException {
    try (StoreHandle handle = store.acquire()) {
      byte[] number = handle.get(RowKind.BY_ID, HookKeyCodec.byId(id));
      if (number == null) {
        return null;
      }
      long seq = HookKeyCodec.numberOf(number);
      if (seq > marks.get().durableSeq()) {
        throw new StoreUnavailableException("hook " + seq + " is not durable");
      }
      Hook hook = HookReader.hookOrFail(handle, seq);
      if (hook != null) {
        return hook.content();
      }
      // A hook and its index entry are deleted atomically, so a remaining entry means corruption.
      if (handle.get(RowKind.BY_ID, HookKeyCodec.byId(id)) != null) {
        throw new StoreException("hook " + seq + " is in the id index but missing from the store");
      }
      return null;
    }
  }

  @Override
  public boolean mayBeRemote() {
    return false;
  }

  @Override
  public Hook.@Nullable Content findRemote(HookId id) {
    return null;
  }
}
