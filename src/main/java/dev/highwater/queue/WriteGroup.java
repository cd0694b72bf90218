package dev.highwater.queue;

import dev.highwater.hook.DedupeKey;
import dev.highwater.hook.Hook;
import dev.highwater.hook.IngestErrorCode;
import dev.highwater.hook.IntakeResult;
import dev.highwater.hook.QuarantineEntry;
import dev.highwater.queue.PendingWrite.PendingCommand;
import dev.highwater.queue.PendingWrite.PendingHook;
import dev.highwater.queue.PendingWrite.PendingParts;
import dev.highwater.queue.PendingWrite.PendingQuarantine;
import dev.highwater.queue.WaitingCaller.Decided;
import dev.highwater.queue.command.Decision;
import dev.highwater.queue.command.IncomingHooks;
import dev.highwater.queue.command.WriteCommand;
import dev.highwater.queue.command.WriteCommand.Change;
import dev.highwater.queue.rollback.UnackedGroups;
import dev.highwater.queue.rollback.UndoRow;
import dev.highwater.queue.rows.DedupeLookup;
import dev.highwater.queue.rows.HookRows;
import dev.highwater.queue.rows.QuarantineRows;
import dev.highwater.store.RowKind;
import dev.highwater.store.StoreBatch;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreFailureKind;
import dev.highwater.store.StoreHandle;
import dev.highwater.store.codec.DedupeValue;
import dev.highwater.store.codec.HookCodec;
import dev.highwater.store.codec.HookKeyCodec;
import dev.highwater.store.codec.MetadataKeyCodec;
import dev.highwater.store.codec.QuarantineCodec;
import dev.highwater.store.codec.QuarantineKeyCodec.QuarantineRow;
import dev.highwater.store.codec.SplitValue;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds one atomic write and the results for its callers. Confined to the writer thread.
 *
 * <p>This is where a hook is deduplicated. It is a duplicate if its dedupe key is in the store and
 * has not expired, or belongs to an earlier hook of this group. A duplicate adds no rows, and its
 * caller gets the original's id. A new hook's key is written in the same batch as the hook, so a
 * crash keeps both or neither.
 *
 * <p>Quarantine entries get a seq but no dedupe key. A command has a group to itself. A record that
 * cannot be encoded fails alone.
 */
final class WriteGroup {
  private static final Logger log = LoggerFactory.getLogger(WriteGroup.class);

  /** Typical batch bytes per hook, excluding the body. */
  private static final int TYPICAL_OVERHEAD_BYTES = 2048;

  private final StoreHandle handle;
  private final long at;
  private final long firstSeq;
  private final StoreBatch batch;
  private final List<Decided> calls = new ArrayList<>();
  private final List<HookRows.Footprint> footprints = new ArrayList<>();
  private final List<QuarantineRow> quarantined = new ArrayList<>();
  private final Map<Integer, NewlyDueCount> dueRows = new TreeMap<>();
  private List<Change> undo = List.of();
  private PendingWrite.@Nullable PendingCommitted committed;
  private @Nullable Runnable onApplied;

  /**
   * While the parts of a split request are added: the fields around their list, if those are stored
   * as a hook of their own. It is added before the first part that is new, and otherwise dropped.
   */
  private WriteCommand.@Nullable IncomingHook envelope;

  private long queuedAt;
  private long nextSeq;

  /** The highest seq that must be durable before the callers get their results. */
  private long upto;

  private int duplicates;

  /**
   * Creates an empty group.
   *
   * @param at its timestamp
   * @param nextSeq the first free seq
   * @param batch an empty batch to fill
   */
  WriteGroup(StoreHandle handle, long at, long nextSeq, StoreBatch batch) {
    this.handle = handle;
    this.batch = batch;
    this.at = at;
    this.firstSeq = nextSeq;
    this.nextSeq = nextSeq;
  }

  /** Adds hooks and quarantine entries; adds none if it throws. */
  void add(List<? extends PendingWrite> pending) throws StoreException {
    Lookups lookups = lookUpDedupeKeys(pending);
    batch.setPurpose(StoreBatch.Purpose.AWAITED);
    batch.reserve(pending.stream().mapToLong(WriteGroup::bufferBytesFor).sum());
    for (PendingWrite write : pending) {
      switch (write) {
        case PendingHook hook -> addUnlessDuplicate(hook, lookups, null);
        case PendingParts parts -> addParts(parts, lookups);
        case PendingQuarantine held -> addQuarantined(held);
        case PendingCommand<?> _, PendingWrite.PendingCommitted _ ->
            throw new IllegalStateException("a command cannot share a group");
      }
    }
  }

