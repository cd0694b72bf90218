package dev.highwater.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.highwater.store.StorageEngine;
import dev.highwater.store.StorageEngine.SpaceLevel;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreService;
import dev.highwater.store.StoreSettings;
import dev.highwater.store.TestStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A clean-up of *.log meets a write-ahead log of two files. An engine's close flushes nothing. */
class DeletedLogTest {
  @TempDir Path directory;
  private StorageEngine engine;
  private List<Path> logs;

  @BeforeEach
  void writeTwoLogs() throws Exception {
    // The second open puts the store's markers into a table.
    open().close();
    engine = open();
    engine.write(TestStores.group(1, 0, 100), true);
    // Flushes the hooks, but not their index.
    engine.reclaimSpace(1L << 40, SpaceLevel.LOW);
    engine.write(TestStores.group(2, 1, 100), true);
    poll();
    // RocksDB deletes the first opening's log in the background.
    logs =
        await()
            .until(() -> RocksLogSalvageReader.logs(settings().database()), all -> all.size() == 2);
  }

  @AfterEach
  void close() throws StoreException {
    engine.close();
  }

  @ParameterizedTest
  @CsvSource({"0, true", "0, false", "1, true", "1, false"})
  void aRunningEngineSavesTheRowsOfEitherFile(int file, boolean deletes) throws Exception {
    cleanUp(logs.get(file), deletes);
    engine.write(TestStores.group(3, 2, 100), true);

    poll();
    poll();

    await().until(() -> logs.stream().noneMatch(Files::exists));
    engine.close();
    engine = open();
    assertThat(TestStores.hooks(engine)).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aStartNamesTheOldestFileAndWorksOnceItIsBack(boolean deletes) throws Exception {
    engine.close();
    byte[] saved = Files.readAllBytes(logs.getFirst());
    cleanUp(logs.getFirst(), deletes);

    assertThatThrownBy(this::open)
        .hasMessageContainingAll(logs.getFirst().toString(), "accept-loss");

    Files.write(logs.getFirst(), saved);
    engine = open();
    assertThat(TestStores.hooks(engine)).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anEmptyLogThatWasRotatedIsALossOnceItHasRows(boolean hasRows) throws Exception {
    engine.flushLog();
    Path only = RocksLogSalvageReader.logs(settings().database()).getLast();
    Files.move(only, directory.resolve("rotated"));
    Files.createFile(only);
    if (hasRows) {
      engine.write(TestStores.group(3, 2, 100), true);
    }

    // The first poll only notes it.
    poll();
    engine.close();

    if (hasRows) {
      assertThatThrownBy(this::open).hasMessageContaining(only.toString());
    } else {
      engine = open();
      assertThat(TestStores.hooks(engine)).isEqualTo(2);
    }
  }

  @Test
  void aStartNeedsEveryLostFileBack() throws Exception {
    for (Path log : logs) {
      Files.move(log, directory.resolve(log.getFileName()));
    }
    poll();
    engine.close();

    assertThatThrownBy(this::open)
        .hasMessageContainingAll(logs.getFirst().toString(), logs.getLast().toString());
    Files.move(directory.resolve(logs.getLast().getFileName()), logs.getLast());
    assertThatThrownBy(this::open).hasMessageContaining(logs.getFirst().toString());
    Files.move(directory.resolve(logs.getFirst().getFileName()), logs.getFirst());
    engine = open();
    assertThat(TestStores.hooks(engine)).isEqualTo(2);
  }

  @Test
  void aFileThatRocksDbHasDeletedIsNoLoss() throws Exception {
    engine.close();
    open().close();
    assertThat(settings().database().resolve("oldest-wal")).exists();
    assertThat(logs.getFirst()).doesNotExist();

    engine = open();

    assertThat(TestStores.hooks(engine)).isEqualTo(2);
  }

  /** A power cut can empty a log that no sync has covered. */
  @Test
  void aFileWithoutSyncedRowsIsNotNamed() throws Exception {
    engine.close();
    engine = open();
    await().until(() -> logs.stream().noneMatch(Files::exists));
    engine.write(TestStores.group(3, 2, 100), false);
    engine.reclaimSpace(1L << 40, SpaceLevel.LOW);
    Path named = settings().database().resolve("oldest-wal");

    poll();
    assertThat(named).doesNotExist();

    engine.syncWal();
    poll();
    assertThat(named).exists();
  }

  @Test
  void afterACleanStopTheLogHoldsNothing() throws Exception {
    engine.close();
    try (var store =
        new StoreService(RocksEngine.factory(settings()), settings(), Clock.systemUTC())) {
      store.start();
      try (var handle = store.acquire()) {
        handle.writeSynced(TestStores.group(3, 2, 100));
      }
    }
    for (Path log : RocksLogSalvageReader.logs(settings().database())) {
      Files.delete(log);
    }

    engine = open();

    assertThat(TestStores.hooks(engine)).isEqualTo(3);
  }

  private static void cleanUp(Path log, boolean deletes) throws IOException {
    if (deletes) {
      Files.delete(log);
    } else {
      Files.write(log, new byte[0]);
    }
  }

  private void poll() throws StoreException {
    engine.reclaimSpace(1L << 40, SpaceLevel.ENOUGH);
  }

  private StorageEngine open() throws StoreException {
    return RocksEngine.factory(settings()).open();
  }

  private StoreSettings settings() {
    return TestStores.settings(directory);
  }
}
