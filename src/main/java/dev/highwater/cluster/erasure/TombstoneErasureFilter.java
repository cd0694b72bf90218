package dev.highwater.cluster.erasure;

import dev.highwater.cluster.database.Transaction;
import dev.highwater.cluster.rows.ErasureFilter;
import dev.highwater.hook.Hook;
import dev.highwater.hook.HookId;
import dev.highwater.retention.ProviderEventId;
import dev.highwater.store.ColumnFamily;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreLease;
import dev.highwater.store.codec.TombstoneCodec;
import dev.highwater.store.codec.TombstoneCodec.ErasedEvent;
import dev.highwater.store.codec.TombstoneCodec.ErasedHook;
import dev.highwater.store.codec.TombstoneCodec.ErasedTenant;
import dev.highwater.store.codec.TombstoneCodec.Subject;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Recognizes erased hooks by their tombstones. Thread-safe. */
final class TombstoneErasureFilter implements ErasureFilter {
  /** An imported hook was in the database, so it can only have been erased by id. */
  @Override
  public boolean isErased(StoreLease view, Hook.Content hook) throws StoreException {
    return view.get(ColumnFamily.DEFAULT, TombstoneCodec.key(new ErasedHook(hook.id()))) != null;
  }

  @Override
  public Set<HookId> erasedAmong(Transaction transaction, List<Hook.Content> hooks)
      throws SQLException {
    if (hooks.isEmpty()) {
      return Set.of();
    }
    TombstoneTable.holdOffErasures(transaction);
    Map<ByteBuffer, Long> found =
        TombstoneTable.find(
            transaction, hooks.stream().flatMap(TombstoneErasureFilter::subjectsOf).distinct());
    if (found.isEmpty()) {
      return Set.of();
    }
    ToLongFunction<Subject> erasedAt =
        subject -> found.getOrDefault(ByteBuffer.wrap(TombstoneCodec.key(subject)), -1L);
    Set<HookId> erased = new HashSet<>();
    List<HookId> older = new ArrayList<>();
    for (Hook.Content hook : hooks) {
      if (erasedAt.applyAsLong(new ErasedHook(hook.id())) >= 0) {
        erased.add(hook.id());
      } else if (subjectsOf(hook).mapToLong(erasedAt).anyMatch(at -> hook.receivedAt() <= at)) {
        older.add(hook.id());
      }
    }
    List<HookId> missed = DatabaseHookEraser.absentAmong(transaction, older);
    if (!missed.isEmpty()) {
      // Makes every node remove its copies.
      TombstoneTable.append(transaction, missed.stream().map(ErasedHook::new).toList());
      erased.addAll(missed);
    }
    return erased;
  }

  private static Stream<Subject> subjectsOf(Hook.Content hook) {
    return Stream.concat(
        Stream.<Subject>of(new ErasedHook(hook.id()), new ErasedTenant(hook.source().tenant())),
        ProviderEventId.allOf(hook).stream()
            .map(event -> new ErasedEvent(event.source(), event.bytes(), event.scoped())));
  }
}
