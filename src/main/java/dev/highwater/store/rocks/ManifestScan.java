package dev.highwater.store.rocks;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Reads the manifest, RocksDB's list of its files, up to the first damage.
 *
 * <p>Each record is an edit, which starts with its numeric fields as pairs of varints: a tag and a
 * value. Only these are decoded. RocksDB starts a manifest at every open, and syncs its first edits
 * before CURRENT names it. It then appends a few edits at a time, and syncs each append.
 */
final class ManifestScan implements RocksLogSalvageReader.Visitor {
  private static final int LOG_NUMBER = 2;
  private static final int NEXT_FILE_NUMBER = 3;
  private static final int PREVIOUS_LOG_NUMBER = 9;
  private static final int MIN_LOG_NUMBER_TO_KEEP = 10;
  private static final int MAX_COLUMN_FAMILY = 203;

  /** One for each memtable of a flush, one for its logs, and those of compactions. */
  private static final int MAX_RECORDS_PER_APPEND = 8;

  private static final int SECTOR = 512;

  private final Path file;

  /** The start of the current edit, with room for the five fields above. */
  private final ByteBuffer edit = ByteBuffer.allocate(64);

  private long intactBytes;
  private long nextRecordAt;
  private long firstAfterDamage;
  private int recordsAfterDamage;
  private long nextFileNumber;
  private long minLogToKeep;

  private ManifestScan(Path file) {
    this.file = file;
  }

  static ManifestScan of(Path manifest) throws IOException {
    var scan = new ManifestScan(manifest);
    RocksLogSalvageReader.read(manifest, scan);
    return scan;
  }

  /** RocksDB ignores and deletes the logs below this number. 0 if there is no manifest. */
  static long minLogToKeep(Path database) throws IOException {
    var manifest = RocksLogSalvageReader.manifest(database);
    return manifest.isEmpty() ? 0 : of(manifest.getFirst()).minLogToKeep;
  }

  Path file() {
    return file;
  }

  /** The end of the last whole edit before any damage. */
  long intactBytes() {
    return intactBytes;
  }

  /**
   * Whether the damage can lie within the last append. The sectors of an append reach the disk in
   * any order, so a few records may follow one that was never written.
   */
  boolean isDamageInTail() throws IOException {
    // Only the last of the first edits knows the number of the manifest itself.
    boolean isAfterFirstEdits = nextFileNumber > number();
    return isAfterFirstEdits
        && (recordsAfterDamage == 0
            || (recordsAfterDamage < MAX_RECORDS_PER_APPEND && hasUnwrittenSector()));
  }

  /** The oldest log with rows that the intact edits do not place in a table. */
  Path firstNeededLog() {
    Path named = RocksLogSalvageReader.log(file.resolveSibling(""), minLogToKeep);
    // Until the rows of its first log are flushed, an open leaves only a lower bound. That log got
    // its number just before the manifest did.
    return Files.exists(named) || minLogToKeep >= number()
        ? named
        : RocksLogSalvageReader.log(file.resolveSibling(""), number() - 1);
  }

  /** Whether a table is newer than the intact edits: its flush was cut off, or its edit is lost. */
  boolean hasNewerTable() throws IOException {
    try (var files = Files.list(file.resolveSibling(""))) {
      return files
          .filter(one -> one.getFileName().toString().matches("\\d{1,18}\\.sst"))
          .anyMatch(table -> RocksLogSalvageReader.number(table) >= nextFileNumber);
    }
  }

  private long number() {
    return Long.parseLong(file.getFileName().toString().substring("MANIFEST-".length()));
  }

  private boolean hasUnwrittenSector() throws IOException {
    try (var in = new RandomAccessFile(file.toFile(), "r")) {
      in.seek(nextRecordAt);
      while (in.getFilePointer() < firstAfterDamage) {
        byte[] rest = new byte[(int) (SECTOR - in.getFilePointer() % SECTOR)];
        if (in.read(rest) == rest.length && Arrays.equals(rest, new byte[rest.length])) {
          return true;
        }
      }
      return false;
    }
  }

  @Override
  public void record(byte[] block, int from, int length, int type, long at) {
    if (at != nextRecordAt) {
      if (recordsAfterDamage++ == 0) {
        firstAfterDamage = at;
      }
      return;
    }
    long end = at + RocksLogSalvageReader.HEADER + length;
    nextRecordAt = RocksLogSalvageReader.skipPadding(end);
    edit.put(block, from, Math.min(length, edit.remaining()));
    if (type == RocksLogSalvageReader.WHOLE || type == RocksLogSalvageReader.LAST) {
      edit.flip();
      readNumericFields();
      edit.clear();
      intactBytes = end;
    }
  }

  private void readNumericFields() {
    while (true) {
      switch ((int) varint()) {
        case NEXT_FILE_NUMBER -> nextFileNumber = Math.max(nextFileNumber, varint());
        case MIN_LOG_NUMBER_TO_KEEP -> minLogToKeep = Math.max(minLogToKeep, varint());
        case LOG_NUMBER, PREVIOUS_LOG_NUMBER, MAX_COLUMN_FAMILY -> varint();
        default -> {
          return;
        }
      }
    }
  }

  /** 0 at the end of the edit. */
  private long varint() {
    long value = 0;
    for (int shift = 0; edit.hasRemaining(); shift += 7) {
      byte next = edit.get();
      value |= (next & 0x7FL) << shift;
      if (next >= 0) {
        break;
      }
    }
    return value;
  }
}
