package dev.highwater.cluster.replay;

import dev.highwater.cluster.database.Database;
import dev.highwater.cluster.database.Transaction;
import dev.highwater.cluster.member.MemberSession;
import dev.highwater.cluster.rows.HookTable;
import dev.highwater.cluster.rows.SinkPath;
import dev.highwater.hook.HookId;
import dev.highwater.hook.ReplayJob.PriorOutcome;
import dev.highwater.hook.SourceRef;
import dev.highwater.replay.deadletter.DeadLetterActionResult;
import dev.highwater.replay.deadletter.DeadLetterPage;
import dev.highwater.replay.deadletter.DeadLetterQuery;
import dev.highwater.replay.deadletter.DeadLetterService;
import dev.highwater.source.SinkDefinition;
import dev.highwater.source.Source;
import dev.highwater.source.SourceDirectory;
import dev.highwater.store.ColumnFamily;
import dev.highwater.store.Store;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreLease;
import dev.highwater.store.codec.RegistryKeyCodec;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists, discards and redelivers in the database, whichever node holds the hook. Thread-safe. */
final class ClusterDeadLetterService implements DeadLetterService {

  private final Database database;
  private final MemberSession session;
  private final SourceDirectory sources;
  private final Store store;
  private final DeliveryRequeuer requeuer;

  ClusterDeadLetterService(
      Database database,
      MemberSession session,
      SourceDirectory sources,
      Store store,
      HookTable hooks) {
    this.database = database;
    this.session = session;
    this.sources = sources;
    this.store = store;
    this.requeuer = new DeliveryRequeuer(hooks);
  }

  @Override
  public DeadLetterPage list(
      DeadLetterQuery query, DeadLetterPage.@Nullable PageCursor from, int limit)
      throws StoreException {
    return transaction(tx -> DeadLetterQueries.page(tx, query, from, limit));
  }

  @Override
  public DeadLetterActionResult discard(HookId id, @Nullable String sink) throws StoreException {
    int discarded = transaction(tx -> DeadLetterQueries.discard(tx, id, sink));
    return discarded == 0
        ? new DeadLetterActionResult.NoSuchDeadLetter()
        : new DeadLetterActionResult.Done(discarded, false);
  }

  @Override
  public DeadLetterActionResult discard(SourceRef source, String sink, long diedBy)
      throws StoreException {
    String path = SinkPath.of(source, sink);
    return transaction(
        tx -> {
          int discarded = DeadLetterQueries.discardOldest(tx, path, diedBy, MAX_DISCARD_BATCH);
          boolean more = DeadLetterQueries.exists(tx, path, diedBy);
          if (discarded > 0 || more) {
            return new DeadLetterActionResult.Done(discarded, more);
          }
          return everExisted(source, sink) || DeadLetterQueries.exists(tx, path, Long.MAX_VALUE)
              ? new DeadLetterActionResult.NoSuchDeadLetter()
              : new DeadLetterActionResult.NoSuchSink(source, sink);
        });
  }

  private boolean everExisted(SourceRef source, String sink) throws StoreException {
    try (StoreLease lease = store.lease()) {
      return lease.get(ColumnFamily.DEFAULT, RegistryKeyCodec.sink(source, sink)) != null;
    }
  }

  @Override
  public boolean discardExpired(long diedBy) throws StoreException {
    return transaction(
        tx ->
            DeadLetterQueries.discardOldest(tx, null, diedBy, MAX_DISCARD_BATCH)
                == MAX_DISCARD_BATCH);
  }

  @Override
  public DeadLetterActionResult redeliver(HookId id) throws StoreException {
    return transaction(tx -> redeliver(tx, id, null));
  }

  @Override
  public DeadLetterActionResult redeliver(HookId id, String sink) throws StoreException {
    return transaction(tx -> redeliver(tx, id, sink));
  }

  private DeadLetterActionResult redeliver(Transaction tx, HookId id, @Nullable String only)
      throws SQLException {
    SourceRef ref =
        tx.first(
                "SELECT tenant, source FROM hw_hook WHERE id = ? FOR KEY SHARE",
                row -> new SourceRef(row.getString(1), row.getString(2)),
                id)
            .orElse(null);
    if (ref == null) {
      return new DeadLetterActionResult.NoSuchHook(id);
    }
    Source source = sources.find(ref);
    if (source == null) {
      return new DeadLetterActionResult.NoSuchSource(ref);
    }
    List<DeliveryRequeuer.Candidate> candidates =
        source.sinks().stream()
            .map(SinkDefinition::name)
            .filter(name -> only == null || only.equals(name))
            .map(name -> new DeliveryRequeuer.Candidate(id, SinkPath.of(ref, name), only != null))
            .toList();
    if (only != null && candidates.isEmpty()) {
      return new DeadLetterActionResult.NoSuchSink(ref, only);
    }
    int requeued = requeuer.requeue(tx, candidates, EnumSet.allOf(PriorOutcome.class), null);
    return requeued == 0
        ? new DeadLetterActionResult.NothingToRedeliver()
        : new DeadLetterActionResult.Done(requeued, false);
  }

  private <T> T transaction(Database.Work<T> work) throws StoreException {
    session.require();
    return database.transaction(work);
  }
}
