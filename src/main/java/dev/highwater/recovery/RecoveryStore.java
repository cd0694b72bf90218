package dev.highwater.recovery;

import dev.highwater.hook.SourceRef;
import dev.highwater.store.RowKind;
import dev.highwater.store.StoreException;
import dev.highwater.store.codec.RecoveryKeyCodec;
import org.jspecify.annotations.Nullable;

/** Keeps each source's recovery state, and decides which node works on it. Thread-safe. */
public interface RecoveryStore extends EventTraces {
  /**
   * A source's rows. Any node writes the request and the dismissal, and the holder of the lease the
   * others.
   */
  enum Row {
    STATE(RowKind.RECOVERY_STATE),
    PROGRESS(RowKind.RECOVERY_PROGRESS),
    REQUEST(RowKind.RECOVERY_REQUEST),
    UNLISTED(RowKind.RECOVERY_UNLISTED),
    DISMISSAL(RowKind.RECOVERY_DISMISSAL);

    final RowKind kind;

    Row(RowKind kind) {
      this.kind = kind;
    }

    public byte[] key(SourceRef source) {
      return RecoveryKeyCodec.of(kind, source);
    }
  }

  /** An operator's request for a check now. */
  enum CheckRequest {
    NONE,
    CHECK,
    CHECK_AND_RETRY
  }

  /**
   * The right to work on a source.
   *
   * @param acquired whether another node may have changed the state since this one had the lease
   */
  record Lease(boolean acquired, CheckRequest request) {}

  /**
   * Takes or renews the lease, and consumes the waiting request. Null if this node must not run.
   */
  @Nullable Lease lease(SourceRef source) throws StoreException;

  /** Lets another node continue at once. */
  default void release(SourceRef source) throws StoreException {}

  /** The name of the cluster member that has the lease. */
  default @Nullable String runner(SourceRef source) throws StoreException {
    return null;
  }

  /** Leaves a request for the holder of the lease. */
  void request(SourceRef source, CheckRequest request) throws StoreException;

  /** Whether the source's state, and so its hooks, would have outlasted this node's disk. */
  default boolean isKeptElsewhere(SourceRef source) throws StoreException {
    return false;
  }

  byte @Nullable [] load(SourceRef source, Row row) throws StoreException;

  /**
   * Returns once it is durable. After the lease was lost, only a request or a dismissal is saved.
   */
  void save(SourceRef source, Row row, byte[] value) throws StoreException;

  void delete(SourceRef source) throws StoreException;
}
