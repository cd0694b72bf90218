package dev.highwater.store.rocks;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Names the oldest file of the write-ahead log while there are several, and any whose rows are
 * being saved. Without that file the rest has no gap and ends at the newest seq, so nothing else
 * would show the loss. RocksDB's own tracking would add writes of the manifest to the fsync of
 * hooks.
 *
 * <p>The name may be stale or missing, since the manifest tells whether the file is still needed.
 * Not thread-safe.
 */
final class OldestLogFile {
  private static final Logger log = LoggerFactory.getLogger(OldestLogFile.class);

  private final Path database;
  private final Path file;
  private @Nullable String recorded;

  OldestLogFile(Path database) {
    this.database = database;
    this.file = database.resolve("oldest-wal");
  }

  void record(SortedSet<Long> numbers) {
    String text = numbers.stream().map(number -> number + "\n").collect(Collectors.joining());
    if (text.equals(recorded)) {
      return;
    }
    try {
      if (numbers.isEmpty()) {
        Files.deleteIfExists(file);
      } else {
        Files.writeString(file, text);
      }
      recorded = text;
    } catch (IOException e) {
      // As on a full disk. The next call tries again.
      log.debug("Cannot write {}: {}", file, e.toString());
    }
  }

  /** The named logs that the closed database needs, and that are gone or empty. */
  List<Path> missing() throws IOException {
    String text = Files.exists(file) ? Files.readString(file, ISO_8859_1) : "";
    if (!text.matches("(\\d{1,18}\n)++")) {
      return List.of();
    }
    long firstNeeded = ManifestScan.minLogToKeep(database);
    List<Path> missing = new ArrayList<>();
    for (String number : text.lines().toList()) {
      Path named = RocksLogSalvageReader.log(database, Long.parseLong(number));
      if (Long.parseLong(number) >= firstNeeded
          && (!Files.exists(named)
              || Files.size(named) == 0
              || RocksLogSalvageReader.startsWithZeros(named))) {
        missing.add(named);
      }
    }
    return missing;
  }
}
