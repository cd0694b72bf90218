package dev.highwater.operator.audit;

import dev.highwater.store.StoreException;

/** Pages through the audit log. */
public interface AuditReader {
  /**
   * A page of entries, newest first.
   *
   * @param before the exclusive upper bound of entry numbers
   * @throws StoreException if the read fails, which is never reported as an empty page
   */
  AuditPage page(long before, int limit) throws StoreException;
}
