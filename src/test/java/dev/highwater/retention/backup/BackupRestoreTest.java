package dev.highwater.retention.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.highwater.net.OutboundProxy;
import dev.highwater.queue.WatermarkSnapshot;
import dev.highwater.retention.objectstore.CrashingObjectStore;
import dev.highwater.retention.objectstore.S3Properties;
import dev.highwater.retention.objectstore.StorageLocation;
import dev.highwater.retention.objectstore.UploadContent;
import dev.highwater.store.StoreException;
import dev.highwater.store.encryption.Keyring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.unit.DataSize;

/** Backs up and restores a real RocksDB store. */
class BackupRestoreTest {
  @TempDir Path home;

  private Path location = Path.of("");
  private CrashingObjectStore objects = new CrashingObjectStore(open(location.toAbsolutePath()));

  @BeforeEach
  void open() throws IOException {
    location = Files.createDirectory(home.resolve("elsewhere"));
    objects = new CrashingObjectStore(open(location));
  }

  private static dev.highwater.retention.objectstore.ObjectStore open(Path directory) {
    return new StorageLocation.Directory(directory).open(S3Properties.DEFAULTS, OutboundProxy.NONE);
  }

  private BackupTestNode start(String directory) throws StoreException {
    return BackupTestNode.start(home.resolve(directory), objects);
  }

  /** Backs up three hooks, accepts two more, and stops. */
  private void loseNode() throws IOException, StoreException {
    try (BackupTestNode node = start("lost")) {
      node.writeHooks(3);
      node.backUp();
      node.writeHooks(2);
    }
  }

  private BackupManifest latest() throws IOException {
    return BackupWriter.read(objects, objects.list("manifests/").getLast());
  }

  @Test
  void restoresTheLatestBackupAfterDiskLoss() throws Exception {
    loseNode();

    try (BackupTestNode node = start("new")) {
      assertThat(node.hooks()).containsExactly(1L, 2L, 3L);
      assertThat(node.generation().generation()).isEqualTo(2);
    }
  }

  @Test
  void verificationPassesOverBackupsThatTheNodeDeletesMeanwhile() throws Exception {
    var settings =
        new BackupProperties(
            location.toString(),
            Duration.ofSeconds(10),
            Duration.ofSeconds(1),
            2,
            DataSize.ofMegabytes(100),
            Duration.ofSeconds(5),
            true,
            S3Properties.DEFAULTS);
    var verifier = new BackupVerifier(settings, Keyring.NONE, OutboundProxy.NONE);
    List<String> report = new ArrayList<>();
    try (BackupTestNode node = start("node")) {
      node.writeHooks(3);
      String old = node.backUpOrFail().name();

      boolean intact =
          verifier.run(
              report::add,
              _ ->
                  assertThatCode(
                          () -> {
                            while (objects.list("manifests/").contains(old)) {
                              node.writeHooks(1);
                              node.backUpOrFail();
                            }
                          })
                      .doesNotThrowAnyException());

      assertThat(intact).isTrue();
      assertThat(report).startsWith(old + ": deleted during the check");
      assertThat(report.getLast()).endsWith("intact");
    }

    objects.delete(latest().files().getFirst().object());
    assertThat(
            new BackupVerifier(settings, Keyring.NONE, OutboundProxy.NONE)
                .run(report::add, _ -> {}))
        .isFalse();
  }

  @Test
  void generationsNeverShareASeq() throws Exception {
    loseNode();
    Set<Long> assigned = new HashSet<>(List.of(1L, 2L, 3L, 4L, 5L));

    for (int generation = 2; generation < 5; generation++) {
      try (BackupTestNode node = start("life " + generation)) {
        List<Long> before = node.hooks();
        node.writeHooks(2);
        List<Long> now = node.hooks();
        now.removeAll(before);
        assertThat(now).hasSize(2).doesNotContainAnyElementsOf(assigned);
        assigned.addAll(now);
      }
    }
  }

  @Test
  void doesNotUploadAFileTwice() throws Exception {
    try (BackupTestNode node = start("node")) {
      node.writeHooks(3);
      BackupManifest first = node.backUpOrFail();
      objects.put.clear();
      node.writeHooks(1);
      BackupManifest second = node.backUpOrFail();

      Set<String> before = new HashSet<>();
      first.files().forEach(file -> before.add(file.object()));
      assertThat(second.files()).anyMatch(file -> before.contains(file.object()));
      assertThat(objects.put)
          .doesNotContainAnyElementsOf(before)
          .doesNotHaveDuplicates()
          .endsWith(second.name());
    }
  }

