package dev.highwater.queue.rows;

import dev.highwater.hook.HookId;
import dev.highwater.queue.command.WriteCommand.Change;
import dev.highwater.store.RowKind;
import dev.highwater.store.StoreBatch;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreHandle;
import dev.highwater.store.codec.RememberedVersion;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes the two rows of a {@link RememberedVersion}. Whoever changes them holds the
 * {@link dev.highwater.queue.command.ErasureDispatchLock}.
 */
public final class VersionRows {

  /**
   * Some versions, without damaged ones.
   *
   * @param next where to continue, or null at the end
   */
  public record Page(List<RememberedVersion> versions, byte @Nullable [] next) {}

  private VersionRows() {}

  public static Page page(StoreHandle view, byte[] from, byte[] end, int limit)
      throws StoreException {
    List<RememberedVersion> versions = new ArrayList<>();
    try (var rows = view.rows(RowKind.VERSION).from(from).below(end).open()) {
      for (int read = 0; rows.next(); read++) {
        if (read == limit) {
          return new Page(versions, rows.key());
        }
        RememberedVersion version = RememberedVersion.decodeOrNull(rows.key(), rows.value());
        if (version != null) {
          versions.add(version);
        }
      }
    }
    return new Page(versions, null);
  }

  public static @Nullable RememberedVersion read(StoreHandle view, byte[] rowKey)
      throws StoreException {
    return RememberedVersion.decodeOrNull(rowKey, view.get(RowKind.VERSION, rowKey));
  }

  /** Returns the versions that are remembered because of that hook. */
  public static List<RememberedVersion> setBy(StoreHandle view, HookId hook) throws StoreException {
    List<RememberedVersion> found = new ArrayList<>();
    for (byte[] rowKey :
        view.rows(RowKind.VERSION_BY_HOOK)
            .startingWith(RememberedVersion.ofHook(hook))
            .list(row -> row.value())) {
      RememberedVersion stored = RowKind.VERSION.isPrefixOf(rowKey) ? read(view, rowKey) : null;
      if (stored != null && stored.hook().equals(hook)) {
        found.add(stored);
      }
    }
    return found;
  }

  public static void put(
      StoreBatch batch, RememberedVersion next, @Nullable RememberedVersion replaced) {
    if (replaced != null) {
      batch.delete(RowKind.VERSION_BY_HOOK, replaced.indexKey());
    }
    batch.put(RowKind.VERSION, next.rowKey(), next.encode());
    batch.put(RowKind.VERSION_BY_HOOK, next.indexKey(), next.rowKey());
  }

  /** Adds a version that another node may have delivered, unless the stored one is as good. */
  public static void merge(StoreHandle view, StoreBatch batch, RememberedVersion other, long now)
      throws StoreException {
    RememberedVersion own = read(view, other.rowKey());
    boolean isComparable =
        own != null
            && own.appliesTo(other.rule(), now)
            && own.version().isTime() == other.version().isTime();
    if (own == null
        || (isComparable
            ? own.version().isOlderThan(other.version())
                || (other.version().isAtLeast(own.version())
                    && own.hook().compareTo(other.hook()) < 0)
            : own.expiresAt() < other.expiresAt())) {
      put(batch, other, own);
    }
  }

  public static List<Change> removal(RememberedVersion stored) {
    return List.of(
        Change.delete(RowKind.VERSION, stored.rowKey()),
        Change.delete(RowKind.VERSION_BY_HOOK, stored.indexKey()));
  }

  /** Returns the changes that forget what a hook has set. */
  public static List<Change> removal(StoreHandle view, HookId hook) throws StoreException {
    return setBy(view, hook).stream().flatMap(stored -> removal(stored).stream()).toList();
  }
}
