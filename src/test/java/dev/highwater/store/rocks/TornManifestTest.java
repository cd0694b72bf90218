package dev.highwater.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.highwater.store.DataFiles;
import dev.highwater.store.DurableMarkFile;
import dev.highwater.store.StorageEngine;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreSettings;
import dev.highwater.store.TestStoreSettings;
import dev.highwater.store.TestStores;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Damages the manifest of a store with hooks in tables from an earlier run, and in its log. An
 * engine's close flushes nothing. {@code UnsyncedWritesTest} covers the appends that RocksDB makes.
 */
class TornManifestTest {
  private static final int BODY = 2000;

  @TempDir Path directory;
  private StorageEngine engine;
  private long hooks;

  @BeforeEach
  void acknowledgeInTwoRuns() throws Exception {
    engine = open();
    acknowledge();
    engine.close();
    engine = open();
    acknowledge();
  }

  @Test
  void dropsARecordWhoseEndWasNeverWritten() throws Exception {
    stop();
    appendTornRecord();

    assertAllHooksOpen();
    assertThat(directory.resolve("recovery-probe")).doesNotExist();
  }

  @Test
  void dropsItBesideATornLog() throws Exception {
    long synced = Files.size(lastLog());
    engine.write(TestStores.group(hooks + 1, hooks, 10_000), false);
    stop();
    write(lastLog(), synced + 100, new byte[4096]);
    appendTornRecord();

    assertAllHooksOpen();
  }

  @Test
  void dropsADamagedFlushWhoseLogIsStillThere() throws Exception {
    Path log = lastLog();
    byte[] rows = Files.readAllBytes(log);
    flush();
    stop();
    Files.write(log, rows);
    DataFiles.flip(manifest(), Files.size(manifest()) - 1);

    assertAllHooksOpen();
  }

  /** The later hooks reach the mark, so only the missing log shows the loss. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void refusesToDropAFlushWhoseLogIsGone(int flushes) throws Exception {
    Path log = lastLog();
    long before = 0;
    for (int i = 0; i < flushes; i++) {
      log = lastLog();
      before = Files.size(manifest());
      flush();
      acknowledge();
    }
    stop();
    zeroFrom(before + 10);

    assertRefused("needs " + log.getFileName(), "restore a backup");
  }

  @Test
  void refusesAManifestThatLacksAWholeFlush() throws Exception {
    Path log = lastLog();
    long before = Files.size(manifest());
    flush();
    acknowledge();
    stop();
    truncate(before);

    assertRefused("needs " + log.getFileName(), "accept-loss");
  }

  /** The first edits of a manifest name the tables into which the open flushed the old log. */
  @Test
  void refusesToDropEditsOfTheOpen() throws Exception {
    stop();
    for (long start : TestStores.recordStarts(manifest()).reversed()) {
      truncate(start + 3);

      assertRefused(manifest().getFileName() + " is damaged at byte " + start);
    }
  }

  /** RocksDB takes this for the end of the file, and deletes the tables that it does not know. */
  @Test
  void refusesALengthThatHidesLaterEdits() throws Exception {
    long before = Files.size(manifest());
    flush();
    acknowledge();
    stop();
    write(manifest(), before + 5, new byte[] {0x70});

    assertRefused("is damaged at byte " + before);
  }

  @Test
  void refusesDamageBeforeTheTailEvenIfNoFileIsGone() throws Exception {
    long before = Files.size(manifest());
    Path log = lastLog();
    byte[] rows = Files.readAllBytes(log);
    flush();
    stop();
    Files.write(log, rows);
    DataFiles.flip(manifest(), before + 10);

    assertRefused("is damaged at byte " + before);
  }

  @ParameterizedTest
  @ValueSource(strings = {".sst", ".blob"})
  void refusesIfANeededFileIsGone(String suffix) throws Exception {
    stop();
    appendTornRecord();
    Path gone = files().stream().filter(one -> one.toString().endsWith(suffix)).findAny().get();
    Files.delete(gone);

    assertRefused(gone.getFileName().toString(), "restore a backup");
  }

  @Test
  void refusesBelowTheDurableMarkUnlessLossIsAccepted() throws Exception {
    stop();
    appendTornRecord();
    new DurableMarkFile(settings().durableMark()).write(hooks + 1);

    assertRefused("up to 1 acknowledged hooks", "accept-loss");

    engine = RocksEngine.factory(TestStoreSettings.in(directory).acceptLoss().build()).open();
    assertThat(TestStores.hooks(engine)).isEqualTo(hooks);
    engine.close();
  }

  private void acknowledge() throws StoreException {
    for (int i = 0; i < 5; i++) {
      engine.write(TestStores.group(hooks + 1, hooks++, BODY), true);
    }
  }

  /** RocksDB deletes the flushed log in the background. */
  private void flush() throws Exception {
    Path log = lastLog();
    engine.flushLog();
    await().until(() -> !Files.exists(log));
  }

  private void stop() throws StoreException {
    engine.close();
    new DurableMarkFile(settings().durableMark()).write(hooks);
  }

  /** An intact header, and zeros from the next page on. */
  private void appendTornRecord() throws IOException {
    byte[] record = new byte[7 + 4096];
    Arrays.fill(record, 0, (int) (4096 - Files.size(manifest()) % 4096), (byte) 0x2A);
    System.arraycopy(new byte[] {0, 0x10, 1}, 0, record, 4, 3);
    Files.write(manifest(), record, StandardOpenOption.APPEND);
  }

  private void assertAllHooksOpen() throws StoreException {
    engine = open();
    try {
      assertThat(TestStores.hooks(engine)).isEqualTo(hooks);
    } finally {
      engine.close();
    }
  }

  private void assertRefused(String... parts) throws IOException {
    Map<Path, byte[]> before = new HashMap<>();
    for (Path file : files()) {
      before.put(file, Files.readAllBytes(file));
    }

    assertThatThrownBy(this::open).hasMessageContainingAll(parts);

    assertThat(files()).containsExactlyInAnyOrderElementsOf(before.keySet());
    before.forEach((file, bytes) -> assertThat(file).hasBinaryContent(bytes));
    assertThat(directory.resolve("recovery-probe")).doesNotExist();
  }

  private void zeroFrom(long at) throws IOException {
    write(manifest(), at, new byte[(int) (Files.size(manifest()) - at)]);
  }

  private void truncate(long length) throws IOException {
    try (var file = new RandomAccessFile(manifest().toFile(), "rw")) {
      file.setLength(length);
    }
  }

  private static void write(Path path, long at, byte[] bytes) throws IOException {
    try (var file = new RandomAccessFile(path.toFile(), "rw")) {
      file.seek(at);
      file.write(bytes);
    }
  }

  private List<Path> files() throws IOException {
    try (var files = Files.list(settings().database())) {
      return files.toList();
    }
  }

  private Path manifest() throws IOException {
    return RocksLogSalvageReader.manifest(settings().database()).getFirst();
  }

  private Path lastLog() throws IOException {
    return RocksLogSalvageReader.logs(settings().database()).getLast();
  }

  private StorageEngine open() throws StoreException {
    return RocksEngine.factory(settings()).open();
  }

  private StoreSettings settings() {
    return TestStores.settings(directory);
  }
}
