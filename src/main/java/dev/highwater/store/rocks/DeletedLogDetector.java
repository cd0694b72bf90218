package dev.highwater.store.rocks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Notices that a file of the write-ahead log was deleted or emptied, as by a clean-up of {@code
 * *.log}. RocksDB goes on without it, and no restart would find its rows. Owned by the store
 * thread, except for {@link #synced}.
 */
final class DeletedLogDetector {
  /** RocksDB deletes only the files below this number. */
  private static final String FIRST_NEEDED = "rocksdb.min-log-number-to-keep";

  private record Seen(@Nullable Object identity, boolean hadRecord) {}

  private final RocksDB database;
  private final Path directory;
  private final OldestLogFile oldest;

  /** By number, the files that RocksDB needs. */
  private final NavigableMap<Long, Seen> needed = new TreeMap<>();

  private final AtomicLong syncedSequence = new AtomicLong();

  private boolean wasMissing;

  DeletedLogDetector(RocksDB database) {
    this.database = database;
    this.directory = Path.of(database.getName());
    this.oldest = new OldestLogFile(directory);
  }

  /** Notes that a sync has covered the write with this sequence number of RocksDB. */
  void synced(long sequence) {
    syncedSequence.accumulateAndGet(sequence, Math::max);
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
      files.forEach(
          file -> needed.putIfAbsent(RocksLogSalvageReader.number(file), new Seen(null, false)));
      SortedSet<Long> lost = new TreeSet<>();
      for (var log : new TreeMap<>(needed).entrySet()) {
        if (isLost(log.getKey(), log.getValue())) {
          lost.add(log.getKey());
        }
      }
      // Read last, so that it covers every file that RocksDB itself has deleted.
      long firstNeeded = database.getLongProperty(FIRST_NEEDED);
      needed.headMap(firstNeeded).clear();
      lost.headSet(firstNeeded).clear();
      SortedSet<Long> required = new TreeSet<>();
      if (needed.size() > 1 && hasSyncedRows(needed.firstKey())) {
        required.add(needed.firstKey());
      }
      if (!lost.isEmpty() && hasUnflushedRows()) {
        // The flush that saves them may fail halfway.
        required.addAll(lost);
      }
      oldest.record(required);
      return files.isEmpty() || !lost.isEmpty();
    } catch (IOException | UncheckedIOException _) {
      return false;
    }
  }

  /** If not, a power cut may empty the file, and that is no loss. */
  private boolean hasSyncedRows(long number) throws IOException {
    Path file = RocksLogSalvageReader.log(directory, number);
    return RocksLogSalvageReader.firstSequence(file) <= syncedSequence.get();
  }

  private boolean hasUnflushedRows() throws RocksDBException {
    return database.getAggregatedLongProperty("rocksdb.num-entries-active-mem-table") > 0
        || database.getAggregatedLongProperty("rocksdb.num-entries-imm-mem-tables") > 0;
  }

  private boolean isLost(long number, Seen before) throws IOException {
    Path file = RocksLogSalvageReader.log(directory, number);
    try {
      BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
      // A log rotation may put a new file in its place.
      if (before.identity() != null && !before.identity().equals(now.fileKey())) {
        return true;
      }
      needed.put(number, new Seen(now.fileKey(), before.hadRecord() || now.size() > 0));
      return now.size() == 0 ? before.hadRecord() : RocksLogSalvageReader.startsWithZeros(file);
    } catch (NoSuchFileException _) {
      return true;
    }
  }
}
