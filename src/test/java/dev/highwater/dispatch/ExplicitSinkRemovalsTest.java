package dev.highwater.dispatch;

import static dev.highwater.dispatch.DispatchRig.START;
import static dev.highwater.dispatch.DispatchRig.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.hook.Delivery;
import dev.highwater.hook.SourceRef;
import dev.highwater.queue.NewlyDueCount;
import dev.highwater.store.ColumnFamily;
import dev.highwater.store.StoreBatch;
import dev.highwater.store.StoreException;
import dev.highwater.store.codec.HookKeyCodec;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Pending deliveries of removed sinks. */
class ExplicitSinkRemovalsTest {
  private static final String REMOVED = "the sink was removed from its source";
  private static final SourceRef SHOP = SourceRef.of("shop");

  @AutoClose private final DispatchRig rig = new DispatchRig();

  private void assertDead(int sinkId, long seq, int attempts) {
    Delivery delivery = rig.rows.delivery(seq, sinkId);
    assertThat(delivery.state()).isEqualTo(Delivery.State.DEAD);
    assertThat(delivery.lastError()).isEqualTo(REMOVED);
    assertThat(delivery.attempts()).isEqualTo(attempts);
  }

  /** A sink with a hook that has failed once and is due again in five seconds. */
  private FakeSink sinkWithPendingRetry() throws StoreException {
    FakeSink sink = rig.sink("default", "shop", "main", "retry.delays", "5s");
    sink.respondWith(FakeSink.fails());
    rig.start();
    rig.accept("default", "shop", 1);
    eventually().untilAsserted(() -> assertThat(rig.writtenSeqs()).containsExactly(1L));
    return sink;
  }

  @Test
  void omittedSinkIsRemovedWhileOthersContinue() throws StoreException {
    FakeSink stays = rig.sink("default", "shop", "stays");
    FakeSink goes = rig.sink("default", "shop", "goes", "retry.delays", "5s");
    int id = rig.id("default", "shop", "goes");
    goes.respondWith(FakeSink.fails());
    rig.start();
    rig.accept("default", "shop", 1);
    eventually().untilAsserted(() -> assertThat(rig.writtenSeqs()).hasSize(2));

    rig.configured.removeSink("default", "shop", "goes");
    rig.install("default", "shop");
    rig.accept("default", "shop", 1);

    eventually().untilAsserted(() -> assertThat(rig.rows.due()).isEmpty());
    assertThat(stays.attempts()).isEqualTo(2);
    assertDead(id, 1, 1);
    assertThat(goes.closeCount()).isEqualTo(1);
    assertThat(rig.dispatcher().stats().sinks()).extracting(SinkStats::sink).containsOnly("stays");
    assertThat(rig.changes).last().isEqualTo("-default/shop/goes");
  }

  @Test
  void removalDeadLettersPendingDeliveriesWithAReason() throws StoreException {
    FakeSink sink = sinkWithPendingRetry();
    int id = rig.id("default", "shop", "main");
    sink.hang();
    rig.accept("default", "shop", 300);
    eventually().untilAsserted(() -> assertThat(sink.running()).isEqualTo(16));
    SinkStats stats = rig.stats("default", "shop", "main");

    rig.dispatcher().remove(SHOP);

    eventually().untilAsserted(() -> assertThat(rig.rows.due()).hasSize(16));
    assertDead(id, 1, 1);
    assertDead(id, 301, 0);
    assertThat(rig.rows.dead()).contains(new HookKeyCodec.Position(id, START, 301));
    assertThat(sink.isClosed()).isFalse();
    assertThat(rig.dispatcher().stats().sinks()).isEmpty();

    // The running attempts fail and are not retried.
    sink.release();
    eventually().untilAsserted(() -> assertThat(rig.rows.due()).isEmpty());
    eventually().untilAsserted(() -> assertThat(stats.pending()).isZero());
    assertDead(id, 2, 1);
    assertThat(stats.dead()).isEqualTo(301);
    assertThat(stats.pendingBytes()).isZero();
    assertThat(sink.attempts()).isEqualTo(17);
    eventually().untilAsserted(() -> assertThat(sink.closeCount()).isEqualTo(1));
    assertThat(sink.wasClosedWhileRunning()).isFalse();
  }

  @Test
  void otherSinksDeliverDuringALargeRemoval() throws StoreException {
    int rows = 20_000;
    FakeSink removed = rig.sink("default", "shop", "main");
    rig.sink("default", "gate", "main");
    rig.sink("default", "bank", "main");
    int id = rig.id("default", "shop", "main");
    removed.hang();
    for (int i = 0; i < rows / 200; i++) {
      rig.apply("default", "shop", 200, 0);
    }
    rig.mark(rows, START);
    rig.start();
    eventually().untilAsserted(() -> assertThat(removed.running()).isEqualTo(16));
    // Make the dispatch thread see the removal and the other hooks together.
    var gate = new CountDownLatch(1);
    rig.store.onceAfterScanOpened(() -> DispatchRig.await(gate));
    rig.accept("default", "gate", 1);
    rig.dispatcher().remove(SHOP);
    List<Long> others = rig.accept("default", "bank", 100);
    gate.countDown();

    eventually().untilAsserted(() -> assertThat(rig.rows.dead()).hasSize(rows - 16));
    List<Long> written = rig.writtenSeqs();
    assertThat(written).containsAll(others);
    long before =
        written.subList(0, written.indexOf(others.getLast())).stream()
            .filter(seq -> seq <= rows)
            .count();
    assertThat(before)
        .as("dead letters written before the other sink finished")
        .isLessThan(rows / 2);
    assertThat(rig.rows.due()).allMatch(row -> row.sinkId() == id).hasSize(16);
  }

