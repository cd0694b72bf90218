package dev.highwater.task;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.highwater.body.LazyDecodedBody;
import dev.highwater.hook.Headers;
import dev.highwater.hook.SourceRef;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("fast")
class CostlyWorkPoolTest {
  private static final SourceRef SHOP = new SourceRef("a", "shop");
  private static final SourceRef MAIL = new SourceRef("a", "mail");
  private static final SourceRef CHAT = new SourceRef("a", "chat");
  private static final SourceRef OF_OTHER_TENANT = new SourceRef("b", "shop");
  private static final int LARGE = 100_000;

  private final CostlyWorkPool pool = new CostlyWorkPool("test", 1, 4 << 20);
  private final CompletableFuture<Boolean> finish = new CompletableFuture<>();
  private final LinkedBlockingQueue<SourceRef> started = new LinkedBlockingQueue<>();

  @AfterEach
  void finishWork() {
    finish.complete(true);
  }

  @Test
  void anOrdinaryHookStaysOnItsThreadWhileItsSourceIsAtItsCap() throws Exception {
    submit(SHOP, LARGE);
    Thread caller = Thread.currentThread();

    assertThat(runAtOnce(SHOP, body(25_000), Thread::currentThread)).isSameAs(caller);
    assertThat(pool.parse(SHOP, body(25_000), Thread::currentThread)).isSameAs(caller);
  }

  @Test
  void aSmallBodyWithVeryManyValuesIsParsedInThePool() {
    byte[] batch = Collections.nCopies(3_000, 1).toString().getBytes(UTF_8);
    var body = new LazyDecodedBody(Headers.none(), batch);

    assertThat(pool.parse(SHOP, body, Thread::currentThread).getName())
        .startsWith("highwater-test-");
  }

  @Test
  void aBurstLeavesThreadsToOtherSourcesAndTenants() throws Exception {
    for (int i = 0; i < 5; i++) {
      submit(SHOP, LARGE);
    }
    assertThat(canStart(SHOP, LARGE)).isFalse();
    assertThat(canStart(MAIL, LARGE)).isTrue();

    submit(MAIL, LARGE);
    assertThat(canStart(CHAT, LARGE)).isFalse();
    assertThat(canStart(OF_OTHER_TENANT, LARGE)).isTrue();
  }

  @Test
  void aSourceThatWaitsForItsTenantPassesTheBurstsOfTheOthers() throws Exception {
    var first = new CompletableFuture<Boolean>();
    var _ = submit(SHOP, LARGE, () -> started.add(SHOP) && first.join());
    submit(SHOP, LARGE);
    submit(MAIL, LARGE);
    submit(CHAT, LARGE);
    await().until(() -> started.size() == 2);
    started.clear();

    first.complete(true);

    assertThat(started.take()).isEqualTo(CHAT);
  }

  @Test
  void bodiesOfMegabytesRunTogetherOnlyIfTheyFit() {
    submit(SHOP, 2 << 20);
    assertThat(canStart(MAIL, 2 << 20)).isTrue();
    assertThat(canStart(MAIL, 3 << 20)).isFalse();

    submit(MAIL, 8 << 20);
    assertThat(canStart(CHAT, 1 << 20)).isTrue();

    finish.complete(true);
    await().until(() -> started.contains(MAIL));
  }

  @Test
  void workThatWaitsForAServerHoldsNoThreadAndGetsTheResult() throws Exception {
    var waits = new AtomicInteger();
    var waiter = new CompletableFuture<Thread>();
    Supplier<Boolean> fetch =
        () ->
            waits.incrementAndGet() > 0 && waiter.complete(Thread.currentThread()) && finish.join();
    FutureTask<Boolean> request =
        submit(SHOP, LARGE, () -> CostlyWorkPool.awaitOffPool("key", fetch));

    assertThat(waiter.get().getName()).doesNotStartWith("highwater-test-");
    assertThat(canStart(SHOP, LARGE)).isTrue();

    finish.complete(true);
    assertThat(request.get()).isTrue();
    assertThat(waits).hasValue(1);
  }

  @Test
  void aFailureReachesTheCallerAndFreesTheThread() {
    var failure = new IllegalArgumentException();
    Supplier<Boolean> failing =
        () -> {
          throw failure;
        };

    assertThatThrownBy(() -> pool.run(SHOP, 0, failing)).isSameAs(failure);
    assertThat(canStart(SHOP, LARGE)).isTrue();
  }

  @Test
  void workInThePoolMayUseThePool() throws Exception {
    assertThat(runAtOnce(SHOP, body(LARGE), () -> pool.parse(SHOP, body(LARGE), () -> "ran")))
        .isEqualTo("ran");
  }

  @Test
  void aSourceUsesThePoolWhileItsBatchesAreLong() throws Exception {
    LazyDecodedBody batch = body(2_000);
    batch.countEvents(1_000);

    assertThat(runAtOnce(SHOP, batch, CostlyWorkPool::isPoolThread)).isFalse();
    assertThat(runAtOnce(SHOP, body(2_000), CostlyWorkPool::isPoolThread)).isTrue();
    assertThat(runAtOnce(SHOP, body(2_000), CostlyWorkPool::isPoolThread)).isFalse();
  }

  /** Returns when the work has its permits or waits for one. It runs until the test's end. */
  private void submit(SourceRef source, int bytes) {
    var _ = submit(source, bytes, () -> started.add(source) && finish.join());
  }

  private FutureTask<Boolean> submit(SourceRef source, int bytes, Supplier<Boolean> work) {
    var task = new FutureTask<>(() -> pool.run(source, bytes, work));
    Thread caller = Thread.ofPlatform().daemon().start(task);
    await().until(() -> BusyPool.isWaiting(caller));
    return task;
  }

  private boolean canStart(SourceRef source, int bytes) {
    try {
      return runAtOnce(source, body(bytes), () -> true);
    } catch (TimeoutException _) {
      return false;
    }
  }

  private <T> T runAtOnce(SourceRef source, LazyDecodedBody body, Supplier<T> work)
      throws TimeoutException {
    return pool.runForRequest(source, body, false, Duration.ZERO, work);
  }

  private static LazyDecodedBody body(int bytes) {
    return new LazyDecodedBody(Headers.none(), new byte[bytes]);
  }
}
