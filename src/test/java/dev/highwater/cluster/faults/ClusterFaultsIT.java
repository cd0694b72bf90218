package dev.highwater.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.highwater.cluster.TestDatabase;
import dev.highwater.cluster.faults.HistoryChecker.Rule;
import dev.highwater.testing.EnduranceMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.util.FileSystemUtils;

/**
 * Runs three processes under load through each {@link ClusterFault} and checks the history. Then it
 * removes safeguards from the database, to show that the checker notices.
 *
 * <p>System properties, each after {@code ClusterFaultsIT.}: {@code seed}, {@code rounds}, {@code
 * rate} (events per second) and {@code faults} (names, separated by commas). The seed fixes the
 * choices, but not the timing. A failed run keeps its logs, stores and history in {@code target}.
 */
@Tag("full")
class ClusterFaultsIT {
  private final SplittableRandom random =
      new SplittableRandom(EnduranceMode.seed(ClusterFaultsIT.class));

  @Test
  void guaranteesHoldUnderFaultsAndFailWithoutTheirSafeguards() throws IOException {
    Path home = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "cluster-faults");
    var history = new History();
    try (var cluster = new ProcessCluster(home, random.nextLong())) {
      String step = "startup";
      try {
        cluster.start();
        int rounds = 0;
        for (ClusterFault fault : schedule()) {
          step = fault.name();
          var round = new FaultRound(cluster, history, random.split());
          round.run(fault, fault.losesDisk());
          System.out.printf("%s %s: responses %s%n", Instant.now(), fault, round.responses());
          assertThat(
                  HistoryChecker.check(history).stream()
                      .filter(violation -> violation.rule() != Rule.DELIVERED)
                      .limit(5))
              .isEmpty();
          // Otherwise the next fault meets the backlog and the copies that this one has left.
          if (++rounds % 3 == 0) {
            deliverAndCheck(cluster, history);
          }
        }
        deliverAndCheck(cluster, history);
        step = "the run without safeguards";
        removeSafeguards(cluster);
      } catch (RuntimeException | AssertionError e) {
        var failure = new AssertionError(step + " failed; see " + home + ": " + summaryOf(e), e);
        try {
          cluster.saveEvidence(history);
        } catch (IllegalStateException databaseDown) {
          failure.addSuppressed(databaseDown);
        }
        throw failure;
      }
    }
    FileSystemUtils.deleteRecursively(home);
  }

  /** Maven's summary shows one line and no cause, and a CI server may keep nothing else. */
  private static String summaryOf(Throwable failure) {
    String text = failure.toString().replaceAll("\\s+", " ");
    return Stream.of(failure.getStackTrace())
            .filter(frame -> frame.getClassName().startsWith("dev.highwater"))
            .limit(3)
            .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
            .toList()
        + " "
        + text.substring(0, Math.min(text.length(), 1_000));
  }

  private static void deliverAndCheck(ProcessCluster cluster, History history) {
    cluster.deliverBacklog();
    cluster.recordAttempts(history);
    assertThat(HistoryChecker.check(history).stream().limit(5)).isEmpty();
  }

  /** Each chosen fault once in random order, repeated to fill the rounds. */
  private List<ClusterFault> schedule() {
    String chosen = System.getProperty("ClusterFaultsIT.faults");
    List<ClusterFault> faults =
        new ArrayList<>(
            chosen == null
                ? List.of(ClusterFault.values())
                : Stream.of(chosen.split(",", -1)).map(ClusterFault::valueOf).toList());
    int rounds =
        Integer.getInteger("ClusterFaultsIT.rounds", EnduranceMode.rounds(faults.size(), 100));
    List<ClusterFault> schedule = new ArrayList<>();
    while (schedule.size() < rounds) {
      Collections.shuffle(faults, random);
      schedule.addAll(faults);
    }
    return schedule.subList(0, rounds);
  }

  /** Leaves the cluster broken, so it comes last. */
  private void removeSafeguards(ProcessCluster cluster) throws IOException {
    TestDatabase database = cluster.database();
    database.execute(
        "CREATE FUNCTION skip_row() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END'");

    // The database no longer records dedupe keys.
    assertBreaks(
        cluster,
        Rule.ONE_ID,
        (_, _) ->
            database.execute(
                "CREATE OR REPLACE TRIGGER skip BEFORE INSERT ON hw_dedupe_key FOR EACH ROW EXECUTE FUNCTION skip_row()"));

    // Sessions draw seqs out of order, which shows once a backlog moves to another node.
    database.execute("ALTER TABLE hw_hook ALTER seq SET CACHE 1000");
    assertBreaks(
        cluster,
        Rule.ORDER,
        (round, _) -> {
          String holder =
              await()
                  .until(
                      () ->
                          database.strings(
                              "SELECT name FROM hw_lease JOIN hw_member ON number = member WHERE sink LIKE '%/held-ordered'"),
                      found -> !found.isEmpty())
                  .getFirst();
          ClusterFault.PAUSE.inject(round, cluster.node(holder));
        });

    // A node's own deliveries have no second copy.
    database.execute(
        "CREATE TRIGGER skip BEFORE INSERT ON hw_delivery FOR EACH ROW WHEN (NEW.owner <> 0) EXECUTE FUNCTION skip_row()");
    assertBreaks(cluster, Rule.DELIVERED, ClusterFault.KILL_AND_DELETE_DATA);
  }

  /** One round usually shows the violation. */
  private void assertBreaks(ProcessCluster cluster, Rule rule, FaultRound.Injection fault)
      throws IOException {
    var history = new History();
    for (int i = 0; i < 10; i++) {
      new FaultRound(cluster, history, random.split()).run(fault, true);
      cluster.deliverBacklog();
      cluster.recordAttempts(history);
      long violations =
          HistoryChecker.check(history).stream()
              .filter(violation -> violation.rule() == rule)
              .count();
      if (violations > 0) {
        System.out.printf(
            "%s %s without its safeguard: %d violations%n", Instant.now(), rule, violations);
        return;
      }
    }
    throw new AssertionError("the checker found no violation of " + rule);
  }
}
