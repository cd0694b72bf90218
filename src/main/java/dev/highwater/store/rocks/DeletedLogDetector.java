package dev.highwater.store.rocks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Notices that the write-ahead log was deleted, as by a clean-up of {@code *.log}. RocksDB goes on
 * writing to the open file, which no restart would find. Owned by the store thread.
 */
final class DeletedLogDetector {
  private final Path directory;

  /** Spares a listing of thousands of files. */
  private @Nullable Path newest;

  private boolean wasMissing;

  DeletedLogDetector(Path directory) {
    this.directory = directory;
  }

  /**
   * Whether the log alone has been missing at this call and the last. If the whole directory is
   * being deleted, a flush would fail and cost the backlog that can still be delivered.
   */
  boolean isDeleted() {
    boolean before = wasMissing;
    wasMissing = isMissing() && Files.exists(directory.resolve("CURRENT"));
    return before && wasMissing;
  }

  private boolean isMissing() {
    if (newest != null && Files.exists(newest)) {
      return false;
    }
    try (Stream<Path> files = Files.list(directory)) {
      newest =
          files
              .filter(file -> file.getFileName().toString().matches("\\d+\\.log"))
              .max(Path::compareTo)
              .orElse(null);
      return newest == null;
    } catch (IOException | UncheckedIOException _) {
      return false;
    }
  }
}
