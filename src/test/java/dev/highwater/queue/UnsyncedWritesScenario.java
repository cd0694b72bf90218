package dev.highwater.queue;

import static org.awaitility.Awaitility.await;

import dev.highwater.hook.IntakeResult;
import dev.highwater.store.ColumnFamily;
import dev.highwater.store.DataFiles;
import dev.highwater.store.DiskFaultInjector;
import dev.highwater.store.StoreBatch;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreService;
import dev.highwater.store.TestStoreSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

/**
 * The process of {@link UnsyncedWritesTest}. It writes every kind of file: it accepts hooks during
 * flushes and compactions, fails an fsync, rolls back and stops. It prints each result with the
 * hook's number and length, as "stored 17 300." or "refused 18 95."
 */
final class UnsyncedWritesScenario {
  private static final int HOOKS_PER_ROUND = 3;
  private static final int LARGE_BODY = 1_100_000;

  private final WritePathOnDisk path;
  private long next;

  private UnsyncedWritesScenario(WritePathOnDisk path, long next) {
    this.path = path;
    this.next = next;
  }

  /** Takes the tree that holds the data directory, the first hook's number and a flush count. */
  public static void main(String[] arguments) throws Exception {
    Path root = Path.of(arguments[0]);
    var disk = DiskFaultInjector.ofThisProcess();
    String stopData = "fdatasync " + root + " stop 1 -1";
    String stopAll = "fsync " + root + " stop 1 -1";
    disk.rules(stopData, stopAll);
    try (var path = WritePathOnDisk.open(TestStoreSettings.in(root.resolve("data")).build())) {
      var scenario = new UnsyncedWritesScenario(path, Long.parseLong(arguments[1]));
      scenario.writeOutcomes();
      scenario.submit().join();
      for (int round = 0; round < Integer.parseInt(arguments[2]); round++) {
        var answered = scenario.submit();
        DataFiles.flush((StoreService) path.store());
        answered.join();
        scenario.writeOutcomes();
      }
      // Each fills a memtable, so the flush has several logs to delete.
      for (int i = 0; i < 3; i++) {
        scenario.submit(new NumberedHook(scenario.next++, 1, LARGE_BODY)).join();
      }
      DataFiles.flush((StoreService) path.store());
      scenario.submit().join();

      long fences = path.status().marks().fenceCount();
      disk.rules(stopData, stopAll, "fdatasync .log errno " + DiskFaultInjector.EIO + " 1");
      scenario.submit().join();
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> path.status().marks().fenceCount() > fences && path.accepts());
      scenario.submit().join();
    }
  }

  /** Like the outcomes of attempts, these rows name no seq and wait for the next fsync. */
  private void writeOutcomes() throws StoreException {
    try (var handle = path.store().acquire()) {
      for (int i = 0; i < 40; i++) {
        var batch = new StoreBatch();
        batch.delete(ColumnFamily.DELIVERIES, DataFiles.body(i, 200));
        handle.write(batch);
      }
    }
  }

  private CompletableFuture<Void> submit() {
    next += HOOKS_PER_ROUND;
    return CompletableFuture.allOf(
        LongStream.range(next - HOOKS_PER_ROUND, next)
            .mapToObj(number -> submit(NumberedHook.of(number)))
            .toArray(CompletableFuture[]::new));
  }

  private CompletableFuture<Void> submit(NumberedHook hook) {
    return path.submit(hook)
        .thenApply(result -> result instanceof IntakeResult.Stored ? "stored" : "refused")
        .thenAccept(
            result -> System.out.println(result + " " + hook.number() + " " + hook.length() + "."));
  }
}