  /**
   * What is known of the group's dedupe keys. Each hook with a key takes the next of both
   * iterators.
   *
   * @param stored the row under each key, or null if the store has none
   * @param inGroup the keys of the hooks that this group has added so far
   */
  private record Lookups(
      Iterator<byte[]> keys,
      Iterator<byte @Nullable []> stored,
      Map<ByteBuffer, DedupeValue> inGroup) {}

  /** Reads all keys with one call to the store. */
  private Lookups lookUpDedupeKeys(List<? extends PendingWrite> pending) throws StoreException {
    List<byte[]> keys = new ArrayList<>();
    for (PendingWrite write : pending) {
      if (write instanceof PendingHook hook) {
        addKey(keys, hook);
      } else if (write instanceof PendingParts parts) {
        parts.hooks().forEach(hook -> addKey(keys, hook));
      }
    }
    List<byte @Nullable []> stored =
        keys.isEmpty() ? List.of() : handle.multiGet(RowKind.DEDUPE, keys);
    return new Lookups(keys.iterator(), stored.iterator(), new HashMap<>());
  }

  private static void addKey(List<byte[]> keys, PendingHook hook) {
    byte[] key = dedupeKeyOf(hook.content());
    if (key != null) {
      keys.add(key);
    }
  }

  private static byte @Nullable [] dedupeKeyOf(Hook.Content content) {
    DedupeKey dedupe = content.dedupe();
    return dedupe == null ? null : HookKeyCodec.dedupe(content.source(), dedupe.bytes());
  }

  /**
   * Returns the hook's original, or null if it is new.
   *
   * @param known for a part of a request that is known to be a duplicate, that request's original
   */
  private @Nullable DedupeValue addUnlessDuplicate(
      PendingHook write, Lookups lookups, @Nullable DedupeValue known) throws StoreException {
    if (write.content().dedupe() == null) {
      addHook(write, null);
      return null;
    }
    byte[] storedValue = lookups.stored().next();
    var key = ByteBuffer.wrap(lookups.keys().next());
    DedupeValue original = known != null ? known : lookups.inGroup().get(key);
    if (original == null) {
      original = DedupeLookup.originalOf(handle, write.content(), at, storedValue);
    }
    if (original != null) {
      duplicates++;
      // The original may not be durable yet, and its duplicate must not be acknowledged before it.
      upto = Math.max(upto, original.seq());
      addReply(write, write.decided(new IntakeResult.Duplicate(original.id())));
      return original;
    }
    HookRows.Footprint footprint = addHook(write, storedValue);
    if (footprint != null) {
      lookups
          .inGroup()
          .put(key, new DedupeValue(footprint.expiresAt(), footprint.seq(), footprint.id()));
    }
    return null;
  }

  private HookRows.@Nullable Footprint addHook(PendingHook write, byte @Nullable [] replaced) {
    var incoming = new WriteCommand.IncomingHook(write.content(), write.sinkIds(), null);
    HookRows.Footprint footprint = addFresh(write, incoming, replaced);
    if (footprint != null) {
      addReply(write, write.decided(new IntakeResult.Stored(footprint.id())));
    }
    return footprint;
  }

  /**
   * Gives a hook the next seq and adds its rows.
   *
   * @param replaced the expired row under its dedupe key, if any, which a rollback puts back
   * @return null if it cannot be encoded, and the caller was refused
   */
  private HookRows.@Nullable Footprint addFresh(
      PendingWrite write, WriteCommand.IncomingHook incoming, byte @Nullable [] replaced) {
    addEnvelopeIfWaiting(write);
    Hook.Content content = incoming.content();
    var hook = new Hook(nextSeq, at, content, incoming.sinkIds());
    HookRows.Footprint footprint;
    SplitValue encoded;
    try {
      footprint = HookRows.Footprint.of(hook, replaced);
      encoded = HookCodec.encodeSplit(hook);
    } catch (RuntimeException e) {
      log.error("Rejected {}: cannot encode it for storage", content, e);
      write.fail(new IntakeResult.Refused(IngestErrorCode.INTERNAL));
      return null;
    }
    HookRows.put(batch, hook, encoded, footprint, incoming.replay(), incoming.restored());
    footprints.add(footprint);
    for (int sinkId : hook.sinkIds()) {
      var row = new NewlyDueCount(sinkId, 1, hook.content().body().length);
      dueRows.merge(sinkId, row, NewlyDueCount::plus);
    }
    upto = nextSeq++;
    return footprint;
  }

