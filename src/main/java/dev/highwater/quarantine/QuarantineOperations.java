package dev.highwater.quarantine;

import dev.highwater.hook.HookId;
import dev.highwater.hook.QuarantineEntry;
import dev.highwater.hook.QuarantineHead;
import dev.highwater.hook.SourceRef;
import dev.highwater.hook.Tenants;
import dev.highwater.store.StoreException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** What an operator can do with quarantined requests, on one node or in a cluster. Thread-safe. */
public interface QuarantineOperations {
  /** Lists entries below a seq, newest first. A null source matches all. */
  QuarantinePage list(Tenants tenants, @Nullable String source, long below, int limit)
      throws StoreException;

  /** Reads a complete entry, or returns null if there is none. */
  @Nullable QuarantineEntry read(HookId id) throws StoreException;

  /** The same without a large body. */
  @Nullable QuarantineHead readHead(HookId id) throws StoreException;

  /** Atomically turns an entry into a hook with the same id, subject to deduplication. */
  CompletableFuture<QuarantineReleaseOutcome> release(
      HookId id, QuarantineService.Requirement requirement) throws StoreException;

  /** Deletes one entry, even a corrupt one. */
  CompletableFuture<QuarantinePurgeOutcome> purge(HookId id) throws StoreException;

  /** Deletes a bounded batch of a source's oldest entries, starting at a seq. */
  CompletableFuture<QuarantinePurgeOutcome> purge(SourceRef source, long from)
      throws StoreException;
}
