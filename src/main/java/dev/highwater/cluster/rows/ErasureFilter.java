package dev.highwater.cluster.rows;

import dev.highwater.cluster.database.Transaction;
import dev.highwater.hook.Hook;
import dev.highwater.hook.HookId;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreHandle;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

/** Keeps erased hooks from coming back through an import or an upload. Thread-safe. */
public interface ErasureFilter {
  /** Whether this node has a tombstone for the hook. Runs on the writer thread for each import. */
  boolean isErased(StoreHandle view, Hook.Content hook) throws StoreException;

  /** Whether this node has a tombstone for the hook that set the version, or for its tenant. */
  boolean isErased(StoreHandle view, VersionTable.Row version) throws StoreException;

  /**
   * Precedes a read of content. A restored database holds erased hooks again, until this node has
   * uploaded its tombstones.
   */
  void requireErasuresKept(Transaction transaction) throws SQLException, StoreException;

  /** The hooks that the database has tombstones for. Holds off erasures until the commit. */
  Set<HookId> erasedAmong(Transaction transaction, List<Hook.Content> hooks) throws SQLException;

  /** The same for local hooks, which are newer than every erasure that this node has applied. */
  Set<HookId> erasedOnUpload(Transaction transaction, List<Hook> hooks)
      throws SQLException, StoreException;

  /** The versions that are newer than their tenant's tombstone. Also holds off erasures. */
  List<VersionTable.Row> withoutErased(Transaction transaction, List<VersionTable.Row> versions)
      throws SQLException;
}
