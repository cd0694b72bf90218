package dev.highwater.store.rocks;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Names the oldest file of the write-ahead log while there are several, or one whose rows are being
 * saved. Without that file the rest has no gap and ends at the newest seq, so nothing else would
 * show the loss. RocksDB's own tracking would add writes of the manifest to the fsync of hooks.
 *
 * <p>The name may be stale or missing, since RocksDB is asked whether it still needs the file. Not
 * thread-safe.
 */
final class OldestLogFile {
  private static final Logger log = LoggerFactory.getLogger(OldestLogFile.class);

  static final long NONE = 0;

  private final Path database;
  private final Path file;
  private long recorded = -1;

  OldestLogFile(Path database) {
    this.database = database;
    this.file = database.resolve("oldest-wal");
  }

  void record(long number) {
    if (number == recorded) {
      return;
    }
    try {
      if (number == NONE) {
        Files.deleteIfExists(file);
      } else {
        Files.writeString(file, number + "\n");
      }
      recorded = number;
    } catch (IOException e) {
      // As on a full disk. The next call tries again.
      log.debug("Cannot write {}: {}", file, e.toString());
    }
  }

  /** The named log if it is gone or empty, and otherwise null. */
  @Nullable Path missing() throws IOException {
    String text = Files.exists(file) ? Files.readString(file, ISO_8859_1) : "";
    if (!text.matches("\\d{1,18}\n")) {
      return null;
    }
    Path named = RocksLogSalvageReader.log(database, Long.parseLong(text.strip()));
    return Files.exists(named)
            && Files.size(named) > 0
            && !RocksLogSalvageReader.startsWithZeros(named)
        ? null
        : named;
  }

  /** Whether the closed database has rows in that log alone. Changes no file. */
  boolean isNeeded(Path named) throws RocksDBException {
    try (var options = new Options().setMaxOpenFiles(32);
        var opened = RocksDB.openReadOnly(options, database.toString())) {
      return RocksLogSalvageReader.number(named)
          >= opened.getLongProperty(DeletedLogDetector.FIRST_NEEDED);
    }
  }
}
