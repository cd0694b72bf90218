package dev.highwater.sink.postgres;

import dev.highwater.sink.AttemptTimeout;
import dev.highwater.sink.DeliveryOutcome;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Commits the rows that wait, one batch at a time. Rows gather while a commit is under way, so a
 * lone row never waits for others. A second connection would gain little, because PostgreSQL
 * commits transactions that notify one after the other.
 *
 * <p>Any thread may submit. One virtual thread owns the table and its connection. The queue holds
 * the rows of running attempts, which dispatch bounds in number and bytes.
 */
final class BatchWriter {
  /** An insert does not notice that its table has become unlogged. */
  private static final Duration RECHECK_AFTER = Duration.ofSeconds(5);

  static final int MAX_ROWS = 500;

  /** A row that is larger goes alone. */
  static final long MAX_BYTES = 4 << 20;

  /** The result of a row that did not finish in its turn. Submit it again as a slow one. */
  static final DeliveryOutcome TOO_SLOW = new DeliveryOutcome.Transient("the row is slow", null);

  private static final int TURNS_PER_TIMEOUT = 60;
  private static final Duration MIN_TURN = Duration.ofMillis(100);

  /** Each step towards a slow row costs a turn. With this many parts there are at most three. */
  private static final int PARTS_OF_A_SLOW_BATCH = 32;

  private static final DeliveryOutcome COMMITTED = new DeliveryOutcome.Delivered("row committed");

  private final InboxTable table;
  private final GuardedSocket socket;
  private final BooleanSupplier isHostInUse;
  private final BlockingQueue<Pending> queue = new LinkedBlockingQueue<>();
  private final Thread thread =
      Thread.ofVirtual().name("highwater-postgres-writer").unstarted(this::run);
  private volatile boolean isOpen = true;

  /** Owned by the thread. */
  private boolean isTableChecked;

  private long checkedAt;
  private final long openedAt = System.nanoTime();

  /** Whether a name or privilege has failed since the last commit. */
  private boolean isSchemaInDoubt;

  private record Pending(
      InboxRow row,
      Duration timeout,
      long deadline,
      boolean isSlow,
      CompletableFuture<DeliveryOutcome> result) {}

  private BatchWriter(InboxTable table, GuardedSocket socket, BooleanSupplier isHostInUse) {
    this.table = table;
    this.socket = socket;
    this.isHostInUse = isHostInUse;
  }

  static BatchWriter start(InboxTable table, GuardedSocket socket, BooleanSupplier isHostInUse) {
    var writer = new BatchWriter(table, socket, isHostInUse);
    writer.thread.start();
    return writer;
  }

  /**
   * Queues a row. The result fails if the connection has become useless, and the row may then have
   * been committed or not. Cancel it to withdraw the row.
   *
   * @param timeout the sink's setting
   * @param deadline by {@link System#nanoTime}
   * @param isSlow whether the row goes alone and may take all its time
   */
  CompletableFuture<DeliveryOutcome> submit(
      InboxRow row, Duration timeout, long deadline, boolean isSlow) {
    var pending = new Pending(row, timeout, deadline, isSlow, new CompletableFuture<>());
    queue.add(pending);
    if (!isOpen) {
      // The thread may have emptied the queue for the last time.
      pending.result.completeExceptionally(new EOFException());
    }
    return pending.result;
  }

  boolean isOpen() {
    return isOpen;
  }

  /** Ends the thread, also in the middle of a statement. */
  void close() {
    thread.interrupt();
  }

  private void run() {
    List<Pending> batch = new ArrayList<>();
    Throwable failure = new EOFException();
    try {
      while (true) {
        takeBatch(batch);
        if (needsNewLogin()) {
          table.logOut();
          return;
        }
        write(batch);
        batch.clear();
      }
    } catch (InterruptedException e) {
      table.logOut();
    } catch (SQLException | RuntimeException | Error e) {
      failure = e;
    } finally {
      isOpen = false;
      queue.drainTo(batch);
      for (Pending pending : batch) {
        pending.result.completeExceptionally(failure);
      }
      try {
        socket.close();
      } catch (IOException e) {
        // Nothing else could release it.
      }
    }
  }

  /** A corrected {@code search_path} of the role or database applies only to a new session. */
  private boolean needsNewLogin() {
    return isSchemaInDoubt && System.nanoTime() - openedAt > RECHECK_AFTER.toNanos();
  }

  private void takeBatch(List<Pending> batch) throws InterruptedException {
    batch.add(queue.take());
    long bytes = batch.getFirst().row.size();
    for (Pending next = queue.peek(); next != null; next = queue.peek()) {
      bytes += next.row.size();
      if (batch.size() == MAX_ROWS || bytes > MAX_BYTES || next.isSlow || batch.getFirst().isSlow) {
        break;
      }
      batch.add(queue.remove());
    }
    // Batches of two nodes, or one that timed out and its retry, then cannot deadlock on their
    // keys.
    batch.sort(Comparator.comparing(pending -> pending.row.deliveryId()));
  }

