package benchmark.rig;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;

/** Runs the selected rows of {@code --cluster}. A row that fails does not stop the others. */
final class ClusterBenchmark {
  private final Options options;
  private final ClusterReport report;
  private boolean failed;

  private interface Measurement {
    void run() throws IOException, SQLException, SkippedException;
  }

  ClusterBenchmark(Options options) {
    this.options = options;
    this.report = new ClusterReport(options);
  }

  /** Returns whether no row failed. After a failure the servers' logs are kept. */
  boolean run() throws IOException {
    Path home = Matrix.freshHome("cluster");
    try (var comparisons = new IntakeComparisons(options, home.resolve("intake"), report)) {
      measure(ClusterRow.BASELINE, comparisons::localAgainstBaseline);
      measure(ClusterRow.INTAKE, comparisons::dualAgainstRowPerHook);
      measure(ClusterRow.LATENCY, comparisons::dualLatencyAgainstLocal);
    }
    measure(
        ClusterRow.TAKEOVER, new TakeoverBenchmark(options, home.resolve("takeover"), report)::run);
    measure(
        ClusterRow.RESTART,
        new RollingRestartBenchmark(options, home.resolve("restart"), report)::run);
    System.out.println("wrote " + report.file() + (failed ? "; logs are in " + home : ""));
    if (!failed) {
      Matrix.delete(home);
    }
    return !failed;
  }

  private void measure(ClusterRow row, Measurement measurement) throws IOException {
    if (!options.clusterRows.contains(row)) {
      return;
    }
    System.out.println(row);
    try {
      measurement.run();
    } catch (SkippedException e) {
      report.add(row, "skipped", "%s", e.getMessage());
    } catch (IOException | SQLException e) {
      failed = true;
      report.add(row, "FAILED", "%s", e.toString().lines().findFirst().orElse(""));
    }
  }
}
