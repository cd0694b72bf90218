package dev.highwater.retention.backup;

import dev.highwater.queue.WatermarkSnapshot;
import dev.highwater.retention.objectstore.ObjectStore;
import dev.highwater.retention.objectstore.TransferBandwidthLimiter;
import dev.highwater.store.ColumnFamily;
import dev.highwater.store.StorageEngine.Direction;
import dev.highwater.store.StoreBatch;
import dev.highwater.store.StoreException;
import dev.highwater.store.StoreService;
import dev.highwater.store.StoreSettings;
import dev.highwater.store.TestStoreSettings;
import dev.highwater.store.codec.HookKeyCodec;
import dev.highwater.store.codec.MetadataKeyCodec;
import dev.highwater.store.rocks.RocksEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A node with a real store that the test writes to directly. */
final class BackupTestNode implements AutoCloseable {
  /** Large enough to go to a blob file. */
  private static final int BODY = 2000;

  static final int LOG_BYTES = 8 * 1024 * 1024;

  final StoreSettings settings;
  final StoreService store;
  private final StoreGeneration generation;
  final BackupWriter backupWriter;

  /** Everything that is written is durable at once, unless a test says otherwise. */
  Supplier<WatermarkSnapshot> marks = () -> durable(this.lastWritten);

  final RecoveryPoint recoveryPoint;
  final LogUploader log;

  /** How far {@link #recoveryPoint} has been moved ahead of the real time. */
  volatile long skippedNanos;

  volatile boolean isOwner = true;
  private volatile long lastWritten;

  private BackupTestNode(StoreSettings settings, ObjectStore objects, int keep)
      throws StoreException {
    this.settings = settings;
    this.store = new StoreService(RocksEngine.factory(settings), settings, InstantSource.system());
    store.start();
    this.generation = generationIn(settings.directory());
    this.lastWritten = last();
    this.recoveryPoint =
        new RecoveryPoint(InstantSource.system(), () -> System.nanoTime() + skippedNanos);
    this.log =
        new LogUploader(
            store::tap,
            () -> marks.get(),
            objects,
            LOG_BYTES,
            () -> isOwner,
            recoveryPoint,
            () -> {});
    this.backupWriter =
        new BackupWriter(
            store::checkpoint,
            () -> marks.get(),
            objects,
            settings.directory().resolve("backing-up"),
            keep,
            new TransferBandwidthLimiter(Long.MAX_VALUE / 4_000_000_000L, () -> {}),
            InstantSource.system(),
            settings.keyring(),
            log,
            () -> {});
  }

  /** Runs the startup restore and opens the store. */
  static BackupTestNode start(Path directory, ObjectStore objects) throws StoreException {
    return start(TestStoreSettings.in(directory).build(), objects);
  }

  static BackupTestNode start(StoreSettings settings, ObjectStore objects) throws StoreException {
    new StartupRestore(objects, settings, Duration.ZERO, true).prepare();
    return new BackupTestNode(settings, objects, 2);
  }

  /** Runs only the startup restore. */
  static void prepare(Path directory, ObjectStore objects) throws StoreException {
    new StartupRestore(objects, TestStoreSettings.in(directory).build(), Duration.ZERO, true)
        .prepare();
  }

  static WatermarkSnapshot durable(long seq) {
    return new WatermarkSnapshot(seq, seq, 0, 0, 0, false);
  }

  /** Writes hooks with the next seqs. */
  void writeHooks(int hooks) throws StoreException {
    for (int i = 0; i < hooks; i++) {
      long seq = last() + 1;
      var batch = new StoreBatch();
      batch.put(ColumnFamily.HOOKS, HookKeyCodec.hook(seq), new byte[BODY]);
      batch.put(ColumnFamily.DEFAULT, MetadataKeyCodec.nextSeq(), HookKeyCodec.number(seq + 1));
      batch.setPurpose(StoreBatch.Purpose.AWAITED);
      lastWritten = seq;
      write(batch);
    }
  }

  void write(StoreBatch batch) throws StoreException {
    try (var handle = store.acquire()) {
      handle.write(batch);
    }
  }

  @Nullable BackupManifest backUp() throws IOException, StoreException {
    BackupManifest created =
        backupWriter.create(generation, new RestoreNotice(settings).open(), () -> {});
    if (created != null) {
      backupWriter.tidy(created);
    }
    return created;
  }

  BackupManifest backUpOrFail() throws IOException, StoreException {
    return Objects.requireNonNull(backUp());
  }

  static StoreGeneration generationIn(Path directory) throws StoreException {
    return Objects.requireNonNull(new StoreGeneration.MarkerFile(directory).read());
  }

  StoreGeneration generation() {
    return generation;
  }

  /** Reads all hooks and returns their seqs. */
  List<Long> hooks() throws StoreException {
    List<Long> seqs = new ArrayList<>();
    try (var handle = store.acquire();
        var cursor =
            handle.scan(
                ColumnFamily.HOOKS,
                HookKeyCodec.hook(0),
                HookKeyCodec.hook(Long.MAX_VALUE),
                Direction.FORWARD)) {
      while (cursor.next()) {
        if (cursor.value().length != BODY) {
          throw new IllegalStateException("a hook has the wrong length");
        }
        seqs.add(HookKeyCodec.seqOfHook(cursor.key()));
      }
    }
    return seqs;
  }

  /** The last seq assigned. */
  long last() {
    try (var handle = store.acquire()) {
      byte[] next = handle.get(ColumnFamily.DEFAULT, MetadataKeyCodec.nextSeq());
      return next == null ? 0 : HookKeyCodec.numberOf(next) - 1;
    } catch (StoreException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    store.close();
    log.close();
  }
}