  private static long bufferBytesFor(PendingWrite write) {
    if (write instanceof PendingParts parts) {
      return parts.hooks().stream().mapToLong(WriteGroup::bufferBytesFor).sum();
    }
    return (SplitValue.isLarge(write.bytes()) ? 0 : write.bytes()) + TYPICAL_OVERHEAD_BYTES;
  }

  private void addParts(PendingParts parts, Lookups lookups) throws StoreException {
    envelope = parts.envelope();
    DedupeValue first = addUnlessDuplicate(parts.hooks().getFirst(), lookups, null);
    for (PendingHook hook : parts.hooks().subList(1, parts.hooks().size())) {
      addUnlessDuplicate(hook, lookups, parts.firstDecides() ? first : null);
    }
    envelope = null;
  }

  private void addEnvelopeIfWaiting(PendingWrite write) {
    WriteCommand.IncomingHook enclosing = envelope;
    if (enclosing != null) {
      envelope = null;
      // It has nothing that can fail to encode.
      var _ = addFresh(write, enclosing, null);
    }
  }

  private void addQuarantined(PendingQuarantine write) {
    var held = new Hook(nextSeq, at, write.content(), new int[0]);
    var entry = new QuarantineEntry(held, write.reason(), write.quotaBytes());
    SplitValue encoded;
    try {
      encoded = QuarantineCodec.encodeSplit(entry);
    } catch (RuntimeException e) {
      log.error("Rejected {}: cannot encode it for quarantine", write.content(), e);
      write.fail(new IntakeResult.Refused(IngestErrorCode.INTERNAL));
      return;
    }
    QuarantineRows.put(batch, entry, encoded);
    quarantined.add(QuarantineRow.of(entry));
    upto = nextSeq++;
    addReply(write, write.decided(entry.id()));
  }

  /** Evaluates a command and, unless it is rejected, adds its changes and its hook. */
  <R> void addCommand(PendingCommand<R> write) throws StoreException {
    Decision<R> decision;
    List<Change> former = new ArrayList<>();
    try {
      decision = write.command().decide(handle, at);
      if (!write.command().isRepeatable()) {
        for (Change change : decision.changes()) {
          former.add(new Change(change.family(), change.key(), formerValue(change)));
        }
      }
    } catch (RuntimeException e) {
      log.error("Write command failed unexpectedly; nothing was changed", e);
      write.fail(new IntakeResult.Refused(IngestErrorCode.INTERNAL));
      return;
    }
    var reply = new PendingWrite.DecidedCommand<>(write, decision.result(), decision.removals());
    if (decision.rejected()) {
      // The rejection may rest on rows that are not yet durable.
      upto = nextSeq - 1;
      addReply(write, reply);
      return;
    }
    IncomingHooks incoming = decision.hooks();
    if (incoming != null && !addCommandHooks(write, incoming)) {
      return;
    }
    nextSeq = Math.max(nextSeq, firstSeq + 1);
    long seq = lastSeq();
    addReply(write, reply);
    onApplied = decision.onApplied();
    batch.setPurpose(write.command().purpose());
    decision.changes().forEach(change -> HookRows.apply(batch, change));
    decision.due().forEach(rows -> dueRows.merge(rows.sinkId(), rows, NewlyDueCount::plus));
    undo = former;
    if (!undo.isEmpty()) {
      UndoRow.put(batch, seq, undo);
    }
    upto = seq;
  }

  /** A corrupt quarantine entry must be purgeable; an undo brings it back as undecodable. */
  private byte @Nullable [] formerValue(Change change) throws StoreException {
    try {
      return handle.get(change.family(), change.key());
    } catch (StoreException e) {
      if (StoreFailureKind.isCorruptBlob(e)) {
        return new byte[1];
      }
      throw e;
    }
  }

