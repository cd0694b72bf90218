package dev.highwater.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.hook.IntakeResult;
import dev.highwater.store.DiskFaultInjector;
import dev.highwater.store.StoreException;
import dev.highwater.store.TestStoreSettings;
import dev.highwater.testing.EnduranceMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The child process of {@link ReadFailureTest}. Opens a store with data in tables, a blob file and
 * the WAL while the n-th read fails. It must either refuse to open or lose nothing.
 */
final class ReadFailureScenario {
  private static final int MAX_RUNS_WITHOUT_FAULT = 2;

  private final DiskFaultInjector fault = DiskFaultInjector.ofThisProcess();
  private final Path directory;
  private final Set<NumberedHook> acked = new LinkedHashSet<>();
  private final Set<NumberedHook> refusals = new LinkedHashSet<>();
  private long lastSeq;
  private int refused;
  private int highest;
  private int opened;

  private ReadFailureScenario(Path directory) {
    this.directory = directory;
  }

  /**
   * Takes the directory, system call, "once" or "permanent", the first n minus one, the stride and
   * the number of passes.
   */
  public static void main(String[] arguments) throws Exception {
    var scenario = new ReadFailureScenario(Files.createDirectory(Path.of(arguments[0])));
    String call = arguments[1];
    int times = arguments[2].equals("permanent") ? -1 : 1;
    int first = Integer.parseInt(arguments[3]);
    int step = Integer.parseInt(arguments[4]);
    int turns = Integer.parseInt(arguments[5]);
    int done = 0;
    // Reopening moves the first hooks from the WAL into tables.
    scenario.openAndStore(20);
    scenario.openAndStore(20);
    for (int turn : EnduranceMode.timedRounds(turns, turns)) {
      scenario.sweep(call, times, 1 + (first + turn) % step, step);
      done++;
    }
    scenario.report(call, times, done, step);
    System.exit(0);
  }

  private void sweep(String call, int times, int first, int step) throws Exception {
    int n = first;
    for (int without = 0; without < MAX_RUNS_WITHOUT_FAULT; n += step) {
      long before = fault.affectedCallCount();
      fault.failAfter(
          n - 1, call, "/" + directory.getFileName() + "/", DiskFaultInjector.EIO, times);
      try {
        openAndStore(1);
        opened++;
      } catch (StoreException e) {
        refused++;
        assertThat(e).hasMessageContaining(directory.toString());
      } catch (Throwable e) {
        throw new AssertionError(call + " number " + n, e);
      }
      boolean faulted = fault.affectedCallCount() > before;
      fault.heal();
      openAndStore(1);
      without = faulted ? 0 : without + 1;
      highest = faulted ? Math.max(highest, n) : highest;
    }
  }

  private void report(String call, int times, int turns, int step) {
    if (turns == step) {
      assertThat(refused).as("failed startups").isPositive();
    }
    System.out.printf(
        "%s, %s, %d of %d passes: n up to %d: %d refused to start, %d opened intact%n",
        call, times < 0 ? "permanent" : "once", turns, step, highest, refused, opened);
  }

  private void openAndStore(int hooks) throws Exception {
    try (var path = WritePathOnDisk.open(TestStoreSettings.in(directory).build())) {
      fault.heal();
      verifyContents(path);
      for (int i = 0; i < hooks; i++) {
        storeHook(path);
      }
      long seq = verifyContents(path);
      assertThat(seq).as("seqs are not reused").isGreaterThanOrEqualTo(lastSeq + hooks);
      lastSeq = seq;
    }
  }

  /** Waits out any fence caused by a failed compaction, then returns the last seq. */
  private long verifyContents(WritePathOnDisk path) throws StoreException {
    var hooks = path.assertContentsAfterRollback(acked, refusals);
    assertThat(hooks).hasSize(acked.size());
    assertThat(path.status().marks().appliedSeq()).isGreaterThanOrEqualTo(lastSeq);
    return hooks.isEmpty() ? 0 : hooks.getLast().seq();
  }

  private void storeHook(WritePathOnDisk path) throws Exception {
    var hook = NumberedHook.of(acked.size());
    while (!(path.submit(hook).get() instanceof IntakeResult.Stored)) {
      refusals.add(hook);
      hook = hook.nextAttempt();
      path.awaitAccepting();
    }
    acked.add(hook);
  }
}