  @Test
  void hookArrivingAfterRemovalIsDeadLettered() throws StoreException {
    FakeSink sink = rig.sink("default", "shop", "main");
    int id = rig.id("default", "shop", "main");
    rig.start();
    rig.dispatcher().remove(SHOP);
    eventually().untilAsserted(() -> assertThat(sink.isClosed()).isTrue());

    rig.accept("default", "shop", 1);

    eventually().untilAsserted(() -> assertThat(rig.rows.due()).isEmpty());
    assertDead(id, 1, 0);
    assertThat(sink.attempts()).isZero();
  }

  @Test
  void orphansAreDeadLetteredOnRequest() throws StoreException {
    rig.sink("default", "shop", "main");
    FakeSink other = rig.sink("default", "bank", "main");
    int id = rig.id("default", "shop", "main");
    rig.apply("default", "shop", 2, 10);
    rig.mark(2, START);
    rig.configured.startWithout(SHOP);
    rig.start();
    assertThat(rig.dispatcher().stats().orphaned()).isEqualTo(2);

    rig.dispatcher().deadLetterOrphans(SHOP, List.of("main"));
    rig.dispatcher().deadLetterOrphans(SourceRef.of("bank"), List.of("main"));
    rig.accept("default", "bank", 1);

    eventually().untilAsserted(() -> assertThat(rig.rows.due()).isEmpty());
    assertDead(id, 1, 0);
    assertDead(id, 2, 0);
    assertThat(rig.dispatcher().stats().orphaned()).isZero();
    assertThat(other.seqs()).as("an active sink is unaffected").containsExactly(3L);
  }

  @Test
  void unsyncedRowsAreNotDeadLettered() throws StoreException {
    rig.sink("default", "shop", "main");
    rig.sink("default", "bank", "main");
    int id = rig.id("default", "shop", "main");
    rig.start();
    rig.dispatcher().remove(SHOP);
    rig.apply("default", "shop", 1, 10);
    rig.mark(1, START);
    rig.apply("default", "shop", 1, 10);
    rig.dispatcher().durable(List.of(new NewlyDueCount(id, 1, 10)), START);
    eventually().untilAsserted(() -> assertThat(rig.rows.dead()).hasSize(1));
    assertThat(rig.rows.due()).containsExactly(new HookKeyCodec.Position(id, START, 2));

    rig.sync("default", "shop", 1, 10);

    eventually().untilAsserted(() -> assertThat(rig.rows.due()).isEmpty());
    assertThat(rig.rows.dead()).hasSize(2);
  }

  @Test
  void reinstalledSinkDelivers() throws StoreException {
    sinkWithPendingRetry();
    int id = rig.id("default", "shop", "main");
    rig.dispatcher().remove(SHOP);
    eventually().untilAsserted(() -> assertThat(rig.rows.dead()).hasSize(1));

    FakeSink again = rig.sink("default", "shop", "main");
    rig.install("default", "shop");
    rig.accept("default", "shop", 2);

    eventually().untilAsserted(() -> assertThat(rig.rows.due()).isEmpty());
    assertThat(again.seqs()).containsExactlyInAnyOrder(2L, 3L);
    assertDead(id, 1, 1);
    SinkStats stats = rig.stats("default", "shop", "main");
    eventually().untilAsserted(() -> assertThat(stats.delivered()).isEqualTo(2));
    assertThat(stats.dead()).isEqualTo(1);
    assertThat(stats.pending()).isZero();
  }

  @Test
  void reinstallDuringARemovalScanSavesItsRows() throws StoreException {
    rig.sink("default", "shop", "main");
    rig.start();
    rig.dispatcher().remove(SHOP);
    FakeSink again = rig.sink("default", "shop", "main");
    // Reinstall while the rows are being read for dead-lettering.
    rig.store.onceAfterScanOpened(() -> rig.install("default", "shop"));

    rig.accept("default", "shop", 3);

    eventually().untilAsserted(() -> assertThat(rig.rows.due()).isEmpty());
    assertThat(rig.rows.dead()).isEmpty();
    assertThat(again.seqs()).containsExactlyInAnyOrder(1L, 2L, 3L);
  }

