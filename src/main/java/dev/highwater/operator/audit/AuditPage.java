package dev.highwater.operator.audit;

import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A page of audit entries, newest first.
 *
 * @param next the exclusive upper bound of the next page; empty on the last page
 */
public record AuditPage(List<StoredEntry> rows, OptionalLong next) {
  public AuditPage {
    rows = List.copyOf(rows);
  }

  /**
   * A stored entry.
   *
   * @param number increases with each entry
   * @param at when the call ended, in Unix milliseconds; 0 if corrupt
   * @param entry null if corrupt
   * @param node the node that recorded it; null without a cluster
   */
  public record StoredEntry(
      long number, long at, @Nullable AuditEntry entry, @Nullable String node) {}
}
