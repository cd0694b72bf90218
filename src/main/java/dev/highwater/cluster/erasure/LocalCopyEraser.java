package dev.highwater.cluster.erasure;

import dev.highwater.hook.Hook;
import dev.highwater.hook.HookId;
import dev.highwater.quarantine.QuarantineService;
import dev.highwater.queue.WriterService;
import dev.highwater.queue.admission.QuarantineQuota;
import dev.highwater.queue.command.WriteCommand.Change;
import dev.highwater.queue.rows.HookCopyIndex;
import dev.highwater.queue.rows.QuarantineRows;
import dev.highwater.retention.EraseOutcome;
import dev.highwater.retention.HookEraser;
import dev.highwater.retention.ProviderEventId;
import dev.highwater.store.ColumnFamily;
import dev.highwater.store.StorageEngine.Direction;
import dev.highwater.store.Store;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreLease;
import dev.highwater.store.StoreUnavailableException;
import dev.highwater.store.codec.DedupeValue;
import dev.highwater.store.codec.HookKeyCodec;
import dev.highwater.store.codec.QuarantineKeyCodec;
import dev.highwater.store.codec.QuarantineKeyCodec.QuarantineRow;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds and removes this node's copies of hooks and quarantine entries. Thread-safe. */
public final class LocalCopyEraser {
  private static final Logger log = LoggerFactory.getLogger(LocalCopyEraser.class);

  private final Store store;
  private final WriterService writer;
  private final HookEraser hooks;
  private final QuarantineService quarantine;
  private final QuarantineQuota quota;

  /**
   * A refused removal may have been applied, so its quota is freed by the retry. Guarded by this.
   */
  private final Set<QuarantineRow> removing = new HashSet<>();

  /** Receives one page of ids. */
  @FunctionalInterface
  interface PageConsumer {
    void accept(List<HookId> ids) throws StoreException;
  }

  LocalCopyEraser(
      Store store,
      WriterService writer,
      HookEraser hooks,
      QuarantineService quarantine,
      QuarantineQuota quota) {
    this.store = store;
    this.writer = writer;
    this.hooks = hooks;
    this.quarantine = quarantine;
    this.quota = quota;
  }

  /** The ids of all copies of these hooks, by local seq. */
  Map<Long, HookId> copiesOf(Collection<HookId> ids) throws StoreException {
    Map<Long, HookId> copies = new HashMap<>();
    try (StoreLease lease = store.lease()) {
      for (HookId id : ids) {
        HookCopyIndex.seqsOf(lease, id).forEach(seq -> copies.put(seq, id));
      }
    }
    return copies;
  }

  void eraseHooks(List<HookId> ids) throws StoreException {
    if (hooks.eraseCopies(copiesOf(ids)) instanceof EraseOutcome.Refused(var refusal)) {
      throw new StoreUnavailableException("the store cannot erase: " + refusal.code().code());
    }
  }

  /** Durably removes those quarantine entries that this node has. */
  public synchronized void removeEntries(List<HookId> ids) throws StoreException {
    for (HookId id : ids) {
      Optional.ofNullable(quarantine.find(id)).ifPresent(removing::add);
    }
    List<Change> changes = new ArrayList<>();
    for (QuarantineRow row : removing) {
      changes.addAll(QuarantineRows.removal(row));
      changes.add(new Change(ColumnFamily.INDEX, QuarantineKeyCodec.replicated(row.id()), null));
    }
    // Also after a release: if the hook is erased later, this node may have no other trace of it.
    new TombstoneWriteCommand(changes, true).commit(writer);
    removing.forEach(row -> quota.release(row.source(), 1, row.bytes()));
    removing.clear();
  }

  /** Finds the hooks of an event that arrived up to that time. */
  List<HookId> findEvent(ProviderEventId event, long until) throws StoreException {
    try (StoreLease lease = store.lease()) {
      return event.findIn(lease, TombstoneTable.PAGE_SIZE).stream()
          .map(DedupeValue::id)
          .filter(id -> id.unixMillis() <= until)
          .toList();
    }
  }

  /** Finds the hooks of a tenant that arrived up to that time. */
  void findTenant(String tenant, long until, PageConsumer consumer) throws StoreException {
    byte[] from = HookKeyCodec.byTenant(tenant);
    // The length of a source's name follows.
    byte[] end = HookKeyCodec.justAfter(from);
    end[from.length] = (byte) 0xFF;
    int read;
    do {
      List<HookId> ids = new ArrayList<>();
      try (StoreLease lease = store.lease();
          var rows = lease.scan(ColumnFamily.INDEX, from, end, Direction.FORWARD)) {
        for (read = 0; read < TombstoneTable.PAGE_SIZE && rows.next(); read++) {
          from = HookKeyCodec.justAfter(rows.key());
          long seq = HookKeyCodec.sourceRowOf(rows.key()).seq();
          Hook hook = HookEraser.readOrNull(lease, seq);
          if (hook == null) {
            log.warn(
                "Erasure of tenant {} skipped local hook {}, which is corrupt or gone",
                tenant,
                seq);
          } else if (hook.content().receivedAt() <= until) {
            ids.add(hook.content().id());
          }
        }
      }
      consumer.accept(ids);
    } while (read == TombstoneTable.PAGE_SIZE);
  }
}
