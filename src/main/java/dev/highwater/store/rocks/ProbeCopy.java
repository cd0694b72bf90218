package dev.highwater.store.rocks;

import dev.highwater.store.StoreException;
import dev.highwater.store.StoreSettings;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.FileSystemUtils;

/** A temporary copy of a damaged database, on which a repair is tried first. */
final class ProbeCopy {
  private static final Logger log = LoggerFactory.getLogger(ProbeCopy.class);

  private final Path database;
  private final Path path;

  ProbeCopy(StoreSettings settings) {
    this.database = settings.database();
    this.path = settings.directory().resolve("recovery-probe");
  }

  Path path() {
    return path;
  }

  /**
   * Links the files that will not change, and copies the others.
   *
   * @param readOnly whether it is opened read-only, which needs next to no free space
   */
  void create(boolean readOnly) throws IOException {
    Files.createDirectory(path);
    try (var files = Files.list(database)) {
      for (Path file : files.toList()) {
        String name = file.getFileName().toString();
        Path target = path.resolve(name);
        if (isTableOrBlob(name)
            || (readOnly
                && name.endsWith(".log")
                && RocksLogSalvageReader.findRecycledRecords(file).isEmpty())) {
          linkOrCopy(file, target);
        } else if (!name.startsWith("LOG") && !name.equals("LOCK") && Files.isRegularFile(file)) {
          Files.copy(file, target);
        }
      }
    }
    for (Path wal : RocksLogSalvageReader.logs(path)) {
      RocksLogSalvageReader.neutralizeRecycledRecords(wal);
    }
  }

  static boolean isTableOrBlob(String name) {
    return name.endsWith(".sst") || name.endsWith(".blob");
  }

  /** An error about the copy, with the paths of the original. */
  String describe(Exception failure) {
    return String.valueOf(failure.getMessage()).replace(path.toString(), database.toString());
  }

  /** Also removes a copy that a crash left. */
  void remove() throws StoreException {
    try {
      FileSystemUtils.deleteRecursively(path);
    } catch (IOException e) {
      throw new StoreException("cannot remove " + path + ": " + e, e);
    }
  }

  private static void linkOrCopy(Path file, Path target) throws IOException {
    try {
      Files.createLink(target, file);
    } catch (UnsupportedOperationException | FileSystemException e) {
      log.debug("Copying {} because it cannot be linked: {}", file, e.toString());
      Files.copy(file, target);
    }
  }
}
