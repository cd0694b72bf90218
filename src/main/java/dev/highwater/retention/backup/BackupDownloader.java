package dev.highwater.retention.backup;

import dev.highwater.retention.backup.BackupManifest.FileEntry;
import dev.highwater.retention.objectstore.ObjectStore;
import dev.highwater.retention.objectstore.Sha256;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.FileSystemUtils;

/**
 * Downloads and verifies the files of a backup. Keeps files that are already intact and deletes any
 * that do not belong to it.
 */
final class BackupDownloader {
  private static final Logger log = LoggerFactory.getLogger(BackupDownloader.class);
  private static final long PROGRESS_INTERVAL_BYTES = 256L * 1024 * 1024;

  private final ObjectStore objects;
  private final Path directory;

  BackupDownloader(ObjectStore objects, Path directory) {
    this.objects = objects;
    this.directory = directory;
  }

  void download(BackupManifest backup) throws IOException {
    Files.createDirectories(directory);
    Map<String, FileEntry> wanted =
        backup.files().stream().collect(Collectors.toMap(FileEntry::name, Function.identity()));
    List<Path> existing;
    try (var found = Files.list(directory)) {
      existing = found.toList();
    }
    for (Path file : existing) {
      if (!wanted.containsKey(file.getFileName().toString())) {
        FileSystemUtils.deleteRecursively(file);
      }
    }
    long done = 0;
    for (FileEntry part : backup.files()) {
      Path file = directory.resolve(part.name());
      if (!isIntact(file, part)) {
        fetch(file, part);
      }
      long reported = done / PROGRESS_INTERVAL_BYTES;
      done += part.size();
      if (done / PROGRESS_INTERVAL_BYTES > reported) {
        log.info("Restoring {}: {} of {} bytes", backup.name(), done, backup.bytes());
      }
    }
  }

  private static boolean isIntact(Path file, FileEntry part) throws IOException {
    if (!Files.exists(file) || Files.size(file) != part.size()) {
      return false;
    }
    try (var in = Files.newInputStream(file)) {
      return Sha256.of(in).equals(part.sha256());
    }
  }

  private void fetch(Path file, FileEntry part) throws IOException {
    String sha256;
    try (var in = objects.get(part.object());
        var out = Files.newOutputStream(file)) {
      sha256 = Sha256.copy(in, out);
    } catch (FileNotFoundException e) {
      throw new IOException(damage(part, "is missing"), e);
    } catch (IOException e) {
      // "No space left on device" does not say which disk is full.
      throw new IOException("cannot download to " + file + ": " + e.getMessage(), e);
    }
    if (!sha256.equals(part.sha256())) {
      throw new IOException(damage(part, "is damaged: SHA-256 mismatch"));
    }
  }

  private String damage(FileEntry part, String what) {
    return part.object()
        + " in "
        + objects
        + ", the file "
        + part.name()
        + " of the latest backup, "
        + what
        + "; other backups may share it. Run --verify-backup to find the latest intact "
        + "one, and move later manifests away to restore it";
  }
}
