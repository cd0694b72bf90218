package dev.highwater.operator.audit;

import dev.highwater.cluster.audit.ClusterAuditLog;
import dev.highwater.store.StoreException;
import java.util.List;
import java.util.OptionalLong;

/** Records on this node, which works without the database, and lists the entries of all nodes. */
final class ReplicatedAuditLog implements AuditRecorder, AuditReader {
  private final AuditLogStore local;
  private final ClusterAuditLog cluster;

  ReplicatedAuditLog(AuditLogStore local, ClusterAuditLog cluster) {
    this.local = local;
    this.cluster = cluster;
  }

  @Override
  public boolean record(AuditEntry entry) {
    boolean durable = local.record(entry);
    if (durable) {
      cluster.flush();
    }
    return durable;
  }

  @Override
  public AuditPage page(long before, int limit) throws StoreException {
    List<ClusterAuditLog.Row> rows = cluster.readBefore(before, limit + 1);
    return new AuditPage(
        rows.stream()
            .limit(limit)
            .map(row -> AuditLogStore.read(row.id(), row.value(), row.node()))
            .toList(),
        rows.size() > limit ? OptionalLong.of(rows.get(limit - 1).id()) : OptionalLong.empty());
  }
}
