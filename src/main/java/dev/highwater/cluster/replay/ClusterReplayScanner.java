package dev.highwater.cluster.replay;

import dev.highwater.cluster.database.Transaction;
import dev.highwater.cluster.replay.DeliveryRequeuer.Candidate;
import dev.highwater.cluster.rows.HookTable;
import dev.highwater.cluster.rows.SinkPath;
import dev.highwater.hook.Hook;
import dev.highwater.hook.HookId;
import dev.highwater.hook.ReplayJob;
import dev.highwater.replay.job.ReplayCandidates;
import dev.highwater.store.ReadBudget;
import dev.highwater.store.codec.UnreadableValueException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds a job's next dead letters in the database, without locks. Thread-safe. */
final class ClusterReplayScanner {

  private static final Logger log = LoggerFactory.getLogger(ClusterReplayScanner.class);

  private final HookTable hooks;

  private record Letter(HookId hook, long diedAt, long seq) {}

  ClusterReplayScanner(HookTable hooks) {
    this.hooks = hooks;
  }

  ReplayCandidates<Candidate> deadLetters(Transaction tx, ReplayJob job, int limit)
      throws SQLException {
    List<Candidate> found = new ArrayList<>();
    long at = Math.max(job.cursor().at(), job.from());
    long seq = job.cursor().seq();
    for (int sink = job.cursor().sink(); sink < job.sinks().size(); sink++) {
      String path = SinkPath.of(job.source(), job.sinks().get(sink));
      List<Letter> letters =
          tx.query(
              """
              SELECT hook_id, due, seq FROM hw_delivery
              WHERE state + 0 = {DEAD} AND sink = ? AND (due, seq) >= (?, ?) AND due <= ?
                AND replay IS DISTINCT FROM ?
              ORDER BY due, seq LIMIT ?""",
              row ->
                  new Letter(
                      Transaction.hookId(row, "hook_id"), row.getLong("due"), row.getLong("seq")),
              path,
              at,
              seq,
              job.to(),
              job.id(),
              limit + 1 - found.size());
      for (Letter letter : letters) {
        if (found.size() == limit) {
          return new ReplayCandidates<>(found, sink, letter.diedAt(), letter.seq(), limit, false);
        }
        found.add(new Candidate(letter.hook(), path, false));
      }
      at = job.from();
      seq = 0;
    }
    return new ReplayCandidates<>(found, job.sinks().size(), 0, 0, found.size(), true);
  }

  /** Returns null if the hook is gone or corrupt. */
  Hook.@Nullable Content contentOf(Transaction tx, HookId id) throws SQLException {
    try {
      Optional<Hook.Content> content = hooks.content(tx, id);
      content.ifPresent(ReadBudget::requireToParse);
      return content.orElse(null);
    } catch (UnreadableValueException e) {
      log.error("Replay skipped corrupt hook {}", id, e);
      return null;
    }
  }
}
