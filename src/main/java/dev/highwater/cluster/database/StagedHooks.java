package dev.highwater.cluster.database;

import dev.highwater.hook.HookId;
import dev.highwater.store.StoreException;
import dev.highwater.store.codec.LargeValue;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The {@link StagedValue}s of one batch. Closing deletes what no commit used. Not thread-safe. */
public final class StagedHooks implements AutoCloseable {
  private final Map<HookId, StagedValue> values = new HashMap<>();

  public void send(Database database, HookId id, LargeValue encoded) throws StoreException {
    if (!values.containsKey(id)) {
      values.put(id, StagedValue.send(database, encoded, () -> true));
    }
  }

  /** Null if that hook was not sent ahead. */
  public byte @Nullable [] referenceTo(HookId id) {
    StagedValue value = values.get(id);
    return value == null ? null : value.reference(0);
  }

  @Override
  public void close() {
    values.values().forEach(StagedValue::close);
    values.clear();
  }
}
