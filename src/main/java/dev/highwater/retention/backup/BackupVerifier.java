package dev.highwater.retention.backup;

import dev.highwater.net.OutboundProxy;
import dev.highwater.retention.backup.BackupManifest.FileEntry;
import dev.highwater.retention.objectstore.BackupOrArchiveVerifier;
import dev.highwater.retention.objectstore.ObjectStore;
import dev.highwater.retention.objectstore.Sha256;
import dev.highwater.retention.objectstore.StorageLocation;
import dev.highwater.store.StoreException;
import dev.highwater.store.encryption.Keyring;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.springframework.boot.context.properties.EnableConfigurationProperties;

/**
 * Reads every snapshot and its log in full and reports which can be restored. Read-only, so the
 * node may be running.
 */
@EnableConfigurationProperties(BackupProperties.class)
public final class BackupVerifier implements BackupOrArchiveVerifier {
  private static final int MAX_ROUNDS = 3;

  private final BackupProperties settings;
  private final Keyring keyring;
  private final OutboundProxy proxy;

  /** The fault of each checked object by name; an empty string if it is intact. */
  private final Map<String, String> verdicts = new HashMap<>();

  private long bytes;

  private record Report(String headline, List<String> faults) {}

  BackupVerifier(BackupProperties settings, Keyring keyring, OutboundProxy proxy) {
    this.proxy = proxy;
    this.settings = settings;
    this.keyring = keyring;
  }

  @Override
  public boolean run(Consumer<String> output, LongConsumer progress) throws IOException {
    StorageLocation location = settings.location();
    if (location == null) {
      throw new IOException("highwater.backup.to is not set, so there are no backups");
    }
    try (ObjectStore objects = location.open(settings.s3(), proxy)) {
      var log = new LogReader(objects);
      // A running node may replace all listed backups while they are read.
      for (int round = 0; round < MAX_ROUNDS; round++) {
        List<String> names = manifestsIn(objects);
        if (names.isEmpty()) {
          output.accept("There is no backup in " + objects + ".");
          return false;
        }
        List<Report> kept = new ArrayList<>();
        for (String name : names) {
          Report report = read(objects, log, name, progress);
          if (!report.faults().isEmpty() && !manifestsIn(objects).contains(name)) {
            output.accept(name + ": deleted during the check");
            continue;
          }
          output.accept(report.headline());
          report.faults().forEach(fault -> output.accept("- " + fault));
          kept.add(report);
        }
        if (!kept.isEmpty()) {
          return kept.stream().allMatch(report -> report.faults().isEmpty());
        }
      }
      throw new IOException(
          "backups are replaced faster than they can be read; raise highwater.backup.keep");
    }
  }

  private static List<String> manifestsIn(ObjectStore objects) throws IOException {
    return objects.list(BackupManifest.folder()).stream().filter(BackupManifest::isName).toList();
  }

  private Report read(ObjectStore objects, LogReader log, String name, LongConsumer progress) {
    BackupManifest backup;
    try {
      backup = BackupWriter.read(objects, name);
      backup.requireKey(keyring);
    } catch (IOException e) {
      return new Report(name, List.of(String.valueOf(e.getMessage())));
    }
    List<String> faults = new ArrayList<>();
    for (FileEntry part : backup.files()) {
      String verdict = verdicts.get(part.object());
      if (verdict == null) {
        verdict = verdict(objects, part);
        verdicts.put(part.object(), verdict);
        bytes += part.size();
        progress.accept(bytes);
      }
      if (!verdict.isEmpty()) {
        faults.add(part.name() + " " + verdict);
      }
    }
    boolean hasFiles = faults.isEmpty();
    var end = LogReader.End.of(backup);
    try {
      end = log.check(backup, size -> progress.accept(bytes += size));
    } catch (IOException | StoreException e) {
      faults.add("its log cannot be read: " + e.getMessage());
    }
    if (end.fault() != null) {
      faults.add("%s, and %d later parts depend on it".formatted(end.fault(), end.laterParts()));
    }
    return new Report(
        "%s of %s, %,d bytes, with everything up to %s (seq %d): %s"
            .formatted(
                name,
                backup.madeAt(),
                backup.bytes(),
                end.completeAt(),
                end.seq(),
                faults.isEmpty()
                    ? "intact"
                    : hasFiles ? "its log breaks off" : "cannot be restored"),
        faults);
  }

  private static String verdict(ObjectStore objects, FileEntry part) {
    try (var in = objects.get(part.object())) {
      return Sha256.of(in).equals(part.sha256()) ? "" : "is damaged: " + part.object();
    } catch (IOException e) {
      return "cannot be read: " + e.getMessage();
    }
  }
}