  /**
   * Adds those of a command's hooks that are no duplicates. An original is in an earlier group, so
   * this group's fsync covers it.
   *
   * @return false if encoding failed and the caller was refused
   */
  private boolean addCommandHooks(PendingWrite write, IncomingHooks incoming)
      throws StoreException {
    List<WriteCommand.IncomingHook> fresh = DedupeLookup.newAmong(handle, incoming, at);
    duplicates += incoming.all().size() - fresh.size();
    envelope = fresh.isEmpty() ? null : incoming.envelope();
    for (WriteCommand.IncomingHook hook : fresh) {
      byte[] key = dedupeKeyOf(hook.content());
      // Parts differ in nothing that can fail to encode, so only the first may fail.
      if (addFresh(write, hook, key == null ? null : handle.get(RowKind.DEDUPE, key)) == null) {
        return false;
      }
    }
    return true;
  }

  /** In a cluster, adds this node's copy of what the database has committed. */
  void addCommitted(PendingWrite.PendingCommitted write) throws StoreException {
    var rows = new CommittedWriteAppender(handle, at, nextSeq, batch, footprints, dueRows);
    try {
      write.write().addTo(rows);
    } catch (RuntimeException e) {
      log.error("Cannot apply a committed transaction to the store", e);
      throw new StoreException("a committed transaction cannot be applied", e);
    }
    nextSeq = Math.max(rows.nextSeq(), nextSeq + 1);
    upto = lastSeq();
    undo = rows.undo();
    if (!undo.isEmpty()) {
      UndoRow.put(batch, upto, undo);
    }
    committed = write;
    addReply(write, write);
  }

  /** In a cluster, notes the hooks that only this node has. Does nothing on a single node. */
  void markUnreplicated(UnreplicatedHookMarker marker) {
    if (committed == null) {
      marker.mark(footprints, batch);
    }
  }

  private void addReply(PendingWrite write, Decided reply) {
    if (calls.isEmpty()) {
      queuedAt = write.queuedAt();
    }
    calls.add(reply);
  }

  /**
   * Adds the rows from which a restart continues: the next seq, the timestamp and the durable mark.
   *
   * @param knownDurable the durable mark, by which a restart notices that acknowledged hooks are
   *     lost
   * @param settledUndoRows the seqs of commands that are now durable, whose undo rows are deleted
   */
  void seal(long knownDurable, List<Long> settledUndoRows) {
    batch.put(RowKind.MARKER, MetadataKeyCodec.nextSeq(), HookKeyCodec.number(nextSeq));
    batch.put(RowKind.MARKER, MetadataKeyCodec.lastAt(), HookKeyCodec.number(at));
    batch.put(RowKind.MARKER, MetadataKeyCodec.knownDurable(), HookKeyCodec.number(knownDurable));
    settledUndoRows.forEach(seq -> UndoRow.remove(batch, seq));
  }

  /** Whether it writes anything: a group of duplicates does not. */
  boolean writes() {
    return nextSeq > firstSeq;
  }

  boolean isEmpty() {
    return calls.isEmpty();
  }

  StoreBatch batch() {
    return batch;
  }

  long at() {
    return at;
  }

  /** The first seq that the next group may use. */
  long nextSeq() {
    return nextSeq;
  }

  long lastSeq() {
    return nextSeq - 1;
  }

  List<HookRows.Footprint> hooks() {
    return footprints;
  }

  int duplicates() {
    return duplicates;
  }

  List<Decided> calls() {
    return calls;
  }

  /** When its first caller was queued, in monotonic nanoseconds. */
  long queuedAt() {
    return queuedAt;
  }

  /** Call once readers can see the group. */
  void applied() {
    if (onApplied != null) {
      onApplied.run();
    }
  }

  UnackedGroups.Group unacked() {
    return new UnackedGroups.Group(lastSeq(), footprints, quarantined, undo);
  }

  /**
   * Builds the syncer's entry and frees the bodies' intake capacity. Call once, after any write.
   */
  SyncEntry entry(long fenceCount, long writtenAt) {
    calls.forEach(Decided::written);
    return new SyncEntry(
        upto,
        at,
        fenceCount,
        List.copyOf(dueRows.values()),
        writtenAt,
        committed != null
            ? new SyncEntry.Notify(committed)
            : new SyncEntry.Reply(calls, duplicates));
  }

  long upto() {
    return upto;
  }
}
