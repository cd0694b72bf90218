package dev.highwater.pull;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.highwater.dispatch.PullAddress;
import dev.highwater.hook.SourceRef;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** With 16 connections, four calls may wait. */
@Tag("fast")
class LeaseWaiterTest {
  private static final LeaseBoard EMPTY_BOARD =
      (LeaseBoard)
          Proxy.newProxyInstance(
              LeaseBoard.class.getClassLoader(),
              new Class<?>[] {LeaseBoard.class},
              (_, _, _) -> Duration.ofMillis(50));

  private final OfferSignals signals = new OfferSignals();
  private volatile boolean hasTenants;
  private volatile boolean isPresent = true;
  private String refusal = "";
  private final LeaseWaiter waiter =
      new LeaseWaiter(EMPTY_BOARD, signals, () -> 16, () -> hasTenants);

  @AfterEach
  void hangUp() {
    isPresent = false;
  }

  @Test
  void aSinkGetsHalfOfThePlaces() {
    assertThat(List.of(waits("a", "x"), waits("a", "x"), waits("a", "x")))
        .containsExactly(true, true, false);
    assertThat(List.of(waits("a", "y"), waits("a", "y"), waits("a", "z")))
        .containsExactly(true, true, false);
  }

  @Test
  void oneOfSeveralTenantsGetsHalfOfThePlaces() {
    hasTenants = true;

    assertThat(List.of(waits("a", "x"), waits("a", "y"), waits("a", "z")))
        .containsExactly(true, true, false);
    assertThat(List.of(waits("b", "x"), waits("b", "y"))).containsExactly(true, true);
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void aRefusalNamesTheLimitAndWhatRaisesItAndIsLoggedOnce(CapturedOutput log) {
    assertThat(Stream.generate(() -> waits("a", "x")).limit(4))
        .containsExactly(true, true, false, false);

    assertThat(refusal).contains("2 of them for one sink", "-Xmx");
    assertThat(log.getAll()).containsOnlyOnce(refusal);
  }

  private boolean waits(String tenant, String sink) {
    var checks = new AtomicInteger();
    var caller =
        new LeaseWaiter.Caller() {
          @Override
          public boolean isPresent() {
            checks.incrementAndGet();
            return isPresent;
          }

          @Override
          public List<Lease> tryLease() {
            return List.of();
          }
        };
    var address = new PullAddress(new SourceRef(tenant, "shop"), sink);
    long deadline = System.nanoTime() + Duration.ofHours(1).toNanos();
    var call = new FutureTask<>(() -> waiter.await(address, deadline, caller));
    Thread.startVirtualThread(call);
    await().until(() -> call.isDone() || checks.get() > 0);
    if (call.isDone() && call.exceptionNow() instanceof PullRefusal refused) {
      refusal = refused.problem().detail();
      return false;
    }
    return true;
  }
}
