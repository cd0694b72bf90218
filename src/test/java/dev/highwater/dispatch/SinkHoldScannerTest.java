package dev.highwater.dispatch;

import static dev.highwater.dispatch.DispatchRig.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.queue.ClockHistory;
import dev.highwater.store.StoreException;
import dev.highwater.store.codec.HookKeyCodec;
import dev.highwater.store.codec.TimeValue;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What it costs to keep watching a sink with two blocked keys. */
@Tag("fast")
class SinkHoldScannerTest extends KeyedOrderFixture {
  private long nanos;

  @BeforeEach
  void blockTwoKeys() throws StoreException {
    ordered("retry.delays", "1h").respondWith(failsOn(1L, 2L));
    rig.start();
    accept("a", "b", "a", "b", "a");
    eventually().untilAsserted(() -> assertThat(rig.rows.parked()).hasSize(3));
    eventually().untilAsserted(() -> assertThat(stats().failed()).isEqualTo(2));
  }

  @Test
  void onlyTheNamedHookIsReadAndOnlyOnce() throws StoreException {
    var scanner =
        new SinkHoldScanner(
            rig.store,
            rig.configured,
            () -> List.of(stats()),
            rig::marks,
            () -> DispatchRig.WALL + 60_000,
            () -> ClockHistory.NONE,
            () -> nanos);
    rig.store.makeUnreadable(HookKeyCodec.hook(2));
    scanner.scan();
    rig.store.makeUnreadable(HookKeyCodec.hook(1));
    scanner.scan();

    assertThat((SinkHold.Blocked) scanner.holdOf(stats()))
        .returns(DispatchRig.content(SHOP, 1, 0).id(), SinkHold.Blocked::hook)
        .returns(2, SinkHold.Blocked::keys)
        .returns(3L, SinkHold.Blocked::waiting);
  }

  @Test
  void aHookThatDebounceMayYetReplaceIsNoStall() throws StoreException {
    var sink = new SinkStats(SHOP, stats().sink());
    sink.keyed(true);
    sink.longestBurst(10_000);
    sink.addPending(5, 0);
    var stamp = new AtomicLong(DispatchRig.WALL + 60_000);
    var scanner =
        new SinkHoldScanner(
            rig.store,
            rig.configured,
            () -> List.of(sink),
            rig::marks,
            stamp::get,
            () -> ClockHistory.NONE,
            () -> nanos);
    scanner.scan();
    assertThat(scanner.holdOf(sink)).isNull();

    stamp.addAndGet(10_000);
    scanner.scan();
    assertThat(scanner.holdOf(sink)).isInstanceOf(SinkHold.Blocked.class);
  }

  @Test
  void aStepBackDoesNotEndAStall() throws StoreException {
    long now = DispatchRig.WALL + Duration.ofDays(1).toMillis();
    var history = new AtomicReference<>(ClockHistory.NONE);
    var scanner = scannerAt(now, history::get);
    scanner.scan();
    long twoDays = Duration.ofDays(2).toMillis();
    history.set(new ClockHistory(now, 0, List.of(new TimeValue.Step(now, twoDays))));
    scanner.scan();

    assertThat(scanner.holdOf(stats())).isInstanceOf(SinkHold.Blocked.class);
  }

  @Test
  void aStepForwardDoesNotStartAStall() throws StoreException {
    // The hooks failed a second ago, and their retries are due.
    long now = rig.stamp.get() + Duration.ofHours(2).toMillis();
    long offset = now - 1_000 - DispatchRig.WALL;
    long tenDays = Duration.ofDays(10).toMillis();
    var history =
        new ClockHistory(
            0,
            0,
            List.of(new TimeValue.Step(0, offset), new TimeValue.Step(now, offset - tenDays)));
    var scanner = scannerAt(now, () -> history);
    scanner.scan();

    assertThat(scanner.holdOf(stats())).isNull();
  }

  private SinkHoldScanner scannerAt(long stamp, Supplier<ClockHistory> history) {
    return new SinkHoldScanner(
        rig.store,
        rig.configured,
        () -> List.of(stats()),
        rig::marks,
        () -> stamp,
        history,
        () -> nanos);
  }

  @Test
  void aSlowRoundIsFollowedByALongerRest() throws StoreException {
    int[] reads = {0};
    var slow =
        new SinkHoldScanner(
            rig.store,
            rig.configured,
            () -> List.of(stats()),
            () -> {
              reads[0]++;
              nanos += 100;
              return rig.marks();
            },
            rig.stamp::get,
            () -> ClockHistory.NONE,
            () -> nanos);
    slow.scan();
    nanos += 499;
    slow.scan();
    assertThat(reads[0]).isEqualTo(1);
    nanos += 1;
    slow.scan();
    assertThat(reads[0]).isEqualTo(2);
  }

  @Test
  void deliveriesBehindARetryAreOverdueUntilTheyHaveGone() throws StoreException {
    var sink = new SinkStats(SHOP, stats().sink());
    sink.keyed(true);
    sink.addPending(5, 0);
    long retry = rig.stamp.get() + 5_000;
    sink.oldestDue(retry);
    var scanner =
        new SinkHoldScanner(
            rig.store,
            rig.configured,
            () -> List.of(sink),
            rig::marks,
            rig.stamp::get,
            () -> ClockHistory.NONE,
            () -> nanos);

    scanner.scan();
    assertThat(sink.oldestDueOrParked()).hasValue(rig.stamp.get());

    sink.addPending(-5, 0);
    scanner.scan();
    sink.addPending(5, 0);
    assertThat(sink.oldestDueOrParked()).hasValue(retry);
  }
}
