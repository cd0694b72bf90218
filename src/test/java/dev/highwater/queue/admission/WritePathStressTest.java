package dev.highwater.queue.admission;

import static dev.highwater.queue.WritePathRig.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.highwater.hook.IngestErrorCode;
import dev.highwater.hook.IntakeResult;
import dev.highwater.queue.DurableMarks;
import dev.highwater.queue.NumberedHook;
import dev.highwater.queue.WatermarkSnapshot;
import dev.highwater.queue.WritePathRig;
import dev.highwater.queue.WriterService;
import dev.highwater.queue.command.Decision;
import dev.highwater.queue.command.WriteCommand;
import dev.highwater.queue.command.WriteCommandResult;
import dev.highwater.store.ColumnFamily;
import dev.highwater.store.StoreHandle;
import dev.highwater.testing.EnduranceMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stresses the real threads: every submission must complete and release its permit. {@code
 * WriterInterleavingsTest} explores controlled interleavings instead.
 */
class WritePathStressTest {
  @TempDir Path directory;

  /**
   * Injects a hook at each of the writer's clock reads, including the last before it parks. With
   * the clock frozen, a missed wakeup would take ten seconds.
   */
  @Test
  void completesHookSubmittedJustBeforeWriterParks() throws Exception {
    try (var rig = WritePathRig.fresh(directory)) {
      rig.clock.freeze();
      get(rig.submit("original", "key"));
      int injected = 0;
      for (int moment = 1; moment <= 12; moment++) {
        var late = new LateHook(rig, moment);
        rig.clock.onNanoTime(late);
        spinUntilDone(rig.submit("early", "key"));
        await().until(() -> late.result != null || late.writerWaits());
        rig.clock.onNanoTime(() -> {});
        if (late.result != null) {
          injected++;
          assertThat(spinUntilDone(late.result)).isInstanceOf(IntakeResult.Duplicate.class);
        }
      }
      assertThat(injected).as("injected hooks").isGreaterThan(4);
    }
  }

  /** Submits a hook on the writer's n-th clock read. */
  private static final class LateHook implements Runnable {
    private final WritePathRig rig;
    private int left;
    private volatile @Nullable Thread writer;
    volatile @Nullable CompletableFuture<IntakeResult> result;

    LateHook(WritePathRig rig, int moment) {
      this.rig = rig;
      this.left = moment;
    }

    @Override
    public void run() {
      Thread caller = Thread.currentThread();
      if (caller.getName().equals("highwater-writer")) {
        writer = caller;
        left--;
        if (left == 0) {
          result = rig.submit("late", "key");
        }
      }
    }

    boolean writerWaits() {
      Thread seen = writer;
      return seen != null && seen.getState() == Thread.State.TIMED_WAITING;
    }
  }

  @Test
  void completesBackToBackSubmissions() throws Exception {
    try (var rig = WritePathRig.fresh(directory)) {
      rig.clock.freeze();
      get(rig.submit("original", "key"));
      for (int _ : EnduranceMode.timedRounds(10_000, 3_000_000)) {
        assertThat(spinUntilDone(rig.submit("again", "key")))
            .isInstanceOf(IntakeResult.Duplicate.class);
      }
      assertThat(rig.budget.records()).isZero();
      assertThat(rig.budget.bytes()).isZero();
    }
  }

  /** Leaked permits would exhaust the limit of 1,000 commands. */
  @Test
  void commandsCompleteAndReleasePermits() throws Exception {
    try (var rig = WritePathRig.fresh(directory)) {
      rig.clock.freeze();
      for (int _ : EnduranceMode.timedRounds(5_000, 1_000_000)) {
        assertThat(spinUntilDone(rig.writer.submit(new RejectingCommand())))
            .isEqualTo(new WriteCommandResult.Done<>(false));
      }
    }
  }

  @Test
  void refusesHookQueuedAfterWriterExits() throws Exception {
    try (var rig = WritePathRig.fresh(directory)) {
      rig.beforeQueueing = () -> stop(rig.writer);

      assertThat(spinUntilDone(rig.submit("late")))
          .isEqualTo(new IntakeResult.Refused(IngestErrorCode.DRAINING));
      assertThat(rig.budget.records()).isZero();
    }
  }

  private static void stop(WriterService writer) {
    try {
      assertThat(writer.stop(10, TimeUnit.SECONDS)).isTrue();
    } catch (InterruptedException e) {
      throw new AssertionError("unexpected interrupt", e);
    }
  }

