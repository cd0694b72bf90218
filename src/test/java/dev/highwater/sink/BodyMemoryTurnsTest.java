package dev.highwater.sink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The budget holds three bodies of 8 MiB, each of another sink. */
@Tag("full")
class BodyMemoryTurnsTest {
  private static final int MIB = 1 << 20;
  private static final DeliveryOutcome FAILED = new DeliveryOutcome.Transient("failed", null, null);

  private final AtomicLong nanoTime = new AtomicLong();
  private final BodyMemoryBudget budget = new BodyMemoryBudget(32L * MIB, nanoTime::get);
  private final List<Attempt> attempts = new ArrayList<>();

  private record Attempt(AtomicBoolean started, CompletableFuture<DeliveryOutcome> response) {}

  @AfterEach
  void respond() {
    attempts.forEach(attempt -> attempt.response().complete(FAILED));
  }

  @Test
  void aWaitingSinkGoesBeforeTheNextBodyOfOneThatHadItsTurn() {
    BodyMemoryBudget.Share busy = budget.join("t");
    Attempt first = start(busy);
    start(budget.join("t"));
    start(budget.join("t"));
    Attempt second = start(busy);
    Attempt other = start(budget.join("t"));

    first.response().complete(FAILED);

    await().untilTrue(other.started());
    assertThat(second.started()).isFalse();
  }

  @Test
  void sinksThatHungLeaveRoomAndStillGetTheirTurn() throws InterruptedException {
    Attempt first = start(failedAfter(BodyMemoryBudget.HANG));
    start(failedAfter(BodyMemoryBudget.HANG));
    Attempt third = start(failedAfter(BodyMemoryBudget.HANG));
    assertThat(third.started()).isFalse();

    assertThat(start(failedAfter(Duration.ofMillis(5))).started()).isTrue();

    first.response().complete(FAILED);
    await().untilTrue(third.started());
  }

  @Test
  void smallBodiesOfHangingSinksDoNotStarveALargeOne() throws InterruptedException {
    BodyMemoryBudget.Share small = failedAfter(BodyMemoryBudget.HANG);
    start(failedAfter(BodyMemoryBudget.HANG));
    Attempt first = start(small, 1);
    Attempt large = start(failedAfter(BodyMemoryBudget.HANG));
    assertThat(start(small, 1).started()).isFalse();

    nanoTime.addAndGet(BodyMemoryBudget.HANG.toNanos());
    first.response().complete(FAILED);
    await().untilTrue(large.started());
  }

  private BodyMemoryBudget.Share failedAfter(Duration time) throws InterruptedException {
    BodyMemoryBudget.Share share = budget.join("t");
    share.holding(
        1,
        () -> {
          nanoTime.addAndGet(time.toNanos());
          return FAILED;
        });
    return share;
  }

  private Attempt start(BodyMemoryBudget.Share share) {
    return start(share, 8);
  }

  private Attempt start(BodyMemoryBudget.Share share, long mebibytes) {
    var attempt = new Attempt(new AtomicBoolean(), new CompletableFuture<>());
    attempts.add(attempt);
    BodyMemoryBudget.Sending sending =
        () -> {
          attempt.started().set(true);
          return attempt.response().join();
        };
    Thread thread =
        Thread.startVirtualThread(new FutureTask<>(() -> share.holding(mebibytes * MIB, sending)));
    await().until(() -> thread.getState() == Thread.State.WAITING);
    return attempt;
  }
}
