package dev.highwater.store.rocks;

import dev.highwater.store.StoreBatchScanner;
import dev.highwater.store.codec.MetadataKeyCodec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Finds holes in the write-ahead log that RocksDB does not report: zeros in place of a record, a
 * missing file, or a truncated file other than the last. Each batch must start at the sequence
 * number where the previous one ended. The findings only show what was acknowledged; nothing is
 * restored from them.
 *
 * <p>A body crafted to look like a record can at worst cause an already corrupt log to be rejected.
 */
final class WalGapDetector implements RocksLogSalvageReader.Visitor {
  private static final byte[] KNOWN_DURABLE = MetadataKeyCodec.knownDurable();
  private static final byte[] NEXT_SEQ = MetadataKeyCodec.nextSeq();

  private final StoreBatchScanner batch = new StoreBatchScanner(this::marker);
  private boolean inBatch;
  private String file = "";
  private String location = "";
  private long sequenceEnd = -1;
  private long nextSeq;
  private long seqBeforeHole = -1;
  private long sequenceOfHole;
  private long knownDurable;

  // The markers of the current batch, which count once it is whole.
  private long nextSeqInBatch;
  private long knownDurableInBatch;

  private WalGapDetector() {}

  /**
   * The result of a scan.
   *
   * @param location the first corrupt location, as a message suffix; empty if there is none
   * @param knownDurable the highest durable seq in any readable group
   * @param seqBeforeHole the last seq before the first hole that readable batches follow; -1 if
   *     there is no such hole
   */
  record Findings(String location, long knownDurable, long seqBeforeHole) {}

  static Findings of(Path database) throws IOException {
    var scan = new WalGapDetector();
    long firstNeeded = ManifestScan.minLogToKeep(database);
    for (Path log : RocksLogSalvageReader.logs(database)) {
      if (RocksLogSalvageReader.number(log) < firstNeeded) {
        // Flushed logs are deleted in any order, so a crash can leave gaps among them.
        continue;
      }
      scan.file = log.getFileName().toString();
      scan.inBatch = false;
      RocksLogSalvageReader.read(log, scan);
    }
    return new Findings(
        scan.location,
        scan.knownDurable,
        scan.seqBeforeHole == 0 ? scan.lastSeqInTables(database) : scan.seqBeforeHole);
  }

  /**
   * A node that only delivers writes no group, so the log may name no seq before the hole. Returns
   * 0 if the tables cannot be read, or have rows from beyond the hole.
   */
  private long lastSeqInTables(Path database) {
    RocksDB.loadLibrary();
    String withoutLogs = database.toAbsolutePath().resolveSibling("").toString();
    try (var options = new Options().setMaxOpenFiles(32).setWalDir(withoutLogs);
        var tables = RocksDB.openReadOnly(options, database.toString())) {
      return tables.getLatestSequenceNumber() < sequenceOfHole
          ? RocksEngineFactory.lastSeq(tables.get(NEXT_SEQ))
          : 0;
    } catch (RocksDBException _) {
      return 0;
    }
  }

  @Override
  public void unreadable() {
    inBatch = false;
  }

  @Override
  public void damaged(long at) {
    if (location.isEmpty()) {
      location = " (" + file + " is damaged at byte " + at + ")";
    }
  }

  @Override
  public void record(byte[] block, int from, int length, int type, long at) {
    if (type == RocksLogSalvageReader.WHOLE || type == RocksLogSalvageReader.FIRST) {
      batch.reset();
      nextSeqInBatch = nextSeq;
      knownDurableInBatch = 0;
      inBatch = true;
    }
    if (!inBatch) {
      return;
    }
    batch.add(block, from, length);
    if (type == RocksLogSalvageReader.WHOLE || type == RocksLogSalvageReader.LAST) {
      inBatch = false;
      endBatch(at);
    }
  }

  private void marker(byte[] key, long value) {
    if (Arrays.equals(key, KNOWN_DURABLE)) {
      knownDurableInBatch = Math.max(knownDurableInBatch, value);
    } else if (Arrays.equals(key, NEXT_SEQ)) {
      nextSeqInBatch = value;
    }
  }

  private void endBatch(long at) {
    if (batch.changes() < 0) {
      return;
    }
    if (sequenceEnd >= 0 && batch.sequence() != sequenceEnd && seqBeforeHole < 0) {
      seqBeforeHole = Math.max(0, nextSeq - 1);
      sequenceOfHole = sequenceEnd;
      if (location.isEmpty()) {
        location = " (records are missing before byte " + at + " of " + file + ")";
      }
    }
    // After a repair RocksDB starts its log with an empty batch, which does not count.
    sequenceEnd = batch.changes() == 0 ? -1 : batch.sequence() + batch.changes();
    nextSeq = nextSeqInBatch;
    knownDurable = Math.max(knownDurable, knownDurableInBatch);
  }
}
