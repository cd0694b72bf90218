package dev.highwater.release;

import dev.highwater.testing.HighwaterProcess;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/** A data directory, a backup and an archive that the released jar wrote open whole. */
@Tag("full")
public class ReleasedDataIT {
  private static final Path FIXTURE = ReleaseBaseline.DIRECTORY.resolve("stored.zip");

  @TempDir Path home;

  @BeforeAll
  static void recordFixtureIfAsked(@TempDir Path home) throws Exception {
    if (!ReleaseBaseline.RECORDING || Files.exists(FIXTURE)) {
      return;
    }
    play(home, "stored-write.yml");
    pack(home, FIXTURE);
  }

  @Test
  void theDataDirectoryOpensWithEverythingInIt() throws Exception {
    unpack(home, "data", "backup", "archive");
    play(home, "stored-read.yml", "stored-read-log.yml").assertIncludes("stored");
    HighwaterProcess.run(home, Map.of(), "--verify-store");
  }

  @Test
  void theBackupRestoresEverythingInIt() throws Exception {
    unpack(home, "backup", "archive");
    HighwaterProcess.run(
        home, Map.of(), "--verify-backup", "--highwater.backup.to=" + home.resolve("backup"));
    HighwaterProcess.run(
        home, Map.of(), "--verify-archive", "--highwater.archive.to=" + home.resolve("archive"));
    play(home, "stored-read.yml").assertIncludes("stored");
  }

  /** Starts a node, plays the files and kills it. Returns the facts of the first file. */
  private static ReleaseBaseline play(Path home, String file, String... more) throws Exception {
    try (var scenario = new ReleaseScenario(home)) {
      HighwaterProcess.configure(home, scenario.read("stored-config.yml"));
      try (var node = HighwaterProcess.start(home)) {
        var facts = new ReleaseBaseline();
        scenario.play(file, node, facts);
        for (String next : more) {
          scenario.play(next, node, new ReleaseBaseline());
        }
        return facts;
      }
    }
  }

  static void pack(Path home, Path fixture) throws IOException {
    try (var zip = FileSystems.newFileSystem(fixture, Map.of("create", "true"));
        var files = Files.walk(home)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = home.relativize(file).toString();
        // RocksDB's own log names the machine, and its unpacked library is large.
        if (name.matches("(data|backup|archive|saved)/.*")
            && !name.matches(".*(/LOG[^/]*|\\.so)")) {
          Files.createDirectories(zip.getPath(name).getParent());
          Files.copy(file, zip.getPath(name));
        }
      }
    }
  }

  public static void unpack(Path home, String... directories) throws IOException {
    unpack(FIXTURE, home, directories);
  }

  public static void unpack(Path fixture, Path home, String... directories) throws IOException {
    try (var zip = FileSystems.newFileSystem(fixture)) {
      for (String directory : directories) {
        FileSystemUtils.copyRecursively(zip.getPath(directory), home.resolve(directory));
      }
    }
  }
}
