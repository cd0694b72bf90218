package dev.highwater.cluster.quarantine;

import dev.highwater.cluster.database.Database;
import dev.highwater.cluster.database.StagedHooks;
import dev.highwater.cluster.database.Transaction;
import dev.highwater.cluster.erasure.LocalCopyEraser;
import dev.highwater.cluster.erasure.TombstoneTable;
import dev.highwater.cluster.member.Membership;
import dev.highwater.hook.HookId;
import dev.highwater.hook.QuarantineEntry;
import dev.highwater.quarantine.QuarantineService;
import dev.highwater.store.ReadBudget;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreFailureKind;
import dev.highwater.store.codec.QuarantineKeyCodec.QuarantineRow;
import dev.highwater.store.codec.UnreadableValueException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this node's quarantine entries with the database and uploads those that it lacks: at
 * startup, after the database lost a commit, and after entries were accepted without it.
 *
 * <p>One thread at a time calls {@link #step}. The other methods are thread-safe.
 */
final class QuarantineUploader {
  private static final Logger log = LoggerFactory.getLogger(QuarantineUploader.class);

  private final Database database;
  private final QuarantineLossDetector commits;
  private final QuarantineTable table;
  private final LocalQuarantineStore local;
  private final QuarantineService entries;
  private final LocalCopyEraser eraser;
  private final AtomicLong requests = new AtomicLong(1);

  /** The {@link #demand} at the start of the last complete pass, and of the current one. */
  private volatile long served;

  private long serving;
  private long lossesAtStart;
  private @Nullable ArrivalOrderReader pass;

  QuarantineUploader(
      Database database,
      QuarantineLossDetector commits,
      QuarantineTable table,
      LocalQuarantineStore local,
      QuarantineService entries,
      LocalCopyEraser eraser) {
    this.database = database;
    this.commits = commits;
    this.table = table;
    this.local = local;
    this.entries = entries;
    this.eraser = eraser;
  }

  /** Asks for a pass over all entries that are durable by now. */
  void request() {
    requests.incrementAndGet();
  }

  boolean isPending() {
    return served != demand();
  }

  private long demand() {
    return requests.get() + commits.losses();
  }

  /**
   * Compares one batch.
   *
   * @param stale whether the tombstone of a missing entry may have expired
   */
  void step(Membership member, boolean stale) throws StoreException {
    // After another loss, the rest of the pass would be uploaded ahead of its start.
    if (pass == null || lossesAtStart != commits.losses()) {
      lossesAtStart = commits.losses();
      pass = new ArrivalOrderReader(local);
      serving = demand();
    }
    List<LocalQuarantineStore.Copy> copies = pass.peek();
    if (copies.isEmpty()) {
      pass = null;
      served = serving;
      return;
    }
    List<HookId> forgotten;
    try (var staged = new StagedHooks()) {
      for (LocalQuarantineStore.Copy copy : copies) {
        if (QuarantineTable.isLarge(copy.row().bytes()) && !(stale && copy.replicated())) {
          stageIfMissing(copy.row(), staged);
        }
      }
      forgotten =
          commits.transaction(member, transaction -> upload(transaction, copies, stale, staged));
    }
    local.markReplicated(copies);
    if (!forgotten.isEmpty()) {
      log.warn(
          "Removing {} quarantined requests that the database lacks; this store is too old to know whether they were purged",
          forgotten.size());
    }
    eraser.removeEntries(forgotten);
    pass.remove(copies);
  }

  private void stageIfMissing(QuarantineRow row, StagedHooks staged) throws StoreException {
    HookId id = row.id();
    if (database
        .transaction(transaction -> QuarantineTable.rows(transaction, "id = ?", id))
        .isEmpty()) {
      ReadBudget.requireToWrite(row.bytes());
      Optional<QuarantineEntry> entry = read(id);
      if (entry.isPresent()) {
        table.stage(entry.get(), staged);
      }
    }
  }

  /** Returns the entries that must be taken as removed. */
  private List<HookId> upload(
      Transaction transaction,
      List<LocalQuarantineStore.Copy> copies,
      boolean stale,
      StagedHooks staged)
      throws SQLException, StoreException {
    Object ids = copies.stream().map(copy -> copy.row().id()).toArray(HookId[]::new);
    Set<HookId> present =
        QuarantineTable.rows(transaction, "id = ANY (?)", ids).stream()
            .map(QuarantineRow::id)
            .collect(Collectors.toSet());
    List<HookId> released = new ArrayList<>();
    List<QuarantineEntry> missing = new ArrayList<>();
    List<HookId> forgotten = new ArrayList<>();
    for (LocalQuarantineStore.Copy copy : copies) {
      HookId id = copy.row().id();
      if (copy.released()) {
        released.add(id);
      }
      if (!present.contains(id) && stale && copy.replicated()) {
        forgotten.add(id);
      } else if (!present.contains(id)) {
        read(id).ifPresent(missing::add);
        ReadBudget.requireToWrite(missing.stream().mapToLong(QuarantineEntry::bytes).sum());
      }
    }
    if (!missing.isEmpty()) {
      table.insert(transaction, missing, staged::referenceTo);
    }
    if (!released.isEmpty()) {
      // This node may hold only some of the deliveries, so the mirror decides when the entry goes.
      TombstoneTable.lockLog(transaction);
      transaction.update(
          "UPDATE hw_quarantine SET released_as = id WHERE id = ANY (?) AND released_as IS NULL",
          (Object) released.toArray(HookId[]::new));
    }
    return forgotten;
  }

  private Optional<QuarantineEntry> read(HookId id) throws StoreException {
    try {
      return Optional.ofNullable(entries.read(id));
    } catch (UnreadableValueException | StoreException e) {
      if (e instanceof StoreException failure && !StoreFailureKind.isCorruptBlob(failure)) {
        throw failure;
      }
      log.error("Quarantine entry {} is corrupt and was not uploaded; delete it at this node", id);
      return Optional.empty();
    }
  }
}
