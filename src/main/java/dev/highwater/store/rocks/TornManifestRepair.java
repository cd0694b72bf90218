package dev.highwater.store.rocks;

import dev.highwater.store.StoreException;
import dev.highwater.store.StoreFailureKind;
import dev.highwater.store.StoreSettings;
import dev.highwater.store.codec.MetadataKeyCodec;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WALRecoveryMode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drops the end of the manifest that a power cut or a full disk left half written.
 *
 * <p>RocksDB deletes no file because of an edit until that edit is synced, so dropping an unsynced
 * one loses nothing. But a synced edit that was damaged later can have the same bytes. The result
 * therefore decides: on a copy without the tail, every table, blob and log file that the manifest
 * needs must exist, and the store must reach the durable mark. The original is untouched until
 * then.
 *
 * <p>This runs before RocksDB opens, because RocksDB takes some damage for the end of the manifest,
 * and then deletes the tables that the later edits name.
 */
final class TornManifestRepair {
  private static final Logger log = LoggerFactory.getLogger(TornManifestRepair.class);

  private final StoreSettings settings;
  private final ProbeCopy probe;

  TornManifestRepair(StoreSettings settings) {
    this.settings = settings;
    this.probe = new ProbeCopy(settings);
  }

  /**
   * Does nothing if the manifest is whole or missing.
   *
   * @param marked the seq in {@code durable.mark}
   * @throws StoreException if it is damaged otherwise; no file has changed then
   */
  void run(long marked) throws StoreException {
    try {
      for (Path file : RocksLogSalvageReader.manifest(settings.database())) {
        var manifest = ManifestScan.of(file);
        if (manifest.intactBytes() < Files.size(file)) {
          checkNothingIsLost(manifest, marked);
          new WalDataLossCheck(settings).checkOldestLogExists();
          dropTail(file, manifest.intactBytes());
          log.warn(
              "Dropped the half-written end of {}, from byte {} on", file, manifest.intactBytes());
        } else {
          checkNoEditIsMissing(manifest);
        }
      }
    } catch (IOException e) {
      throw new StoreException("cannot check the manifest of " + settings.database() + ": " + e, e);
    }
  }

  /** A copy of a running node can lack whole appends. A flush that was cut off leaves its log. */
  private void checkNoEditIsMissing(ManifestScan manifest) throws IOException, StoreException {
    Path firstLog = manifest.firstNeededLog();
    if (!Files.exists(firstLog) && manifest.hasNewerTable() && !settings.acceptLoss()) {
      throw new StoreException(
          "%s needs %s, which is gone, and lacks the newest tables; restore a backup, or set %s: true to continue without their hooks"
              .formatted(manifest.file(), firstLog.getFileName(), StoreSettings.ACCEPT_LOSS_KEY));
    }
  }

  private void checkNothingIsLost(ManifestScan manifest, long marked)
      throws IOException, StoreException {
    String damage =
        "cannot open the database %s: Corruption: %s is damaged at byte %d"
            .formatted(settings.database(), manifest.file().getFileName(), manifest.intactBytes());
    if (!manifest.isDamageInTail()) {
      throw beyondRepair(damage);
    }
    Path firstLog = manifest.firstNeededLog();
    if (!Files.exists(firstLog)) {
      // Even with accept-loss: RocksDB would delete the tables that now hold the rows of this log.
      throw beyondRepair(needs(damage, firstLog));
    }
    long readable;
    WalGapDetector.Findings logs;
    try {
      probe.create(/* readOnly= */ true);
      dropTail(probe.path().resolve(manifest.file().getFileName()), manifest.intactBytes());
      readable = lastSeqOfProbe(damage);
      logs = WalGapDetector.of(probe.path());
    } finally {
      probe.remove();
    }
    long acknowledged = Math.max(marked, logs.knownDurable());
    if (logs.seqBeforeHole() >= 0) {
      readable = Math.min(readable, logs.seqBeforeHole());
    }
    if (readable < acknowledged && !settings.acceptLoss()) {
      throw RocksEngineFactory.dataLoss(acknowledged, readable, damage + logs.location());
    }
  }

  /** Fails if a table or blob file is missing. */
  private long lastSeqOfProbe(String damage) throws StoreException {
    RocksDB.loadLibrary();
    String copy = probe.path().toString();
    try (var listing = new Options();
        var family = new ColumnFamilyOptions();
        var options =
            new DBOptions()
                .setMaxOpenFiles(32)
                .setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery)) {
      // A first start may not have created every family yet.
      List<ColumnFamilyDescriptor> families =
          RocksDB.listColumnFamilies(listing, copy).stream()
              .map(name -> new ColumnFamilyDescriptor(name, family))
              .toList();
      try (var opened = RocksDB.openReadOnly(options, copy, families, new ArrayList<>())) {
        for (String name : opened.getLiveFiles(false).files) {
          Path file = Path.of(copy, name);
          if (ProbeCopy.isTableOrBlob(name) && !Files.exists(file)) {
            throw beyondRepair(needs(damage, file));
          }
        }
        return RocksEngineFactory.lastSeq(opened.get(MetadataKeyCodec.nextSeq()));
      }
    } catch (RocksDBException e) {
      var failure = new StoreException(damage + "; without its end: " + probe.describe(e), e);
      throw RocksEngineFactory.beyondRepair(failure, StoreFailureKind.of(failure));
    }
  }

  private static void dropTail(Path manifest, long length) throws IOException {
    try (var channel = FileChannel.open(manifest, StandardOpenOption.WRITE)) {
      channel.truncate(length);
      channel.force(true);
    }
  }

  private static String needs(String damage, Path missing) {
    return damage + ", and the part before needs " + missing.getFileName() + ", which is gone";
  }

  private static StoreException beyondRepair(String why) {
    return RocksEngineFactory.beyondRepair(new StoreException(why), StoreFailureKind.CORRUPTION);
  }
}
