package dev.highwater.sink.postgres;

import dev.highwater.body.LazyDecodedBody;
import dev.highwater.sink.AttemptTimeout;
import dev.highwater.sink.ConnectionErrors;
import dev.highwater.sink.DeliveryAttempt;
import dev.highwater.sink.DeliveryOutcome;
import dev.highwater.sink.EventReader;
import dev.highwater.sink.MessageClass;
import dev.highwater.sink.SharedConnections;
import dev.highwater.sink.Sink;
import dev.highwater.sink.SinkAttemptBounds;
import dev.highwater.sink.SinkFactoryInput;
import dev.highwater.task.CostlyWorkPool;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Inserts a row for each delivery, which is delivered once the row's transaction has committed.
 *
 * <p>The attempt's thread builds the row and then only waits. A timeout retires the shared
 * connection, since a slow server looks the same as a dead one. The row may still be committed, and
 * its unique key then keeps the retry from adding another.
 *
 * <p>A row that a trigger or a lock holds up moves to the connection for slow rows, and has the
 * rest of its time there.
 */
final class PostgresSink implements Sink {
  private final SinkFactoryInput spec;
  private final Duration timeout;
  private final SharedConnections<PostgresEndpoint, BatchWriter>.Membership endpoint;

  PostgresSink(
      SinkFactoryInput spec,
      Duration timeout,
      SharedConnections<PostgresEndpoint, BatchWriter>.Membership endpoint) {
    this.spec = spec;
    this.timeout = timeout;
    this.endpoint = endpoint;
  }

  @Override
  public DeliveryOutcome deliver(DeliveryAttempt attempt) throws InterruptedException {
    EventReader.Event event = spec.events().read(attempt.received());
    InboxRow row =
        CostlyWorkPool.ATTEMPTS.parse(
            attempt.received().source(),
            LazyDecodedBody.of(attempt.received()),
            () -> InboxRow.of(spec, attempt, event));
    Duration allowed = AttemptTimeout.forSize(timeout, row.size());
    long deadline = System.nanoTime() + allowed.toNanos();
    var unanswered = new AtomicInteger();
    try {
      DeliveryOutcome outcome = write(row, MessageClass.ofSize(row.size()), deadline, unanswered);
      if (outcome.equals(BatchWriter.TOO_SLOW)) {
        outcome = write(row, MessageClass.ISOLATED, deadline, unanswered);
      }
      return outcome.unsentIf(unanswered.get() == 0);
    } catch (TimeoutException e) {
      return new DeliveryOutcome.Transient(ConnectionErrors.timedOut(allowed), null)
          .unsentIf(unanswered.get() == 0);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      return PostgresErrors.connectionFailure(e.getCause()).unsentIf(unanswered.get() == 0);
    }
  }

  /** Counts in {@code unanswered} each time that the row may have been committed unnoticed. */
  private DeliveryOutcome write(
      InboxRow row, MessageClass rows, long deadline, AtomicInteger unanswered)
      throws InterruptedException, TimeoutException, ExecutionException {
    // A connection often ends unnoticed while it is idle, which should not cost an attempt.
    for (boolean mayReconnect = true; ; mayReconnect = false) {
      try (var loan = endpoint.borrow(rows, Duration.ofNanos(deadline - System.nanoTime()))) {
        var result =
            loan.connection().submit(row, timeout, deadline, rows == MessageClass.ISOLATED);
        try {
          return result.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
          unanswered.incrementAndGet();
          loan.discard();
          throw e;
        } catch (ExecutionException e) {
          unanswered.incrementAndGet();
          loan.discard();
          if (!mayReconnect) {
            throw e;
          }
        } finally {
          // Withdraws the row if it has not been sent yet.
          result.cancel(false);
        }
      }
    }
  }

  @Override
  public SinkAttemptBounds bounds() {
    return SinkAttemptBounds.of(timeout);
  }

  @Override
  public void close() {
    endpoint.close();
  }
}
