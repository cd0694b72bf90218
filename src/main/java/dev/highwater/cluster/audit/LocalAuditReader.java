package dev.highwater.cluster.audit;

import dev.highwater.store.StoreException;
import dev.highwater.store.codec.AuditIndexKey;
import java.util.List;

/** A node's own audit log, as the upload reads it. Thread-safe. */
public interface LocalAuditReader {
  /** The pool of entries from a version without quotas, which are never evicted. */
  int NO_POOL = -1;

  /**
   * A durable entry.
   *
   * @param key its quota and its number on this node
   */
  record Row(AuditIndexKey key, byte[] value) {}

  /** The number of the newest durable entry, or 0. */
  long newest();

  /** The entries from that number on, oldest first. */
  List<Row> readFrom(long number, int limit) throws StoreException;

  /** How many entries one caller keeps in the pool. */
  int quotaIn(int pool);

  /** How many entries all callers together keep in the pool. */
  int capacityOf(int pool);
}