  /** Gives each row its outcome, or throws if the connection is of no more use. */
  private void write(List<Pending> candidates) throws SQLException {
    List<Pending> batch = candidates.stream().filter(pending -> !pending.result.isDone()).toList();
    if (batch.isEmpty()) {
      return;
    }
    try {
      requireHostInUse();
      insert(batch);
      requireHostInUse();
      isSchemaInDoubt = false;
      complete(batch, COMMITTED);
    } catch (UnusableTableException e) {
      isSchemaInDoubt = true;
      complete(batch, e.outcome());
    } catch (SQLException e) {
      isSchemaInDoubt |= PostgresErrors.mayConcernTheSchema(e);
      if (PostgresErrors.needsNewConnection(e)) {
        throw e;
      } else if (PostgresErrors.isTimeout(e) && !batch.getFirst().isSlow) {
        if (batch.size() > 1) {
          writeInParts(batch, PARTS_OF_A_SLOW_BATCH);
        } else {
          complete(batch, TOO_SLOW);
        }
      } else if (!PostgresErrors.mayConcernOneRow(e)) {
        complete(batch, PostgresErrors.failure(e));
      } else if (batch.size() > 1) {
        writeInParts(batch, 2);
      } else {
        refuseOrReduce(batch.getFirst(), e);
      }
    }
  }

  /**
   * A pooler can hold a connection and its statement while its server is down. If the sink has
   * failed over meanwhile, the server that returns is a former primary, whose rows will be
   * discarded.
   */
  private void requireHostInUse() throws SQLException {
    if (!isHostInUse.getAsBoolean()) {
      throw new SQLException(new ProtocolException("the sink has moved to another host"));
    }
  }

  private void writeInParts(List<Pending> batch, int parts) throws SQLException {
    int rows = Math.ceilDiv(batch.size(), parts);
    for (int start = 0; start < batch.size(); start += rows) {
      write(batch.subList(start, Math.min(start + rows, batch.size())));
    }
  }

  private void insert(List<Pending> batch) throws SQLException, UnusableTableException {
    List<InboxRow> rows = batch.stream().map(Pending::row).toList();
    if (isTableChecked && System.nanoTime() - checkedAt < RECHECK_AFTER.toNanos()) {
      try {
        table.insert(rows, insertLimitsOf(batch));
        return;
      } catch (SQLException e) {
        if (!PostgresErrors.mayConcernTheSchema(e)) {
          throw e;
        }
        // The table may have been dropped or changed.
        isTableChecked = false;
      }
    }
    table.createOrCheck(limitsOf(batch));
    isTableChecked = true;
    checkedAt = System.nanoTime();
    table.insert(rows, insertLimitsOf(batch));
  }

  private void refuseOrReduce(Pending pending, SQLException failure) throws SQLException {
    InboxRow reduced =
        PostgresErrors.mayConcernAValue(failure)
            ? table.reduce(pending.row, limitsOf(List.of(pending)))
            : null;
    if (reduced == null) {
      pending.result.complete(PostgresErrors.refusal(failure));
    } else {
      write(
          List.of(
              new Pending(
                  reduced, pending.timeout, pending.deadline, pending.isSlow, pending.result)));
    }
  }

  /** The server gives up soon after the last attempt, so that abandoned sessions do not pile up. */
  private static InboxTable.Limits limitsOf(List<Pending> batch) {
    long now = System.nanoTime();
    long left = batch.stream().mapToLong(pending -> pending.deadline - now).max().orElseThrow();
    // Half, so that the attempt is still there to report the lock. Zero would mean no limit.
    long lockWait = Math.max(left / 2, TimeUnit.MILLISECONDS.toNanos(1));
    return new InboxTable.Limits(
        Duration.ofNanos(Math.max(left, 0)).plusSeconds(1), Duration.ofNanos(lockWait));
  }

  /** Rows that are not known to be slow get only a turn, since others wait behind them. */
  private static InboxTable.Limits insertLimitsOf(List<Pending> batch) {
    InboxTable.Limits whole = limitsOf(batch);
    if (batch.getFirst().isSlow) {
      return whole;
    }
    Duration timeout = Collections.min(batch.stream().map(Pending::timeout).toList());
    Duration turn = Collections.max(List.of(MIN_TURN, timeout.dividedBy(TURNS_PER_TIMEOUT)));
    // The server's timer also runs while the rows arrive.
    long bytes = batch.stream().mapToLong(pending -> pending.row.size()).sum();
    Duration statement = turn.plus(AttemptTimeout.transferTime(timeout, bytes));
    return new InboxTable.Limits(Collections.min(List.of(statement, whole.statement())), turn);
  }

  private static void complete(List<Pending> batch, DeliveryOutcome outcome) {
    batch.forEach(pending -> pending.result.complete(outcome));
  }
}