  @Test
  void retryReadDuringRemovalIsNotSentEarlyAfterReinstall() throws StoreException {
    sinkWithPendingRetry();
    int id = rig.id("default", "shop", "main");
    rig.store.makeUnreadable(HookKeyCodec.delivery(1, id));
    long failed = rig.store.failedReads();
    rig.dispatcher().remove(SHOP);
    eventually().untilAsserted(() -> assertThat(rig.store.failedReads()).isGreaterThan(failed));

    FakeSink again = rig.sink("default", "shop", "main");
    rig.install("default", "shop");
    rig.store.makeReadable();
    rig.accept("default", "shop", 1);
    eventually().untilAsserted(() -> assertThat(rig.writtenSeqs()).containsExactly(1L, 2L));
    assertThat(rig.rows.due()).containsExactly(new HookKeyCodec.Position(id, START + 5000, 1));

    rig.advance(Duration.ofSeconds(5));
    eventually().untilAsserted(() -> assertThat(rig.rows.due()).isEmpty());
    assertThat(again.seqs()).containsExactly(2L, 1L);
    assertThat(again.attemptNumbers()).containsExactly(1, 2);
  }

  @Test
  void unreadableAttemptCountIsNotTreatedAsZero() throws StoreException {
    sinkWithPendingRetry();
    int id = rig.id("default", "shop", "main");
    FakeSink other = rig.sink("default", "bank", "main");
    rig.install("default", "bank");
    rig.store.makeUnreadable(HookKeyCodec.delivery(1, id));
    long failed = rig.store.failedReads();
    rig.dispatcher().remove(SHOP);
    eventually().untilAsserted(() -> assertThat(rig.store.failedReads()).isGreaterThan(failed));

    rig.accept("default", "bank", 1);
    eventually().untilAsserted(() -> assertThat(other.attempts()).isEqualTo(1));
    assertThat(rig.rows.dead()).isEmpty();

    rig.store.makeReadable();
    eventually().untilAsserted(() -> assertThat(rig.rows.dead()).hasSize(1));
    assertDead(id, 1, 1);
  }

  @Test
  void boundsUnwrittenDeadLetters() throws StoreException {
    FakeSink sink = rig.sink("default", "shop", "main");
    FakeSink other = rig.sink("default", "bank", "main");
    sink.hang();
    rig.start();
    rig.accept("default", "shop", 2_000);
    eventually().untilAsserted(() -> assertThat(sink.running()).isEqualTo(16));
    rig.setWritable(false);
    rig.dispatcher().remove(SHOP);
    eventually()
        .untilAsserted(() -> assertThat(rig.dispatcher().stats().unwritten()).isEqualTo(512));

    rig.accept("default", "bank", 1);
    eventually().untilAsserted(() -> assertThat(other.attempts()).isEqualTo(1));
    eventually()
        .untilAsserted(() -> assertThat(rig.dispatcher().stats().unwritten()).isEqualTo(513));

    rig.setWritable(true);
    rig.dispatcher().resumed();
    eventually().untilAsserted(() -> assertThat(rig.rows.dead()).hasSize(2_000 - 16));
  }

  @Test
  void dueRowRestoredByAFenceIsDeadLetteredAgain() throws StoreException {
    sinkWithPendingRetry();
    int id = rig.id("default", "shop", "main");
    rig.dispatcher().remove(SHOP);
    eventually().untilAsserted(() -> assertThat(rig.rows.due()).isEmpty());

    rig.fence();
    var batch = new StoreBatch();
    batch.put(ColumnFamily.INDEX, HookKeyCodec.due(id, START + 5000, 1), HookKeyCodec.number(10));
    rig.write(batch);
    rig.resume(List.of(), "default", "shop");

    eventually().untilAsserted(() -> assertThat(rig.rows.due()).isEmpty());
    assertDead(id, 1, 1);
  }

  @Test
  void interruptedRemovalResumesAtStartup() throws StoreException {
    FakeSink sink = rig.sink("default", "shop", "main");
    rig.sink("default", "bank", "main");
    int shop = rig.id("default", "shop", "main");
    int bank = rig.id("default", "bank", "main");
    rig.apply("default", "shop", 300, 10);
    rig.apply("default", "bank", 5, 10);
    rig.mark(305, START);
    rig.configured.removeSource("default", "shop");
    rig.configured.removeSource("default", "bank");

    Dispatcher dispatcher = rig.start((source, name) -> source.equals(SHOP));

    eventually().untilAsserted(() -> assertThat(rig.rows.dead()).hasSize(300));
    assertDead(shop, 300, 0);
    assertThat(rig.rows.due()).hasSize(5).allMatch(row -> row.sinkId() == bank);
    assertThat(dispatcher.stats().orphaned()).isEqualTo(5);
    assertThat(dispatcher.stats().sinks()).isEmpty();
    assertThat(sink.attempts()).isZero();

    FakeSink again = rig.sink("default", "shop", "main");
    rig.install("default", "shop");
    rig.accept("default", "shop", 1);
    eventually().untilAsserted(() -> assertThat(again.attempts()).isEqualTo(1));
  }
}
