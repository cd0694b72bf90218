package dev.highwater.cluster.ownership;

import dev.highwater.cluster.database.Transaction;
import dev.highwater.cluster.member.Membership;
import dev.highwater.cluster.rows.DeliveryRow;
import dev.highwater.cluster.rows.InstalledSinks;
import dev.highwater.cluster.rows.SinkPath;
import dev.highwater.hook.HookId;
import dev.highwater.hook.SourceRef;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The unordered queues that one owner has for the sinks of one source. They mostly hold the same
 * hooks, and every claim stores a copy, so a hook's deliveries in them are claimed together.
 */
final class SiblingQueues {
  private static final String CLAIM =
      """
      WITH siblings AS MATERIALIZED (
        SELECT hook_id, sink FROM hw_delivery d
        WHERE hook_id = ANY (?) AND owner = ? AND (sink, state) IN (SELECT * FROM unnest(?::text[], ?::integer[]))
          AND NOT EXISTS (SELECT FROM hw_member WHERE number = d.owner AND incarnation IS NOT NULL)
        FOR UPDATE SKIP LOCKED)
      UPDATE hw_delivery d SET owner = ?, position = ? FROM siblings s
      WHERE d.hook_id = s.hook_id AND d.sink = s.sink RETURNING %s"""
          .formatted(DeliveryRow.COLUMNS);

  private record Family(int owner, SourceRef source) {
    static Family of(OwnerSinkQueue queue) {
      return new Family(queue.owner(), SinkPath.sourceOf(queue.sink()));
    }
  }

  private final Predicate<OwnerSinkQueue> canShare;
  private final Map<Family, List<OwnerSinkQueue>> families;

  SiblingQueues(List<OwnerSinkQueue> claimable, InstalledSinks sinks) {
    canShare =
        queue ->
            !queue.sink().equals(SinkPath.ARCHIVE)
                && !(queue.isPending() && sinks.isOrdered(queue.sink()));
    families = claimable.stream().filter(canShare).collect(Collectors.groupingBy(Family::of));
  }

  List<OwnerSinkQueue> of(OwnerSinkQueue queue) {
    return canShare.test(queue)
        ? families.getOrDefault(Family.of(queue), List.of()).stream()
            .filter(other -> !other.sink().equals(queue.sink()) && canShare.test(other))
            .toList()
        : List.of();
  }

  /** Claims what the queues hold of hooks that the transaction has claimed and journaled. */
  static List<DeliveryRow> claim(
      Transaction transaction,
      List<OwnerSinkQueue> queues,
      List<HookId> ids,
      Membership member,
      long position)
      throws SQLException {
    if (queues.isEmpty() || ids.isEmpty()) {
      return List.of();
    }
    return transaction.query(
        CLAIM,
        DeliveryRow::read,
        ids.toArray(HookId[]::new),
        queues.getFirst().owner(),
        queues.stream().map(OwnerSinkQueue::sink).toArray(String[]::new),
        queues.stream().mapToInt(OwnerSinkQueue::state).toArray(),
        member.number(),
        position);
  }
}
