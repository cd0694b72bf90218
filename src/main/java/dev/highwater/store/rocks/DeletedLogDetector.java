package dev.highwater.store.rocks;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Notices that a file of the write-ahead log was deleted or emptied, as by a clean-up of {@code
 * *.log}. RocksDB goes on without it, and no restart would find its rows. Owned by the store
 * thread.
 */
final class DeletedLogDetector {
  /** RocksDB deletes only the files below this number. */
  static final String FIRST_NEEDED = "rocksdb.min-log-number-to-keep";

  private static final int HEADER_BYTES = 7;

  private final RocksDB database;
  private final Path directory;
  private final OldestLogFile oldest;

  /** By number, the files that RocksDB needs, and whether each was seen with a record. */
  private final NavigableMap<Long, Boolean> needed = new TreeMap<>();

  private boolean wasMissing;

  DeletedLogDetector(RocksDB database) {
    this.database = database;
    this.directory = Path.of(database.getName());
    this.oldest = new OldestLogFile(directory);
  }

  /**
   * Whether the log alone has been missing at this call and the last. If the whole directory is
   * being deleted, a flush would fail and cost the backlog that can still be delivered.
   */
  boolean isDeleted() throws RocksDBException {
    boolean before = wasMissing;
    wasMissing = isMissing() && Files.exists(directory.resolve("CURRENT"));
    return before && wasMissing;
  }

  /** Also brings the {@link OldestLogFile} up to date. */
  boolean isMissing() throws RocksDBException {
    try {
      List<Path> files = RocksLogSalvageReader.logs(directory);
      files.forEach(file -> needed.putIfAbsent(RocksLogSalvageReader.number(file), false));
      long newestLost = -1;
      for (long number : List.copyOf(needed.keySet())) {
        newestLost = isLost(number) ? number : newestLost;
      }
      // Read last, so that it covers every file that RocksDB itself has deleted.
      long firstNeeded = database.getLongProperty(FIRST_NEEDED);
      needed.headMap(firstNeeded).clear();
      oldest.record(needed.size() > 1 ? needed.firstKey() : OldestLogFile.NONE);
      return files.isEmpty() || newestLost >= firstNeeded;
    } catch (IOException | UncheckedIOException _) {
      return false;
    }
  }

  private boolean isLost(long number) throws IOException {
    try (InputStream file = Files.newInputStream(RocksLogSalvageReader.log(directory, number))) {
      byte[] header = file.readNBytes(HEADER_BYTES);
      boolean hadRecord = needed.merge(number, header.length > 0, Boolean::logicalOr);
      // After a truncation RocksDB writes on at its former offset, behind zeros.
      return header.length == 0 ? hadRecord : Arrays.equals(header, new byte[HEADER_BYTES]);
    } catch (NoSuchFileException _) {
      return true;
    }
  }
}
