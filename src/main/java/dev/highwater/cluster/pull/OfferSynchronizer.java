package dev.highwater.cluster.pull;

import dev.highwater.cluster.database.Database;
import dev.highwater.cluster.database.Transaction;
import dev.highwater.cluster.member.MemberSession;
import dev.highwater.cluster.member.Membership;
import dev.highwater.cluster.pull.ClusterOfferBoard.Action;
import dev.highwater.cluster.pull.OfferRows.Change;
import dev.highwater.cluster.pull.OfferRows.OfferKey;
import dev.highwater.dispatch.Offer;
import dev.highwater.dispatch.OfferEvent;
import dev.highwater.pull.OfferSignals;
import dev.highwater.sink.DeliveryOutcome;
import dev.highwater.store.StoreException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Keeps this node's offers in the database, and collects what consumers have done with them at any
 * node. Owned by the thread {@code highwater-pull-offers}; it runs no statement without offers.
 *
 * <p>Putting an offer adopts a row that stands for the same attempt, and has its state reported
 * again. That one rule covers a takeover, a restart and a fence. After a failed transaction, or if
 * the database turns out to lack rows, all offers are therefore simply put again.
 */
final class OfferSynchronizer {
  static final Duration MAX_PAUSE = Duration.ofMillis(500);

  private static final Duration IDLE = Duration.ofHours(1);
  private static final long MIN_PAUSE_MILLIS = 10;
  private static final long CHECK_NANOS = Duration.ofSeconds(5).toNanos();
  private static final long REFUSED_NANOS = Duration.ofSeconds(1).toNanos();
  private static final int BATCH = 1_000;

  private final ClusterOfferBoard board;
  private final Database database;
  private final MemberSession session;
  private final OfferSignals signals;
  private final Runnable onStored;
  private final UUID collector = UUID.randomUUID();

  /** Offers without a row, in order, by their number. */
  private final Map<Long, Offer> unsent = new LinkedHashMap<>();

  /** Offers whose deliveries the database does not give to this member, at least not yet. */
  private final Map<Long, Offer> refused = new LinkedHashMap<>();

  private final Map<OfferKey, Offer> stored = new HashMap<>();

  /** Those of {@link #stored} that may have no row, or one whose change was missed. */
  private final Set<OfferKey> doubted = new HashSet<>();

  /** Each with whether to revoke its lease, too. */
  private final Map<OfferKey, Boolean> toWithdraw = new HashMap<>();

  private final Set<OfferKey> toAbandon = new HashSet<>();
  private long activeAt = System.nanoTime();
  private long checkedAt = System.nanoTime();
  private long refusedAt;

  private record Plan(
      List<OfferKey> abandon, List<Offer> put, List<OfferKey> withdraw, boolean isCheck) {}

  private record Result(
      List<OfferKey> put, List<OfferKey> withdrawn, List<Change> changes, int open) {}

  /**
   * @param onStored called when rows were written, which have to be swept later
   */
  OfferSynchronizer(
      ClusterOfferBoard board,
      Database database,
      MemberSession session,
      OfferSignals signals,
      Runnable onStored) {
    this.board = board;
    this.database = database;
    this.session = session;
    this.signals = signals;
    this.onStored = onStored;
  }

  /** Runs at most one transaction, and returns the pause before the next. */
  Duration step() throws StoreException {
    takeCommands();
    if (unsent.isEmpty() && refused.isEmpty() && stored.isEmpty() && toAbandon.isEmpty()) {
      return IDLE;
    }
    Membership member = session.current();
    if (member == null) {
      return MAX_PAUSE;
    }
    Plan plan = plan();
    Result result;
    try {
      result = database.transaction(tx -> run(tx, plan, member));
    } catch (StoreException | RuntimeException e) {
      doubted.addAll(stored.keySet());
      throw e;
    }
    apply(plan, result);
    long now = System.nanoTime();
    if (!result.put().isEmpty() || !result.changes().isEmpty()) {
      activeAt = now;
    }
    boolean isFull =
        plan.put().size() == BATCH
            || plan.withdraw().size() == BATCH
            || plan.abandon().size() == BATCH
            || result.changes().size() == BATCH;
    long quietMillis = Duration.ofNanos(now - activeAt).toMillis();
    return isFull
        ? Duration.ZERO
        : Duration.ofMillis(Math.clamp(quietMillis / 4, MIN_PAUSE_MILLIS, MAX_PAUSE.toMillis()));
  }

