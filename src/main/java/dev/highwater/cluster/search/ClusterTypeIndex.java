package dev.highwater.cluster.search;

import dev.highwater.cluster.database.Database;
import dev.highwater.cluster.database.Transaction;
import dev.highwater.cluster.rows.EventColumns;
import dev.highwater.cluster.rows.HookTable;
import dev.highwater.hook.HookHead;
import dev.highwater.hook.HookId;
import dev.highwater.operator.search.TypeSampler;
import dev.highwater.source.Source;
import dev.highwater.store.StoreException;
import dev.highwater.store.codec.UnreadableValueException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The database's index of hooks by event type. {@link ClusterEventIndex} keeps its keys current.
 * Thread-safe.
 */
final class ClusterTypeIndex {

  /**
   * The hooks of one source that share a rule and a hash.
   *
   * @param isStale whether the source has another rule now
   */
  record Group(long source, int rule, long hash, HookId newest, boolean isStale) {}

  private enum State {
    MISSING,
    BUILDING,
    /** Its build was interrupted. */
    INVALID,
    READY
  }

  private ClusterTypeIndex() {}

  static boolean isReady(Transaction tx) throws SQLException {
    return stateOf(tx) == State.READY;
  }

  private static State stateOf(Transaction tx) throws SQLException {
    return tx.first(
            """
            SELECT CASE WHEN indisvalid THEN 'READY'
              WHEN EXISTS (SELECT FROM pg_stat_progress_create_index p WHERE p.index_relid = indexrelid) THEN 'BUILDING'
              ELSE 'INVALID' END
            FROM pg_index WHERE indexrelid = to_regclass('hw_hook_by_type')""",
            row -> State.valueOf(row.getString(1)))
        .orElse(State.MISSING);
  }

  /**
   * Builds the index that the migration left out because the table was large. Intake goes on.
   *
   * @return whether it did anything
   */
  static boolean buildIfMissing(Database database) throws StoreException {
    String statement =
        switch (database.transaction(ClusterTypeIndex::stateOf)) {
          case MISSING ->
              "CREATE INDEX CONCURRENTLY IF NOT EXISTS hw_hook_by_type"
                  + " ON hw_hook (event_source, event_type_rule, event_type, seq)";
          case INVALID -> "DROP INDEX CONCURRENTLY IF EXISTS hw_hook_by_type";
          case BUILDING, READY -> null;
        };
    if (statement != null) {
      database.executeWithoutTimeout(statement);
    }
    return statement != null;
  }

  /** Returns the sources' groups, or null if there are too many or the index is not built yet. */
  static @Nullable List<Group> groupsOf(Transaction tx, List<Source> sources) throws SQLException {
    if (!isReady(tx)) {
      return null;
    }
    String last =
        """
        SELECT event_type_rule AS rule, event_type AS hash, id FROM hw_hook WHERE event_source = g.source %s
        ORDER BY event_type_rule DESC, event_type DESC, seq DESC LIMIT 1""";
    List<Group> groups =
        tx.query(
            """
            WITH RECURSIVE groups AS (
              SELECT g.*, n.* FROM unnest(?::bigint[], ?::integer[]) g (source, current), LATERAL (%s) n
              UNION ALL
              SELECT g.source, g.current, n.* FROM groups g, LATERAL (%s) n)
            SELECT source, rule, hash, id, rule <> current FROM groups LIMIT ?"""
                .formatted(
                    last.formatted(""),
                    last.formatted("AND (event_type_rule, event_type) < (g.rule, g.hash)")),
            row ->
                new Group(
                    row.getLong(1),
                    row.getInt(2),
                    row.getLong(3),
                    Transaction.hookId(row, "id"),
                    row.getBoolean(5)),
            sources.stream().mapToLong(source -> EventColumns.source(source.ref())).toArray(),
            sources.stream().mapToInt(source -> source.events().typeFingerprint()).toArray(),
            TypeSampler.MAX_HASHES + 1);
    return groups.size() > TypeSampler.MAX_HASHES ? null : groups;
  }

  /** Returns those of the groups whose hooks may match. */
  static List<Group> wanted(Transaction tx, HookTable hooks, List<Group> all, TypeSampler types)
      throws SQLException {
    List<Group> wanted = new ArrayList<>();
    for (Group group : all) {
      if (group.hash() != 0 && types.mayWant(group.hash(), () -> sampleOf(tx, hooks, group))) {
        wanted.add(group);
      }
    }
    return wanted;
  }

  private static @Nullable HookHead sampleOf(Transaction tx, HookTable hooks, Group group)
      throws SQLException {
    try {
      return hooks.head(tx, group.newest()).orElse(null);
    } catch (UnreadableValueException corrupt) {
      return null;
    }
  }

  /** Returns the next seqs of those groups, highest first. */
  static List<Long> newest(Transaction tx, List<Group> groups, long below, int limit)
      throws SQLException {
    // Row comparisons keep the planner off the index by seq, which is slow for a rare type.
    return tx.query(
        """
        SELECT n.seq FROM unnest(?::bigint[], ?::integer[], ?::bigint[]) g (source, rule, hash), LATERAL (
          SELECT seq FROM hw_hook WHERE event_source = g.source AND event_type_rule = g.rule
            AND event_type >= g.hash AND (event_type, seq) < (g.hash, ?)
          ORDER BY event_type DESC, seq DESC LIMIT ?) n
        ORDER BY n.seq DESC LIMIT ?""",
        row -> row.getLong(1),
        groups.stream().mapToLong(Group::source).toArray(),
        groups.stream().mapToInt(Group::rule).toArray(),
        groups.stream().mapToLong(Group::hash).toArray(),
        below,
        limit,
        limit);
  }
}