  @Test
  void discardsACheckpointInterruptedByAFence() throws Exception {
    try (BackupTestNode node = start("node")) {
      node.writeHooks(3);
      var polls = new AtomicInteger();
      // Seq 3 is applied but not durable at the checkpoint. Its fsync then fails, and the fence
      // lifts before the next poll.
      node.marks =
          () ->
              polls.incrementAndGet() < 4
                  ? new WatermarkSnapshot(3, 2, 0, 0, 0, false)
                  : new WatermarkSnapshot(3, 3, 0, 0, 1, false);

      assertThat(node.backUp()).isNull();
      assertThat(objects.list("manifests/")).isEmpty();
      assertThat(home.resolve("node/backing-up")).doesNotExist();
    }
  }

  @Test
  void waitsUntilTheCheckpointIsDurable() throws Exception {
    try (BackupTestNode node = start("node")) {
      node.writeHooks(3);
      var polls = new AtomicInteger();
      node.marks =
          () -> {
            boolean durable = polls.incrementAndGet() > 5;
            assertThat(objects.put).noneMatch(name -> name.startsWith("files/") && !durable);
            return new WatermarkSnapshot(3, durable ? 3 : 1, 0, 0, 0, false);
          };

      BackupManifest made = node.backUpOrFail();

      assertThat(made.durableSeq()).isEqualTo(1);
      assertThat(made.nextSeq()).isEqualTo(4);
    }
  }

  @Test
  void removesALeftoverCheckpoint() throws Exception {
    try (BackupTestNode node = start("node")) {
      node.writeHooks(1);
      for (String left : List.of("node/backing-up", "node/backing-up.tmp")) {
        Files.createDirectory(home.resolve(left));
        Files.writeString(home.resolve(left).resolve("CURRENT"), "half");
      }

      assertThat(node.backUpOrFail().durableSeq()).isEqualTo(1);
      assertThat(home.resolve("node/backing-up")).doesNotExist();
    }
  }

  @Test
  void backupsGoOnWhileOldOnesCannotBeDeleted() throws Exception {
    try (BackupTestNode node = start("node")) {
      objects.refusesDeletes = true;
      for (int i = 0; i < 6; i++) {
        node.writeHooks(1);
        node.backUpOrFail();
      }
      objects.isFull = true;
      assertThatThrownBy(node::backUp).hasMessageContaining("quota");
      objects.isFull = false;
      node.writeHooks(1);
      node.backUpOrFail();
      assertThat(latest().durableSeq()).isEqualTo(7);
      assertThat(node.backupWriter.cleanupError()).isEqualTo("access denied");

      objects.refusesDeletes = false;
      node.backUpOrFail();
      assertThat(node.backupWriter.cleanupError()).isNull();
      assertThat(objects.list("manifests/")).hasSizeLessThan(6);
    }
  }

  @Test
  void deletesOldBackupsAndUnreferencedFiles() throws Exception {
    try (BackupTestNode node = start("node")) {
      for (int i = 0; i < 4; i++) {
        node.writeHooks(1);
        node.backUp();
      }
    }

    List<String> left = objects.list("manifests/");
    assertThat(left).containsExactly(BackupManifest.nameOf(1, 3), BackupManifest.nameOf(1, 4));
    Set<String> needed = new HashSet<>();
    for (String name : left) {
      BackupWriter.read(objects, name).files().forEach(file -> needed.add(file.object()));
    }
    assertThat(objects.list("files/")).containsExactlyInAnyOrderElementsOf(needed);
  }

  @Test
  void corruptManifestDoesNotBlockLaterBackups() throws Exception {
    try (BackupTestNode node = start("node")) {
      node.writeHooks(1);
      Path damaged = location.resolve(node.backUpOrFail().name());
      Files.writeString(damaged, "rot");

      for (int i = 0; i < 3; i++) {
        node.writeHooks(1);
        BackupManifest made = node.backUpOrFail();
        new BackupDownloader(objects, home.resolve("check")).download(made);
      }

      assertThat(damaged).doesNotExist();
      Set<String> needed = new HashSet<>();
      for (String name : objects.list("manifests/")) {
        BackupWriter.read(objects, name).files().forEach(file -> needed.add(file.object()));
      }
      assertThat(objects.list("files/")).containsExactlyInAnyOrderElementsOf(needed);
    }
  }

