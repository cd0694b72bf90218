package dev.highwater.recovery;

import dev.highwater.hook.SourceRef;
import dev.highwater.queue.HookSubmitter;
import dev.highwater.queue.WriterService;
import dev.highwater.queue.command.WriteCommand;
import dev.highwater.store.RowKind;
import dev.highwater.store.Store;
import dev.highwater.store.StoreBatch.Purpose;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreHandle;
import dev.highwater.store.codec.HookKeyCodec;
import dev.highwater.store.codec.RecoveryKeyCodec;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps recovery state in the node's own store. Thread-safe. */
public final class LocalRecoveryStore implements RecoveryStore {
  private final Store store;
  private final WriterService writer;
  private final HookSubmitter intake;
  private final Map<SourceRef, CheckRequest> requests = new ConcurrentHashMap<>();

  public LocalRecoveryStore(Store store, WriterService writer, HookSubmitter intake) {
    this.store = store;
    this.writer = writer;
    this.intake = intake;
  }

  /** While hooks are refused, redeliveries would only use up their attempts. */
  public boolean acceptsHooks() {
    return intake.refusal() == null;
  }

  @Override
  public @Nullable Lease lease(SourceRef source) {
    return acceptsHooks()
        ? new Lease(false, Objects.requireNonNullElse(requests.remove(source), CheckRequest.NONE))
        : null;
  }

  @Override
  public void request(SourceRef source, CheckRequest request) {
    requests.merge(
        source,
        request,
        (waiting, next) -> waiting == CheckRequest.CHECK_AND_RETRY ? waiting : next);
  }

  @Override
  public byte @Nullable [] load(SourceRef source, Row row) throws StoreException {
    try (StoreHandle handle = store.acquire()) {
      return handle.get(row.kind, row.key(source));
    }
  }

  @Override
  public void save(SourceRef source, Row row, byte[] value) throws StoreException {
    write(List.of(WriteCommand.Change.put(row.kind, row.key(source), value)));
  }

  @Override
  public void delete(SourceRef source) throws StoreException {
    requests.remove(source);
    write(
        Stream.of(Row.values())
            .map(row -> WriteCommand.Change.delete(row.kind, row.key(source)))
            .toList());
  }

  private void write(List<WriteCommand.Change> changes) throws StoreException {
    writer
        .execute(WriteCommand.of(changes, Purpose.HOUSEKEEPING))
        .orElseThrow(
            refusal -> new StoreException("the store refused the write: " + refusal.code().code()));
  }

  @Override
  public boolean wasErased(SourceRef source, String eventId, long now) throws StoreException {
    try (StoreHandle handle = store.acquire()) {
      for (byte[] mark : RecoveryKeyCodec.possibleMarks(source, eventId, now)) {
        if (handle.get(RowKind.ERASED_EVENT, mark) != null) {
          return true;
        }
      }
      return false;
    }
  }

  @Override
  public boolean hasDedupeKey(SourceRef source, List<byte[]> anyOf) throws StoreException {
    List<byte[]> keys = anyOf.stream().map(key -> HookKeyCodec.dedupe(source, key)).toList();
    try (StoreHandle handle = store.acquire()) {
      return handle.multiGet(RowKind.DEDUPE, keys).stream().anyMatch(Objects::nonNull);
    }
  }
}
