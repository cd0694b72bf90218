package dev.highwater.retention;

import static dev.highwater.queue.WritePathRig.SINK;
import static dev.highwater.queue.WritePathRig.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.highwater.hook.DedupeKey;
import dev.highwater.hook.Delivery;
import dev.highwater.hook.EventKey;
import dev.highwater.hook.Hook;
import dev.highwater.hook.HookHead;
import dev.highwater.hook.IntakeResult;
import dev.highwater.queue.ClockHistory;
import dev.highwater.queue.WritePathRig;
import dev.highwater.queue.command.Decision;
import dev.highwater.queue.command.ErasureDispatchLock;
import dev.highwater.queue.command.RedeliveryRetentionGuard;
import dev.highwater.queue.command.StaleReadDetector;
import dev.highwater.queue.command.WriteCommand;
import dev.highwater.queue.command.WriteCommandResult;
import dev.highwater.queue.rows.HookRows;
import dev.highwater.store.ColumnFamily;
import dev.highwater.store.StoreBatch;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreHandle;
import dev.highwater.store.codec.ClusterKeyCodec;
import dev.highwater.store.codec.DeliveryCodec;
import dev.highwater.store.codec.HookKeyCodec;
import dev.highwater.store.codec.RetentionIndexValue;
import dev.highwater.store.verify.StoreVerifier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.util.unit.DataSize;

/** Tests retention over the real write path with a controlled clock. */
@Tag("fast")
class RetentionSweeperTest {
  private static final Duration RETENTION_PERIOD = Duration.ofDays(3);
  private static final int OTHER_SINK = SINK + 1;

  @TempDir Path directory;

  private final RedeliveryRetentionGuard obligations = new RedeliveryRetentionGuard();
  private WritePathRig rig;
  private RetentionSweeper retention;

  private volatile long archived = Long.MAX_VALUE;
  private volatile boolean gaps;
  private long missed;

  @BeforeEach
  void open() throws StoreException {
    rig = WritePathRig.fresh(directory);
    retention = sweeperFor(rig, 1 << 20);
  }

  @AfterEach
  void close() {
    rig.close();
  }

  private RetentionSweeper sweeperFor(WritePathRig path, long maxBytes) {
    return new RetentionSweeper(
        new RetentionProperties(RETENTION_PERIOD, DataSize.ofBytes(maxBytes)),
        path.store,
        path.inspector,
        path.writer,
        obligations,
        new UnarchivedHookGuard() {
          @Override
          public long archivedUpTo() {
            return archived;
          }

          @Override
          public boolean mayDeleteUnarchived() {
            return gaps;
          }

          @Override
          public void recordDeletedUnarchived(long hooks) {
            missed += hooks;
          }
        });
  }