  @Test
  void uploadsADeletedFileAgain() throws Exception {
    try (BackupTestNode node = start("node")) {
      node.writeHooks(3);
      for (BackupManifest.FileEntry part : node.backUpOrFail().files()) {
        Files.delete(location.resolve(part.object()));
      }

      new BackupDownloader(objects, home.resolve("check")).download(node.backUpOrFail());
    }
  }

  @Test
  void crashAtAnyBackupStepLeavesARestorableBackup() throws Exception {
    try (BackupTestNode node = start("node")) {
      node.writeHooks(1);
      node.backUp();
      int kills = 0;
      for (boolean afterwards : new boolean[] {false, true}) {
        boolean survived = false;
        for (int calls = 0; !survived; calls++) {
          long before = latest().durableSeq();
          node.writeHooks(1);
          objects.killAfter(calls, afterwards);
          try {
            node.backUp();
          } catch (CrashingObjectStore.Killed e) {
            kills++;
          }
          survived = objects.heal();

          BackupManifest newest = latest();
          assertThat(newest.durableSeq()).isIn(before, node.last());
          new BackupDownloader(objects, home.resolve("check")).download(newest);
        }
      }
      assertThat(kills).isGreaterThan(20);
    }
  }

  @Test
  void whatAFailedBackupLeftIsRemovedBeforeTheNextUploads() throws Exception {
    try (BackupTestNode node = start("node")) {
      node.writeHooks(1);
      BackupManifest kept = node.backUpOrFail();
      String leftover = BackupManifest.filesFolder() + "0".repeat(64);
      objects.putIfAbsent(leftover, UploadContent.of(new byte[1]));
      objects.isFull = true;
      node.writeHooks(1);

      for (int attempt = 0; attempt < 2; attempt++) {
        assertThatIOException().isThrownBy(node::backUp);
      }

      assertThat(objects.list(BackupManifest.filesFolder()))
          .hasSameElementsAs(kept.files().stream().map(BackupManifest.FileEntry::object).toList());
    }
  }

  @Test
  void restoreResumesAfterACrashAtAnyStep() throws Exception {
    loseNode();
    int kills = 0;
    for (boolean afterwards : new boolean[] {false, true}) {
      boolean survived = false;
      for (int calls = 0; !survived; calls++) {
        String directory = "new " + afterwards + calls;
        objects.killAfter(calls, afterwards);
        try {
          BackupTestNode.prepare(home.resolve(directory), objects);
        } catch (CrashingObjectStore.Killed e) {
          kills++;
        }
        survived = objects.heal();

        try (BackupTestNode node = start(directory)) {
          assertThat(node.hooks()).containsExactly(1L, 2L, 3L);
          assertThat(node.last()).isGreaterThan(StartupRestore.SEQ_GAP);
        }
      }
    }
    assertThat(kills).isGreaterThan(20);
  }

  @Test
  void restoreFailsNamingACorruptFile() throws Exception {
    loseNode();
    BackupManifest.FileEntry part =
        latest().files().stream()
            .filter(file -> file.name().endsWith(".sst"))
            .findFirst()
            .orElseThrow();
    Path file = location.resolve(part.object());
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);

    assertThatExceptionOfType(StoreException.class)
        .isThrownBy(() -> start("new"))
        .withMessageContaining(part.name())
        .withMessageContaining("is damaged")
        .withMessageContaining("--verify-backup");
    assertThatExceptionOfType(StoreException.class).isThrownBy(() -> start("new"));
  }

  @Test
  void restoreFailsOnACorruptManifest() throws Exception {
    loseNode();
    Path manifest = location.resolve(objects.list("manifests/").getLast());
    Files.writeString(
        manifest, Files.readString(manifest).replace("\"durableSeq\":3", "\"durableSeq\":2"));

    assertThatExceptionOfType(StoreException.class)
        .isThrownBy(() -> start("new"))
        .withMessageContaining(manifest.getFileName() + " is damaged");
  }

  @Test
  void replacesAFileThatWasCutShort() throws Exception {
    try (BackupTestNode node = start("node")) {
      node.writeHooks(3);
      for (BackupManifest.FileEntry part : node.backUpOrFail().files()) {
        Files.write(location.resolve(part.object()), new byte[(int) part.size() / 2]);
      }

      assertThat(node.backUpOrFail().files())
          .isNotEmpty()
          .allSatisfy(part -> assertThat(location.resolve(part.object())).hasSize(part.size()));
    }
  }
}