  @Test
  void repeatedFencesCompleteEverythingAndKeepMarksMonotonic() throws Exception {
    long seed = EnduranceMode.seed(WritePathStressTest.class);
    var random = new SplittableRandom(seed);
    try (var rig = WritePathRig.fresh(directory)) {
      var numbers = new AtomicLong();
      var stop = new AtomicBoolean();
      Queue<String> violations = new ConcurrentLinkedQueue<>();
      List<Thread> threads = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        threads.add(Thread.ofPlatform().start(() -> submitHooks(rig, numbers, stop, violations)));
      }
      threads.add(Thread.ofPlatform().start(() -> submitCommands(rig, stop, violations)));
      threads.add(Thread.ofPlatform().start(() -> watch(rig.marks, stop, violations)));
      for (int _ : EnduranceMode.timedRounds(25, 2_000)) {
        long reached = rig.marks.read().durableSeq() + 1 + random.nextInt(20);
        if (random.nextBoolean()) {
          rig.disk.failNextSync("sync failed: Input/output error");
        } else {
          rig.disk.failNextWrite(random.nextBoolean());
        }
        rig.disk.slowSyncs(Duration.ofNanos(random.nextInt(1_000_000)));
        await()
            .pollInterval(Duration.ofMillis(1))
            .until(() -> !violations.isEmpty() || rig.marks.read().durableSeq() >= reached);
      }
      stop.set(true);
      for (Thread thread : threads) {
        thread.join();
      }
      assertThat(violations).as("seed %d", seed).isEmpty();
      rig.disk.heal();
      rig.awaitOpen();
      assertThat(get(rig.submit("after"))).isInstanceOf(IntakeResult.Stored.class);
      assertThat(rig.failedThreads).isEmpty();
      assertThat(rig.budget.records()).isZero();
      assertThat(rig.budget.bytes()).isZero();
    }
  }

  private static CompletableFuture<IntakeResult> submit(WritePathRig rig, long number) {
    var content = new NumberedHook(number, 1, 100).content();
    var permit = rig.budget.tryAcquire(content.source().tenant());
    if (permit == null || !permit.grow(content.body().length)) {
      throw new IllegalStateException("intake limit reached");
    }
    return rig.writer.submit(content, new int[] {WritePathRig.SINK}, permit);
  }

  private static void submitHooks(
      WritePathRig rig, AtomicLong numbers, AtomicBoolean stop, Queue<String> violations) {
    while (!stop.get()) {
      long number = numbers.incrementAndGet();
      try {
        // Duplicates exercise replies that need no write.
        submit(rig, number).get(60, TimeUnit.SECONDS);
        submit(rig, number - number % 2).get(60, TimeUnit.SECONDS);
      } catch (Exception e) {
        violations.add("hook " + number + " did not complete: " + e);
        return;
      }
    }
  }

  private static void submitCommands(
      WritePathRig rig, AtomicBoolean stop, Queue<String> violations) {
    while (!stop.get()) {
      try {
        WriteCommandResult<Boolean> result =
            rig.writer.submit(new WritingCommand()).get(60, TimeUnit.SECONDS);
        if (result.equals(
            new WriteCommandResult.Refused<Boolean>(
                new IntakeResult.Refused(IngestErrorCode.OVERLOAD)))) {
          violations.add("a command leaked its permit");
          return;
        }
      } catch (Exception e) {
        violations.add("a command did not complete: " + e);
        return;
      }
    }
  }

  private static void watch(DurableMarks marks, AtomicBoolean stop, Queue<String> violations) {
    WatermarkSnapshot before = marks.read();
    while (!stop.get()) {
      WatermarkSnapshot now = marks.read();
      if (now.appliedSeq() < before.appliedSeq()
          || now.durableSeq() < before.durableSeq()
          || now.durableAt() < before.durableAt()
          || now.fenceCount() < before.fenceCount()
          || now.durableSeq() > now.appliedSeq()
          || (now.fenced()
              && now.fenceCount() == before.fenceCount()
              && now.durableSeq() != before.durableSeq())) {
        violations.add("the marks went from " + before + " to " + now);
        return;
      }
      before = now;
      Thread.onSpinWait();
    }
  }

  /** Spins to race the writer, and times out before the writer's own ten-second wakeup. */
  private static <T> T spinUntilDone(CompletableFuture<T> future) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(9);
    while (!future.isDone()) {
      if (System.nanoTime() - end > 0) {
        throw new AssertionError("the submission did not complete");
      }
      Thread.onSpinWait();
    }
    return future.join();
  }

  /** Writes a row. */
  private static final class WritingCommand implements WriteCommand<Boolean> {
    private static final byte[] KEY = "z:hand-over".getBytes(StandardCharsets.UTF_8);

    @Override
    public long bytes() {
      return 1;
    }

    @Override
    public Decision<Boolean> decide(StoreHandle view, long at) {
      return Decision.write(List.of(new Change(ColumnFamily.DEFAULT, KEY, new byte[] {(byte) at})));
    }
  }

  /** Always rejects. */
  private static final class RejectingCommand implements WriteCommand<Boolean> {
    @Override
    public long bytes() {
      return 1;
    }

    @Override
    public Decision<Boolean> decide(StoreHandle view, long at) {
      return Decision.reject(false);
    }
  }
}
