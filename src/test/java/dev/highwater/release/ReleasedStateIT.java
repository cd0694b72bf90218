package dev.highwater.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.cluster.TestDatabase;
import dev.highwater.cluster.TestPostgres;
import dev.highwater.cluster.faults.ReleasedClock;
import dev.highwater.testing.HighwaterProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What a killed node and a killed member of 1.1.0 stored is read whole: pull offers, split parts,
 * versions, debounce, history and mutes.
 *
 * <p>Most of that expires within 30 days, so the reader's clock is set to shortly after the kill.
 */
@Tag("full")
class ReleasedStateIT {
  private static final String RELEASE = "1.1.0/";
  private static final Path NODE = ReleaseBaseline.DIRECTORY.resolve(RELEASE + "node.zip");
  private static final Path MEMBER = ReleaseBaseline.DIRECTORY.resolve(RELEASE + "member.zip");
  private static final Path DUMP = ReleaseBaseline.DIRECTORY.resolve(RELEASE + "member.sql");

  /** Counts are flushed every ten seconds, and a backup follows within ten more. */
  private static final Duration UNTIL_FLUSHED = Duration.ofSeconds(25);

  @TempDir Path home;

  @BeforeAll
  static void recordNodeIfAsked(@TempDir Path home) throws Exception {
    if (ReleaseBaseline.RECORDING && Files.notExists(NODE)) {
      write(home, "node", "");
      ReleasedDataIT.pack(home, NODE);
    }
  }

  @BeforeAll
  static void recordMemberIfAsked(@TempDir Path home) throws Exception {
    if (ReleaseBaseline.RECORDING && Files.notExists(MEMBER) && Files.notExists(DUMP)) {
      try (var postgres = TestPostgres.startPrivate()) {
        TestDatabase database = postgres.createDatabase();
        // Its successor waits this long.
        write(home, "member", ReleasedClusterDataIT.member(database, "first", "4s"));
        ReleasedDataIT.pack(home, MEMBER);
        Files.writeString(DUMP, postgres.dump(database));
      }
    }
  }

  @Test
  void theDataDirectoryOpensWithEverythingInIt() throws Exception {
    ReleasedDataIT.unpack(NODE, home, "saved", "data", "backup", "archive");
    read(
            "node",
            "",
            null,
            "history",
            "recent",
            "hooks",
            "replay",
            "stale-lease",
            "lease",
            "archive",
            "log",
            "silence")
        .assertIncludes(RELEASE + "node-directory");
    HighwaterProcess.run(home, Map.of(), "--verify-store");
  }

  @Test
  void theBackupRestoresEverythingInIt() throws Exception {
    ReleasedDataIT.unpack(NODE, home, "saved", "backup", "archive");
    read(
            "node",
            "",
            null,
            "history",
            "recent",
            "hooks",
            "replay",
            "stale-lease",
            "lease",
            "archive")
        .assertIncludes(RELEASE + "node-backup");
  }

  /** Unlike the others, this needs no optional program. */
  @Test
  void whatDoesNotExpireIsReadByTodaysClock() throws Exception {
    ReleasedDataIT.unpack(NODE, home, "saved", "data", "backup", "archive");
    try (var scenario = new ReleaseScenario(home)) {
      configure(scenario, home, "node", "");
      play(scenario, Map.of(), "hooks", "stale-lease", "lease", "archive", "log");
    }
  }

  /** A cluster's history, mutes and leases are in its database only. */
  @Test
  void theMembersStoreAloneOpensWithEverythingInIt() throws Exception {
    ReleasedDataIT.unpack(MEMBER, home, "saved", "data");
    read(
            "member",
            "cluster: {force-leave: true}\n",
            null,
            "recent",
            "hooks",
            "stale-lease",
            "lease")
        .assertIncludes(RELEASE + "member-store");
    HighwaterProcess.run(home, Map.of(), "--verify-store");
  }

  @Test
  void aNewNodeTakesOverEverythingFromTheDatabase() throws Exception {
    ReleasedDataIT.unpack(MEMBER, home, "saved");
    TestDatabase database = ReleasedClusterDataIT.restore(DUMP);
    String member = ReleasedClusterDataIT.member(database, "second", "30s");
    read(
            "member",
            member,
            database,
            "takeover",
            "history",
            "recent",
            "hooks",
            "replay",
            "lease",
            "silence",
            "cluster")
        .assertIncludes(RELEASE + "member-takeover");
  }

  @Test
  void theMemberReturnsToItsDatabase() throws Exception {
    ReleasedDataIT.unpack(MEMBER, home, "saved", "data");
    TestDatabase database = ReleasedClusterDataIT.restore(DUMP);
    String identity = "SELECT (id, epoch)::text FROM hw_member, hw_cluster";
    var before = database.strings(identity);
    String member = ReleasedClusterDataIT.member(database, "first", "30s");
    read("member", member, database, "history", "recent", "hooks", "replay", "lease")
        .assertIncludes(RELEASE + "member-return");
    assertThat(database.strings(identity)).as("the same member and epoch").isEqualTo(before);
  }

  private static void write(Path home, String kind, String settings) throws Exception {
    try (var scenario = new ReleaseScenario(home)) {
      configure(scenario, home, kind, settings);
      try (var node = HighwaterProcess.start(home)) {
        scenario.play(RELEASE + "write.yml", node, new ReleaseBaseline());
        if (kind.equals("node")) {
          scenario.play(RELEASE + "write-archive.yml", node, new ReleaseBaseline());
        }
        assertThat(node.hasEndedWithin(UNTIL_FLUSHED)).isFalse();
        if (kind.equals("node")) {
          scenario.play(RELEASE + "write-log.yml", node, new ReleaseBaseline());
        }
      }
      ReleaseRecording.save(home, scenario.saved());
    }
  }

  private ReleaseBaseline read(
      String kind, String settings, @Nullable TestDatabase database, String... topics)
      throws Exception {
    Duration skew = ReleaseRecording.skew(home);
    try (var scenario = new ReleaseScenario(home)) {
      if (database != null) {
        ReleaseRecording.skewEveryClock(database, skew);
        scenario.use(database);
      }
      configure(scenario, home, kind, settings);
      return play(scenario, ReleasedClock.environment(home, skew), topics);
    }
  }

  private ReleaseBaseline play(
      ReleaseScenario scenario, Map<String, String> environment, String... topics)
      throws Exception {
    scenario.define(ReleaseRecording.saved(home));
    scenario.recordFieldsOnlyIfAsked();
    try (var node = HighwaterProcess.start(home, environment)) {
      var facts = new ReleaseBaseline();
      for (String topic : topics) {
        scenario.play(RELEASE + "read-" + topic + ".yml", node, facts);
      }
      return facts;
    }
  }

  private static void configure(ReleaseScenario scenario, Path home, String kind, String settings)
      throws IOException {
    HighwaterProcess.configure(
        home,
        scenario.read(RELEASE + "stored-config.yml")
            + scenario.read(RELEASE + kind + "-config.yml")
            + settings);
  }
}
