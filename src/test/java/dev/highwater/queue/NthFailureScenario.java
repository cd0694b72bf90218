package dev.highwater.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.hook.IngestErrorCode;
import dev.highwater.hook.IntakeResult;
import dev.highwater.store.DiskFaultInjector;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreSettings;
import dev.highwater.store.TestStoreSettings;
import dev.highwater.testing.EnduranceMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.util.FileSystemUtils;

/**
 * The child process of {@link NthFailureTest}. Each run fills a fresh store while one system call
 * fails, heals the disk, resends refused hooks, then reopens and checks the store.
 */
final class NthFailureScenario {
  private static final int WAVES = 8;
  private static final int HOOKS_PER_WAVE = 3;
  private static final int LONG_BODY = 400_000;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** Background I/O varies, so one run without a fault does not prove that n is past the end. */
  private static final int MAX_RUNS_WITHOUT_FAULT = 2;

  private final DiskFaultInjector fault = DiskFaultInjector.ofThisProcess();
  private final Path home;
  private final String call;
  private final int errno;
  private final boolean permanent;
  private int run;

  private final Set<NumberedHook> acked = new LinkedHashSet<>();
  private final Set<NumberedHook> refused = new LinkedHashSet<>();
  private int faultedRuns;
  private int highest;
  private int fenced;
  private int notStarted;

  private NthFailureScenario(Path home, String call, int errno, boolean permanent) {
    this.home = home;
    this.call = call;
    this.errno = errno;
    this.permanent = permanent;
  }

  /**
   * Takes the directory, system call, errno, "once" or "permanent", the first n minus one, the
   * stride and the number of passes.
   */
  public static void main(String[] arguments) throws Exception {
    var scenario =
        new NthFailureScenario(
            Path.of(arguments[0]),
            arguments[1],
            Integer.parseInt(arguments[2]),
            arguments[3].equals("permanent"));
    int first = Integer.parseInt(arguments[4]);
    int step = Integer.parseInt(arguments[5]);
    int turns = Integer.parseInt(arguments[6]);
    int done = 0;
    for (int turn : EnduranceMode.timedRounds(turns, turns)) {
      scenario.sweep(1 + (first + turn) % step, step);
      done++;
    }
    scenario.report(done + " of " + step + " passes");
    System.exit(0);
  }

  private void sweep(int first, int step) throws Exception {
    int without = 0;
    int n = first;
    for (; without < MAX_RUNS_WITHOUT_FAULT; n += step) {
      long before = fault.affectedCallCount();
      try {
        failNth(n);
      } catch (Throwable e) {
        throw new AssertionError(
            call + " number " + n + ", errno " + errno + (permanent ? ", permanent" : ", once"), e);
      }
      if (fault.affectedCallCount() > before) {
        faultedRuns++;
        highest = Math.max(highest, n);
        without = 0;
      } else {
        without++;
      }
    }
  }

  private void report(String turns) {
    System.out.printf(
        "%s, errno %d, %s, %s: %d runs hit the fault, n up to %d; %d were fenced, %d "
            + "could not start%n",
        call,
        errno,
        permanent ? "permanent" : "once",
        turns,
        faultedRuns,
        highest,
        fenced,
        notStarted);
  }

  private void failNth(int n) throws Exception {
    acked.clear();
    refused.clear();
    Path directory = Files.createDirectory(home.resolve("run-" + ++run));
    var settings = TestStoreSettings.in(directory).reopenMinInterval(Duration.ofMillis(1)).build();
    fault.failAfter(n - 1, call, "/" + directory.getFileName() + "/", errno, permanent ? -1 : 1);
    try (var path = start(settings)) {
      submitWaves(path);
      fault.heal();
      path.awaitAccepting();
      for (NumberedHook hook : List.copyOf(refused)) {
        sendUntilStored(path, hook);
      }
      var original = acked.iterator().next();
      var again = get(path.submit(original.nextAttempt()));
      while (again instanceof IntakeResult.Refused) {
        path.awaitAccepting();
        again = get(path.submit(original.nextAttempt()));
      }
      assertThat(again)
          .as("result of a resent hook")
          .isEqualTo(new IntakeResult.Duplicate(original.id()));
      assertThat(path.assertContentsAfterRollback(acked, refused))
          .as("only acknowledged hooks are stored")
          .hasSize(acked.size());
      assertThat(path.status().records()).as("leaked permits").isZero();
      assertThat(path.status().bytes()).isZero();
      fenced += path.status().fences() > 0 ? 1 : 0;
    }
    long lastSeq;
    try (var reopened = WritePathOnDisk.open(settings)) {
      var hooks = reopened.assertContents(acked, refused);
      assertThat(hooks).hasSize(acked.size());
      lastSeq = hooks.getLast().seq();
      sendUntilStored(reopened, NumberedHook.of(1_000));
      assertThat(reopened.hooks().getLast().seq()).isGreaterThan(lastSeq);
    }
    FileSystemUtils.deleteRecursively(directory);
  }

  /** Startup may fail once, but must succeed on a healthy disk. */
  private WritePathOnDisk start(StoreSettings settings) throws StoreException, IOException {
    try {
      return WritePathOnDisk.open(settings);
    } catch (StoreException e) {
      notStarted++;
      if (permanent) {
        fault.heal();
      }
      return WritePathOnDisk.open(settings);
    }
  }

  private void submitWaves(WritePathOnDisk path) {
    boolean failed = false;
    for (int wave = 0; wave < WAVES; wave++) {
      Map<NumberedHook, CompletableFuture<IntakeResult>> sent = new LinkedHashMap<>();
      var results = new AtomicInteger();
      for (int i = 0; i < HOOKS_PER_WAVE; i++) {
        long number = (long) wave * HOOKS_PER_WAVE + i;
        var hook = wave == 2 ? new NumberedHook(number, 1, LONG_BODY) : NumberedHook.of(number);
        var result = path.submit(hook);
        sent.put(hook, result.whenComplete((any, none) -> results.incrementAndGet()));
      }
      for (var one : sent.entrySet()) {
        failed |= !recordResult(one.getKey(), get(one.getValue()));
      }
      assertThat(results).as("one result per caller").hasValue(HOOKS_PER_WAVE);
      if (failed && !permanent) {
        path.awaitAccepting();
        failed = false;
      }
    }
  }

  /** Records the result; returns whether the hook was stored. */
  private boolean recordResult(NumberedHook hook, IntakeResult result) {
    return switch (result) {
      case IntakeResult.Stored stored -> {
        assertThat(stored.id()).isEqualTo(hook.id());
        acked.add(hook);
        yield true;
      }
      case IntakeResult.Refused refusal -> {
        assertThat(refusal.code()).isEqualTo(IngestErrorCode.STORE_UNAVAILABLE);
        refused.add(hook);
        yield false;
      }
      case IntakeResult.Duplicate duplicate ->
          throw new AssertionError(hook + " is new but got " + duplicate);
      case IntakeResult.Quarantined quarantined ->
          throw new AssertionError(hook + " was verified but got " + quarantined);
    };
  }

  private void sendUntilStored(WritePathOnDisk path, NumberedHook hook) {
    var attempt = hook.nextAttempt();
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (!recordResult(attempt, get(path.submit(attempt)))) {
      assertThat(System.nanoTime()).as("stored in time").isLessThan(end);
      path.awaitAccepting();
      attempt = attempt.nextAttempt();
    }
  }

  private static IntakeResult get(CompletableFuture<IntakeResult> result) {
    try {
      return result.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (Exception e) {
      throw new AssertionError("no result", e);
    }
  }
}
