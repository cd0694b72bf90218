package dev.highwater.ingest.claim;

import dev.highwater.hook.Hook;
import dev.highwater.hook.HookId;
import dev.highwater.store.StoreException;
import org.jspecify.annotations.Nullable;

/**
 * Finds a claimed hook in a cluster, where a node may hold several copies of it or none.
 * Thread-safe.
 */
public interface ClaimCheckHookLookup {

  /** Returns a copy in this node's store, or null. */
  Hook.@Nullable Content findLocal(HookId id) throws StoreException;

  /**
   * Returns the hook, or null if it is permanently gone. May block on the network.
   *
   * @throws StoreException if that cannot be determined now
   */
  Hook.@Nullable Content findRemote(HookId id) throws StoreException;
}
