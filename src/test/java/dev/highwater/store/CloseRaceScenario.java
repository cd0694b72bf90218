package dev.highwater.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.highwater.store.codec.HookKeyCodec;
import dev.highwater.store.rocks.RocksEngine;
import dev.highwater.testing.EnduranceMode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * The child process of {@link CloseRaceTest}. Reads, scans, writes and syncs while the store is
 * reopened and restarted; any use after close crashes it.
 */
final class CloseRaceScenario {
  private static final int READERS = 8;
  private static final int ROWS = 200;
  private static final int CYCLES_PER_STORE = 10;

  private final StoreSettings settings;
  private final AtomicLong done = new AtomicLong();
  private volatile boolean stopping;
  private volatile StoreService store;

  private CloseRaceScenario(Path directory) throws StoreException {
    settings = TestStores.settings(directory);
    store = started();
  }

  /** Takes the data directory, the number of cycles and a seed. */
  public static void main(String[] arguments) throws Exception {
    new CloseRaceScenario(Path.of(arguments[0]))
        .run(Integer.parseInt(arguments[1]), Long.parseLong(arguments[2]));
  }

  private interface Work {
    void with(StoreHandle handle, SplittableRandom random) throws StoreException;
  }

  private StoreService started() throws StoreException {
    var started = new StoreService(RocksEngine.factory(settings), settings, InstantSource.system());
    started.start();
    return started;
  }

  private void run(int cycles, long seed) throws Exception {
    try (var handle = store.acquire()) {
      for (int seq = 1; seq <= ROWS; seq++) {
        handle.write(TestStores.group(seq, 0, 100));
      }
    }
    var random = new SplittableRandom(seed);
    List<CompletableFuture<Void>> workers = new ArrayList<>();
    for (int i = 0; i < READERS; i++) {
      workers.add(worker(i % 2 == 0 ? CloseRaceScenario::lookUp : CloseRaceScenario::scan, random));
    }
    workers.add(
        worker(
            (handle, any) -> handle.write(TestStores.group(ROWS + 1 + any.nextInt(50), 0, 100)),
            random));
    workers.add(worker((handle, any) -> handle.syncWal(), random));
    int passed = 0;
    for (int cycle : EnduranceMode.timedRounds(cycles, cycles)) {
      long before = done.get();
      await()
          .atMost(Duration.ofMinutes(1))
          .pollInterval(Duration.ofMillis(1))
          .until(() -> done.get() > before + 20);
      LockSupport.parkNanos(random.nextInt(2_000_000));
      if (cycle % CYCLES_PER_STORE == CYCLES_PER_STORE - 1) {
        store.close();
        store = started();
      } else {
        long openCount = store.openCount();
        store.reopen();
        await()
            .atMost(Duration.ofMinutes(1))
            .pollInterval(Duration.ofMillis(1))
            .until(() -> store.openCount() > openCount && store.isOpen());
      }
      passed++;
    }
    stopping = true;
    for (var worker : workers) {
      worker.get(60, TimeUnit.SECONDS);
    }
    store.close();
    assertThat(store.stats().handles()).isZero();
    System.out.println("passed " + passed + " of " + cycles + " cycles, " + done + " operations");
  }

  private CompletableFuture<Void> worker(Work work, SplittableRandom seed) {
    var random = seed.split();
    return CompletableFuture.runAsync(
        () -> {
          while (!stopping) {
            try (var handle = store.acquire()) {
              work.with(handle, random);
              done.incrementAndGet();
            } catch (StoreUnavailableException e) {
              LockSupport.parkNanos(200_000);
            } catch (StoreException e) {
              throw new AssertionError(e);
            }
          }
        },
        runner -> Thread.ofPlatform().start(runner));
  }

  private static void lookUp(StoreHandle handle, SplittableRandom random) throws StoreException {
    assertThat(handle.get(ColumnFamily.HOOKS, HookKeyCodec.hook(1 + random.nextInt(ROWS))))
        .isNotNull();
    assertThat(
            handle.multiGet(
                ColumnFamily.HOOKS, List.of(HookKeyCodec.hook(1), HookKeyCodec.hook(ROWS))))
        .doesNotContainNull();
  }

  private static void scan(StoreHandle handle, SplittableRandom random) throws StoreException {
    var direction =
        random.nextBoolean() ? StorageEngine.Direction.FORWARD : StorageEngine.Direction.BACKWARD;
    try (var cursor =
        handle.scan(
            ColumnFamily.HOOKS, HookKeyCodec.hook(1), HookKeyCodec.hook(ROWS + 1), direction)) {
      int maxRows = random.nextInt(1, 2 * ROWS);
      int rows = 0;
      while (rows < maxRows && cursor.next()) {
        rows++;
      }
      assertThat(rows).isEqualTo(Math.min(maxRows, ROWS));
    }
  }
}