  @Test
  void stepOfTheClockDeletesNothingEarly() throws Exception {
    get(rig.submit("a"));
    delivered(only(), SINK);

    rig.clock.stepWall(RETENTION_PERIOD.multipliedBy(2));
    sweepUntilDone(RETENTION_PERIOD.minusSeconds(1));
    assertThat(rig.bodies()).containsExactly("a");

    sweepUntilDone(Duration.ofSeconds(3));
    assertThat(rig.bodies()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void keepsAnEnvelopeUntilItsLastPartIsDeleted(boolean overTheSizeLimit) throws Exception {
    String envelope = "e".repeat(overTheSizeLimit ? 2 << 20 : 1);
    Hook.Content first = rig.content(WritePathRig.SOURCE, "first", null, "POST");
    Hook.Content second = rig.content(WritePathRig.SOURCE, "second", null, "POST");
    get(rig.submit(WritePathRig.envelopeOf(first, envelope), new int[0]));
    get(rig.submit(first));
    get(rig.submit(second));
    rig.advance(Duration.ofHours(1));
    delivered(rig.hooks().get(1), SINK);

    for (int i = 0; i < 3; i++) {
      sweepUntilDone(RETENTION_PERIOD.plusSeconds(2));
      assertThat(rig.bodies()).containsExactly(envelope, "second");
    }
    assertThat(new StoreVerifier(rig.store, _ -> {}).run().faults()).isEmpty();

    delivered(rig.hooks().getLast(), SINK);
    sweepUntilDone(RETENTION_PERIOD.plusSeconds(2));
    sweepUntilDone(EnvelopeRetention.RECHECK_AFTER.plusSeconds(2));

    assertThat(rig.bodies()).isEmpty();
    assertThat(rig.rows(ColumnFamily.INDEX)).isZero();
    assertThat(retention.stats()).isEqualTo(new RetainedDataStats(0, 0, true, 3));
  }

  @Test
  void deletesAllRowsOfADeliveredHookAfterTheRetentionPeriod() throws Exception {
    EventKey indexed = new EventKey(1, 2).withType(3, 5);
    get(rig.submit(rig.content(WritePathRig.SOURCE, "a", null, "POST").with(indexed)));
    delivered(only(), SINK);

    sweepUntilDone(RETENTION_PERIOD.minusSeconds(1));
    assertThat(rig.bodies()).containsExactly("a");

    sweepUntilDone(Duration.ofSeconds(3));
    assertThat(rig.bodies()).isEmpty();
    assertThat(rig.rows(ColumnFamily.DELIVERIES)).isZero();
    assertThat(rig.rows(ColumnFamily.INDEX)).isZero();
    assertThat(retention.stats()).isEqualTo(new RetainedDataStats(0, 0, true, 1));
  }

  /** A legacy key counts only while the stored body can be compared. */
  @Test
  void defaultRetentionCoversTheWholeWindowOfALegacyKey() throws Exception {
    var defaults = new Binder(List.of()).bindOrCreate("retention", RetentionProperties.class);
    assertThat(defaults.delivered()).isGreaterThanOrEqualTo(RETENTION_PERIOD);
    Duration window = Duration.ofDays(3);
    byte[] legacy = {1};
    var original =
        (IntakeResult.Stored) get(rig.submit(keyed(new DedupeKey(legacy, window)), SINK));
    delivered(only(), SINK);

    sweepUntilDone(window.minusSeconds(1));

    assertThat(get(rig.submit(keyed(new DedupeKey(new byte[] {2}, window, legacy)), SINK)))
        .isEqualTo(new IntakeResult.Duplicate(original.id()));
  }

  private Hook.Content keyed(DedupeKey key) {
    Hook.Content hook = rig.content(WritePathRig.SOURCE, "a", null, "POST");
    return new Hook.Content(
        hook.id(),
        hook.source(),
        hook.method(),
        hook.target(),
        hook.headers(),
        hook.body(),
        hook.receivedAt(),
        hook.verification(),
        hook.client(),
        key);
  }

  @Test
  void keepsAHookPendingForAnotherSink() throws Exception {
    get(rig.submit(rig.content(WritePathRig.SOURCE, "a", null, "POST"), SINK, OTHER_SINK));
    Hook hook = only();
    delivered(hook, SINK);

    sweepUntilDone(RETENTION_PERIOD.multipliedBy(10));
    assertThat(rig.bodies()).containsExactly("a");

    delivered(hook, OTHER_SINK);
    sweepUntilDone(RETENTION_PERIOD.minusSeconds(1));
    assertThat(rig.bodies()).as("retention counts from the last delivery").containsExactly("a");
    sweepUntilDone(Duration.ofSeconds(3));
    assertThat(rig.bodies()).isEmpty();
  }

  @Test
  void retentionPeriodStartsAtTheLastDelivery() throws Exception {
    get(rig.submit(rig.content(WritePathRig.SOURCE, "a", null, "POST"), SINK, OTHER_SINK));
    Hook hook = only();
    delivered(hook, SINK);
    rig.advance(RETENTION_PERIOD.dividedBy(2));
    delivered(hook, OTHER_SINK);

    sweepUntilDone(RETENTION_PERIOD.minusSeconds(1));
    assertThat(rig.bodies()).containsExactly("a");

    sweepUntilDone(Duration.ofSeconds(3));
    assertThat(rig.bodies()).isEmpty();
    assertThat(rig.rows(ColumnFamily.INDEX)).isZero();
    assertThat(retention.stats()).isEqualTo(new RetainedDataStats(0, 0, true, 1));
  }

  @Test
  void staleRowOfAnErasedHookLeavesItsRestoredCopyAlone() throws Exception {
    get(rig.submit("a"));
    Hook gone = only();
    delivered(gone, SINK);
    var erasure =
        new HookEraser(
            rig.store, rig.inspector, rig.writer, new ErasureDispatchLock(), deliveries -> {});
    erasure.eraseById(gone.content().id());
    get(rig.submit(gone.content()));
    Hook back = only();

    sweepUntilDone(RETENTION_PERIOD.plusSeconds(5));

    assertThat(rig.bodies()).containsExactly("a");
    try (StoreHandle handle = rig.store.acquire()) {
      assertThat(handle.get(ColumnFamily.INDEX, HookKeyCodec.byId(back.content().id())))
          .isEqualTo(HookKeyCodec.number(back.seq()));
    }
  }

  @Test
  void concurrentErasuresEraseOnceAndLeaveARestoredCopyAlone() throws Exception {
    get(rig.submit("a"));
    Hook hook = only();
    var found = List.of(IndexKeysToErase.of(HookHead.of(hook)));
    var first = new EraseWriteCommand(found, new ErasureDispatchLock(), ClockHistory.NONE);
    var second = new EraseWriteCommand(found, new ErasureDispatchLock(), ClockHistory.NONE);

    var firstErased = rig.writer.submit(first).get(60, SECONDS).orElseThrow(AssertionError::new);
    get(rig.submit(hook.content()));
    var secondErased = rig.writer.submit(second).get(60, SECONDS).orElseThrow(AssertionError::new);

    assertThat(firstErased.hooks()).isEqualTo(1);
    assertThat(secondErased.hooks()).isZero();
    try (StoreHandle handle = rig.store.acquire()) {
      assertThat(handle.get(ColumnFamily.INDEX, HookKeyCodec.byId(hook.content().id())))
          .isNotNull();
    }
  }

  @Test
  void aDamagedHookIsErased() throws Exception {
    get(rig.submit("a"));
    Hook hook = only();
    try (StoreHandle handle = rig.store.acquire()) {
      var batch = new StoreBatch();
      batch.put(ColumnFamily.HOOKS, HookKeyCodec.hook(hook.seq()), new byte[] {1, 2, 3});
      handle.write(batch);
    }
    var erasure =
        new HookEraser(
            rig.store, rig.inspector, rig.writer, new ErasureDispatchLock(), deliveries -> {});

    assertThat(erasure.eraseById(hook.content().id()))
        .isEqualTo(new EraseOutcome.Done(1, OptionalLong.empty()));
    assertThat(rig.rows(ColumnFamily.HOOKS)).isZero();
  }

  @Test
  void keepsAStandbyCopyAndDeletesATransferredOne() throws Exception {
    get(rig.submit(rig.content(WritePathRig.SOURCE, "a", null, "POST"), SINK, OTHER_SINK));
    Hook hook = only();
    writeAsMember(ClusterKeyCodec.copy(hook.content().id(), hook.seq()), new byte[0]);
    writeAsMember(HookKeyCodec.byId(hook.content().id()), null);
    put(hook, OTHER_SINK, Delivery.State.STANDBY);
    delivered(hook, SINK);
    sweepUntilDone(RETENTION_PERIOD.multipliedBy(2));
    assertThat(rig.bodies()).containsExactly("a");
    assertThat(new StoreVerifier(rig.store, _ -> {}).run().faults()).isEmpty();

    put(hook, OTHER_SINK, Delivery.State.TRANSFERRED);
    delivered(hook, SINK);
    sweepUntilDone(RETENTION_PERIOD.multipliedBy(2));
    assertThat(rig.bodies()).isEmpty();
    assertThat(rig.rows(ColumnFamily.INDEX)).isZero();
  }

  @Test
  void keepsAnUnreplicatedHookUntilItIsUploaded() throws Exception {
    get(rig.submit("a"));
    Hook hook = only();
    writeAsMember(ClusterKeyCodec.unreplicated(hook.seq()), new byte[0]);
    delivered(hook, SINK);
    sweepUntilDone(RETENTION_PERIOD.multipliedBy(2));
    assertThat(rig.bodies()).containsExactly("a");

    writeAsMember(ClusterKeyCodec.unreplicated(hook.seq()), null);
    sweepUntilDone(Duration.ZERO);
    assertThat(rig.bodies()).isEmpty();
  }

  private void writeAsMember(byte[] indexKey, byte @Nullable [] value) throws StoreException {
    try (StoreHandle handle = rig.store.acquire()) {
      var batch = new StoreBatch();
      batch.put(ColumnFamily.DEFAULT, ClusterKeyCodec.member(), new byte[1]);
      HookRows.apply(batch, new WriteCommand.Change(ColumnFamily.INDEX, indexKey, value));
      handle.write(batch);
    }
  }

  @Test
  void keepsDeadLetters() throws Exception {
    get(rig.submit(rig.content(WritePathRig.SOURCE, "a", null, "POST"), SINK, OTHER_SINK));
    Hook hook = only();
    delivered(hook, SINK);
    put(hook, OTHER_SINK, Delivery.State.DEAD);

    sweepUntilDone(RETENTION_PERIOD.multipliedBy(10));
    assertThat(rig.bodies()).containsExactly("a");
  }

  @Test
  void keepsPendingHooks() throws Exception {
    get(rig.submit("a"));
    sweepUntilDone(RETENTION_PERIOD.multipliedBy(10));
    assertThat(rig.bodies()).containsExactly("a");
  }

  @Test
  void aDeliveryThatDoesNotDecodeKeepsItsHook() throws Exception {
    get(rig.submit("a"));
    Hook hook = only();
    delivered(hook, SINK);
    var batch = new StoreBatch();
    batch.put(ColumnFamily.DELIVERIES, HookKeyCodec.delivery(hook.seq(), SINK), new byte[] {9, 9});
    rig.repeatable.write(batch);

    sweepUntilDone(RETENTION_PERIOD.multipliedBy(2));
    assertThat(rig.bodies()).containsExactly("a");
  }

  @Test
  void deletesTheOldestEarlyAboveMaxBytes() throws Exception {
    String large = "x".repeat(400 * 1024);
    for (String name : List.of("a", "b", "c", "d")) {
      get(rig.submit(name + large));
    }
    for (Hook hook : rig.hooks()) {
      delivered(hook, SINK);
    }
    sweepUntilDone(Duration.ofSeconds(5));
    assertThat(rig.bodies()).extracting(body -> body.substring(0, 1)).containsExactly("c", "d");
    assertThat(retention.stats().bytes()).isLessThanOrEqualTo(1 << 20);
  }

  @Test
  void keepsUnarchivedHooksIndefinitely() throws Exception {
    archived = 0;
    get(rig.submit("a"));
    get(rig.submit("b"));
    List<Hook> hooks = rig.hooks();
    for (Hook hook : hooks) {
      delivered(hook, SINK);
    }
    sweepUntilDone(RETENTION_PERIOD.multipliedBy(10));
    assertThat(rig.bodies()).containsExactly("a", "b");

    archived = hooks.getFirst().seq();
    sweepUntilDone(Duration.ofSeconds(3));
    assertThat(rig.bodies()).containsExactly("b");

    archived = hooks.getLast().seq();
    sweepUntilDone(Duration.ofSeconds(3));
    assertThat(rig.bodies()).isEmpty();
    assertThat(missed).isZero();
  }

  @Test
  void deletesAndCountsUnarchivedHooksWhenGapsAreAllowed() throws Exception {
    archived = 0;
    get(rig.submit("a"));
    delivered(only(), SINK);
    sweepUntilDone(RETENTION_PERIOD.multipliedBy(2));
    assertThat(rig.bodies()).containsExactly("a");

    gaps = true;
    sweepUntilDone(Duration.ofSeconds(3));
    assertThat(rig.bodies()).isEmpty();
    assertThat(missed).isEqualTo(1);
  }

  @Test
  void keepsAHookRedeliveredDuringASweep() throws Exception {
    get(rig.submit("a"));
    Hook hook = only();
    delivered(hook, SINK);
    rig.advance(RETENTION_PERIOD.plusSeconds(5));
    rig.disk.holdSyncs();
    // Applied after the scan but before the deletion.
    var redelivery = rig.writer.submit(new Redelivery(hook));
    Thread sweeper = Thread.startVirtualThread(() -> sweepOnce(retention));
    await().until(() -> obligations.count() > 0);
    rig.disk.releaseSyncs();
    assertThat(redelivery).succeedsWithin(Duration.ofMinutes(1));
    sweeper.join();
    sweepUntilDone(Duration.ZERO);
    assertThat(rig.bodies()).containsExactly("a");
  }

  /** Otherwise a fence would restore a dead letter whose hook is gone. */
  @Test
  void keepsAHookUntilTheDiscardOfItsDeadLetterIsDurable() throws Exception {
    get(rig.submit(rig.content(WritePathRig.SOURCE, "a", null, "POST"), SINK, OTHER_SINK));
    Hook hook = only();
    delivered(hook, SINK);
    put(hook, OTHER_SINK, Delivery.State.DEAD);
    rig.advance(RETENTION_PERIOD.plusSeconds(5));
    rig.disk.holdSyncs();
    rig.disk.failNextSync("EIO");
    var discard = rig.writer.submit(new DiscardDeadLetter(hook));
    rig.disk.awaitSyncStarted();

    Thread sweeper = Thread.ofPlatform().start(() -> sweepOnce(retention));
    await().until(() -> !sweeper.isAlive() || sweeper.getState() != Thread.State.RUNNABLE);
    rig.disk.releaseSyncs();
    sweeper.join();
    assertThat(discard.get()).isInstanceOf(WriteCommandResult.Refused.class);
    rig.awaitOpen();

    assertThat(rig.rows(ColumnFamily.DELIVERIES)).isEqualTo(2);
    assertThat(rig.bodies()).containsExactly("a");
  }

  @Test
  void rejectsADeletionBasedOnAStaleScan() throws Exception {
    get(rig.submit("a"));
    delivered(only(), SINK);
    WriteCommand<Boolean> removal = removal(only());
    put(only(), SINK, Delivery.State.PENDING);
    obligations.increment();
    assertThat(rig.writer.submit(removal).get()).isEqualTo(new WriteCommandResult.Done<>(false));
    assertThat(rig.bodies()).containsExactly("a");
  }

  @Test
  void keepsAnEnvelopeWhosePartIsRestoredDuringASweep() throws Exception {
    Hook.Content part = rig.content(WritePathRig.SOURCE, "part", null, "POST");
    get(rig.submit(WritePathRig.envelopeOf(part, "envelope"), new int[0]));
    rig.advance(RETENTION_PERIOD.plusSeconds(5));
    var scanner = new DeliveredHookScanner(rig.store);
    long now = rig.inspector.stamp();
    scanner.count(now);
    DeliveredHookScanner.Candidates found = scanner.oldest(10, now, 0, Long.MAX_VALUE);
    assertThat(found.hooks()).isOne();
    var removal =
        new DeleteDeliveredWriteCommand(
            found.removals(),
            obligations,
            obligations.count(),
            new StaleReadDetector(rig.inspector));

    get(rig.submit(part));
    rig.writer.submit(removal).get();

    assertThat(rig.bodies()).containsExactly("envelope", "part");
  }

  @Test
  void obligationsOfOtherHooksDoNotBlockDeletion() throws Exception {
    get(rig.submit("a"));
    delivered(only(), SINK);
    WriteCommand<Boolean> removal = removal(only());
    obligations.increment();
    assertThat(rig.writer.submit(removal).get()).isEqualTo(new WriteCommandResult.Done<>(true));
    assertThat(rig.bodies()).isEmpty();
  }

  /** A command that deletes the hook, based on the current state. */
  private WriteCommand<Boolean> removal(Hook hook) {
    return new DeleteDeliveredWriteCommand(
        List.of(
            new WriteCommand.Change(
                ColumnFamily.DELIVERIES, HookKeyCodec.delivery(hook.seq(), SINK), null),
            new WriteCommand.Change(ColumnFamily.HOOKS, HookKeyCodec.hook(hook.seq()), null)),
        obligations,
        obligations.count(),
        new StaleReadDetector(rig.inspector));
  }

  @Test
  void retriesARefusedDeletion() throws Exception {
    get(rig.submit("a"));
    delivered(only(), SINK);
    get(rig.submit("b"));
    rig.advance(RETENTION_PERIOD.plusSeconds(5));
    rig.disk.failNextSync("EIO");
    retention.sweep();
    rig.awaitOpen();
    retention.resumed();
    sweepUntilDone(Duration.ZERO);
    assertThat(rig.bodies()).containsExactly("b");
    assertThat(rig.rows(ColumnFamily.DELIVERIES)).isEqualTo(1);
  }

  @Test
  void completesDeletionAfterACrash() throws Exception {
    for (int keep = 0; keep < 3; keep++) {
      get(rig.submit("a" + keep));
      delivered(rig.hooks().getLast(), SINK);
      // Its fsync covers the outcome, too.
      get(rig.submit("b" + keep));
      rig.advance(RETENTION_PERIOD.plusSeconds(5));
      rig.disk.holdSyncs();
      long seq = rig.inspector.marks().appliedSeq();
      Thread sweeper = Thread.startVirtualThread(() -> sweepOnce(retention));
      rig.awaitApplied(seq + 1);
      sweeper.interrupt();
      sweeper.join();
      rig.kill(keep);
      rig = rig.restart();
      retention = sweeperFor(rig, 1 << 20);
      sweepUntilDone(Duration.ofSeconds(2));
      assertThat(rig.bodies()).hasSize(keep + 1).allMatch(body -> body.startsWith("b"));
      assertThat(rig.rows(ColumnFamily.DELIVERIES)).isEqualTo(keep + 1);
    }
  }

  @Test
  void deletesALargeBacklogInSeveralSweeps() throws Exception {
    int many = 2 * RetentionSweeper.MAX_ROWS_PER_SWEEP + 10;
    for (int i = 0; i < many; i += 1_000) {
      int from = i;
      var results =
          IntStream.range(from, Math.min(many, from + 1_000))
              .mapToObj(n -> rig.submit("n" + n))
              .toList();
      results.forEach(WritePathRig::get);
    }
    for (Hook hook : rig.hooks()) {
      delivered(hook, SINK);
    }
    sweepUntilDone(RETENTION_PERIOD.plusSeconds(5));
    assertThat(rig.bodies()).isEmpty();
    assertThat(retention.stats().removed()).isEqualTo(many);
  }

  private static void sweepOnce(RetentionSweeper sweeper) {
    try {
      sweeper.sweep();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (StoreException e) {
      throw new AssertionError(e);
    }
  }

  private void sweepUntilDone(Duration later) throws Exception {
    rig.advance(later);
    while (retention.sweep()) {
      assertThat(rig.inspector.marks().fenced()).isFalse();
    }
  }

  private Hook only() throws StoreException {
    assertThat(rig.hooks()).hasSize(1);
    return rig.hooks().getFirst();
  }

  private void delivered(Hook hook, int sink) throws StoreException {
    put(hook, sink, Delivery.State.DELIVERED);
  }

  /** As dispatch writes it. */
  private void put(Hook hook, int sink, Delivery.State state) throws StoreException {
    long now = rig.inspector.stamp();
    var batch = new StoreBatch();
    batch.delete(ColumnFamily.INDEX, HookKeyCodec.due(sink, hook.at(), hook.seq()));
    var delivery = new Delivery(hook.seq(), sink, state, 1, now, now, "", null);
    batch.put(
        ColumnFamily.DELIVERIES,
        HookKeyCodec.delivery(hook.seq(), sink),
        DeliveryCodec.encode(delivery));
    if (state == Delivery.State.DELIVERED) {
      batch.put(
          ColumnFamily.INDEX,
          HookKeyCodec.delivered(now, hook.seq()),
          new RetentionIndexValue(
                  hook.content().id(), hook.content().source(), hook.content().body().length)
              .encode());
    }
    rig.repeatable.write(batch);
  }

  private record DiscardDeadLetter(Hook hook) implements WriteCommand<Boolean> {
    @Override
    public long bytes() {
      return 100;
    }

    @Override
    public Decision<Boolean> decide(StoreHandle view, long at) {
      return Decision.write(
          List.of(
              new Change(
                  ColumnFamily.DELIVERIES, HookKeyCodec.delivery(hook.seq(), OTHER_SINK), null)));
    }
  }

  private final class Redelivery implements WriteCommand<Boolean> {
    private final Hook hook;

    Redelivery(Hook hook) {
      this.hook = hook;
    }

    @Override
    public long bytes() {
      return 100;
    }

    @Override
    public Decision<Boolean> decide(StoreHandle view, long at) {
      return Decision.write(
              List.of(
                  new Change(
                      ColumnFamily.DELIVERIES,
                      HookKeyCodec.delivery(hook.seq(), SINK),
                      DeliveryCodec.encode(Delivery.pending(hook.seq(), SINK, at)))))
          .whenApplied(obligations::increment);
    }
  }
}