  private void takeCommands() {
    for (var command = board.nextCommand(); command != null; command = board.nextCommand()) {
      Offer offer = command.offer();
      OfferKey key = OfferKey.of(offer);
      boolean isStored = offer.equals(stored.get(key));
      boolean wasUnsent =
          unsent.remove(offer.number()) != null || refused.remove(offer.number()) != null;
      switch (command.action()) {
        case OFFER -> unsent.put(offer.number(), offer);
        case WITHDRAW, REVOKE -> {
          if (wasUnsent) {
            board.report(new OfferEvent.Withdrawn(offer));
          } else if (isStored) {
            toWithdraw.merge(key, command.action() == Action.REVOKE, Boolean::logicalOr);
          }
        }
        case ABANDON -> {
          if (isStored) {
            forget(key);
            toAbandon.add(key);
          }
        }
      }
    }
  }

  private Plan plan() {
    long now = System.nanoTime();
    if (!refused.isEmpty() && now - refusedAt > REFUSED_NANOS) {
      unsent.putAll(refused);
      refused.clear();
    }
    List<OfferKey> abandon = toAbandon.stream().limit(BATCH).toList();
    List<Offer> put =
        doubted.stream()
            .map(stored::get)
            .sorted(Comparator.comparingLong(Offer::number))
            .limit(BATCH)
            .collect(Collectors.toCollection(ArrayList::new));
    for (var offers = unsent.values().iterator(); offers.hasNext() && put.size() < BATCH; ) {
      Offer offer = offers.next();
      OfferKey key = OfferKey.of(offer);
      // A second local copy of a hook waits until the first has been given up.
      if (!toAbandon.contains(key) && stored.putIfAbsent(key, offer) == null) {
        offers.remove();
        put.add(offer);
      }
    }
    boolean isCheck = now - checkedAt > CHECK_NANOS && doubted.isEmpty();
    List<OfferKey> withdraw =
        doubted.isEmpty() ? toWithdraw.keySet().stream().limit(BATCH).toList() : List.of();
    return new Plan(abandon, put, withdraw, isCheck);
  }

  private Result run(Transaction tx, Plan plan, Membership member) throws SQLException {
    if (!plan.abandon().isEmpty()) {
      OfferRows.abandon(tx, plan.abandon(), collector);
    }
    List<OfferKey> put =
        plan.put().isEmpty()
            ? List.of()
            : OfferRows.put(tx, plan.put(), member.number(), collector);
    List<OfferKey> withdrawn =
        plan.withdraw().isEmpty()
            ? List.of()
            : OfferRows.withdraw(
                tx, plan.withdraw(), key -> toWithdraw.getOrDefault(key, false), collector);
    List<Change> changes = OfferRows.collect(tx, collector, BATCH);
    int open = plan.isCheck() ? OfferRows.countOpen(tx, storedSinks(), collector) : 0;
    return new Result(put, withdrawn, changes, open);
  }

  private Set<String> storedSinks() {
    return stored.keySet().stream().map(OfferKey::sink).collect(Collectors.toSet());
  }

  private void apply(Plan plan, Result result) {
    plan.abandon().forEach(toAbandon::remove);
    Set<OfferKey> accepted = Set.copyOf(result.put());
    for (Offer offer : plan.put()) {
      OfferKey key = OfferKey.of(offer);
      if (doubted.remove(key)) {
        // Its lease may be lost. If it is not, it is reported again.
        board.report(new OfferEvent.Returned(offer));
      }
      if (accepted.contains(key)) {
        signals.offered(offer.address());
      } else if (toWithdraw.containsKey(key)) {
        forget(key);
        board.report(new OfferEvent.Withdrawn(offer));
      } else {
        forget(key);
        // Counted from the first, or a trickle of refusals would keep all of them waiting.
        refusedAt = refused.isEmpty() ? System.nanoTime() : refusedAt;
        refused.put(offer.number(), offer);
      }
    }
    if (!accepted.isEmpty() || !result.changes().isEmpty() || !plan.abandon().isEmpty()) {
      onStored.run();
    }
    plan.withdraw().forEach(toWithdraw::remove);
    for (OfferKey key : result.withdrawn()) {
      Offer offer = stored.get(key);
      if (offer != null) {
        forget(key);
        board.report(new OfferEvent.Withdrawn(offer));
      }
    }
    result.changes().forEach(this::report);
    if (plan.isCheck()) {
      checkedAt = System.nanoTime();
      if (result.open() < stored.size()) {
        doubted.addAll(stored.keySet());
      }
    }
  }

  private void report(Change change) {
    Offer offer = stored.get(change.key());
    if (offer == null) {
      return;
    }
    DeliveryOutcome outcome = change.outcome();
    if (outcome != null) {
      forget(change.key());
      long nanos = change.lasted().toNanos();
      board.report(new OfferEvent.Ended(offer, change.attempt(), outcome, nanos, () -> {}));
    } else if (change.isLeased()) {
      board.report(new OfferEvent.Leased(offer));
    } else {
      signals.offered(offer.address());
      board.report(new OfferEvent.Returned(offer));
    }
  }

  private void forget(OfferKey key) {
    stored.remove(key);
    doubted.remove(key);
    toWithdraw.remove(key);
  }
}
