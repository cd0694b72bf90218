package benchmark.rig;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Compares the intake of two running servers in alternating rounds, so that drift affects both
 * alike. Rows share their servers, which saves warm-up time.
 */
final class IntakeComparisons implements AutoCloseable {
  private static final int LATENCY_RATE = 200;

  private final Options options;
  private final Path home;
  private final ClusterReport report;
  private final Sink sink = Sink.hanging();
  private Backend postgres;
  private Server local;
  private Server dual;

  private interface Sampler {
    double sample() throws IOException, SQLException;
  }

  IntakeComparisons(Options options, Path home, ClusterReport report) throws IOException {
    this.options = options;
    this.home = home;
    this.report = report;
  }

  void localAgainstBaseline() throws IOException, SQLException, SkippedException {
    if (options.baselineJar == null) {
      throw new SkippedException("no --baseline-jar");
    }
    startLocal();
    try (Server baseline = start("baseline", options.baselineJar, "")) {
      warmUp(baseline);
      compareRates(ClusterRow.BASELINE, "wal: local", local, "baseline jar", baseline);
    }
  }

  void dualAgainstRowPerHook() throws IOException, SQLException, SkippedException {
    startDual();
    try (Server handler =
        Server.mvc(
            home.resolve("handler"),
            Backend.NONE,
            "--journal=postgres",
            "--postgres.url=" + postgres.url(),
            "--postgres.pool=" + options.pools.getFirst())) {
      warmUp(handler);
      compareRates(ClusterRow.INTAKE, "wal: dual", dual, "one row per hook", handler);
    }
  }

  void dualLatencyAgainstLocal() throws IOException, SQLException, SkippedException {
    startLocal();
    startDual();
    double[][] p50 =
        alternate(() -> latencyMillis(dual), () -> latencyMillis(local), this::commitMillis);
    summarize(ClusterRow.LATENCY, "wal: dual, p50 ms", "%.2f", p50[0]);
    summarize(ClusterRow.LATENCY, "wal: local, p50 ms", "%.2f", p50[1]);
    summarize(ClusterRow.LATENCY, "PostgreSQL commit, p50 ms", "%.2f", p50[2]);
    summarize(
        ClusterRow.LATENCY,
        "difference, in commits",
        "%.1f",
        IntStream.range(0, options.rounds)
            .mapToDouble(i -> (p50[0][i] - p50[1][i]) / p50[2][i])
            .toArray());
  }

  private void compareRates(
      ClusterRow row, String name, Server server, String referenceName, Server reference)
      throws IOException, SQLException {
    double[][] rates = alternate(() -> rate(row, server), () -> rate(row, reference));
    summarize(row, name + ", hooks/s", "%,.0f", rates[0]);
    summarize(row, referenceName + ", hooks/s", "%,.0f", rates[1]);
    summarize(
        row,
        "ratio",
        "%.3f",
        IntStream.range(0, options.rounds).mapToDouble(i -> rates[0][i] / rates[1][i]).toArray());
  }

  /** Returns each sampler's values by round. Every other round runs in reverse order. */
  private double[][] alternate(Sampler... samplers) throws IOException, SQLException {
    double[][] values = new double[samplers.length][options.rounds];
    for (int round = 0; round < options.rounds; round++) {
      for (int turn = 0; turn < samplers.length; turn++) {
        int index = round % 2 == 0 ? turn : samplers.length - 1 - turn;
        values[index][round] = samplers[index].sample();
      }
    }
    return values;
  }

  private void summarize(ClusterRow row, String figure, String format, double[] values)
      throws IOException {
    var range = Arrays.stream(values).summaryStatistics();
    report.add(
        row,
        figure,
        "%1$s (%1$s to %1$s)".formatted(format),
        Rounds.median(values),
        range.getMin(),
        range.getMax());
  }

  private double rate(ClusterRow row, Server server) throws IOException {
    return measure(row, server, "warm:1", "closed:" + options.seconds).get("rate");
  }

  private double latencyMillis(Server server) throws IOException {
    return measure(
                ClusterRow.LATENCY,
                server,
                "runin:1:" + LATENCY_RATE,
                "open:" + options.seconds + ":" + LATENCY_RATE)
            .get("p50")
        / 1e3;
  }

  private Load.Result measure(ClusterRow row, Server server, String... phases) throws IOException {
    Load.Result result = load(server, phases).getFirst();
    Quiescence.await(server.child);
    if (postgres != null) {
      Quiescence.await(postgres.child());
    }
    if (!result.errors().isEmpty()) {
      report.add(row, "ERRORS in one round", "%s", result.errors());
    }
    return result;
  }

  /** The median time to insert and commit one body in one round trip, at about the same rate. */
  private double commitMillis() throws SQLException {
    try (var connection = DriverManager.getConnection(postgres.url(), "postgres", "");
        var create = connection.createStatement();
        var insert = connection.prepareStatement("INSERT INTO commits (body) VALUES (?)")) {
      create.execute("CREATE TABLE IF NOT EXISTS commits (id bigserial PRIMARY KEY, body bytea)");
      byte[] body = new byte[options.bodies.getFirst()];
      new Random().nextBytes(body);
      insert.setBytes(1, body);
      // Warms up the driver.
      for (int i = 0; i < 500; i++) {
        insert.executeUpdate();
      }
      double[] millis = new double[LATENCY_RATE];
      for (int i = 0; i < millis.length; i++) {
        Child.pause(1000 / LATENCY_RATE);
        long start = System.nanoTime();
        insert.executeUpdate();
        millis[i] = (System.nanoTime() - start) / 1e6;
      }
      return Rounds.median(millis);
    }
  }

  private void startLocal() throws IOException {
    if (local == null) {
      local = start("local", options.jar, "");
      warmUp(local);
    }
  }

  private void startDual() throws IOException, SkippedException {
    if (postgres == null) {
      postgres = Backend.ownPostgres(home.resolve("postgres"), 0);
    }
    if (dual == null) {
      dual = start("dual", options.jar, NodeSettings.member("dual", postgres, options));
      warmUp(dual);
    }
  }

  private Server start(String name, String jar, String settings) throws IOException {
    return Server.highwater(
        home.resolve(name),
        Server.javaCommand("-jar", jar),
        Map.of(),
        settings + NodeSettings.intakeOnly(sink.port()));
  }

  private void warmUp(Server server) throws IOException {
    load(server, "warm:" + options.warm);
    Quiescence.await(server.child);
  }

  private List<Load.Result> load(Server server, String... phases) throws IOException {
    return Load.run(
        server.port, options.connections.getFirst(), options.bodies.getFirst(), edge -> {}, phases);
  }

  @Override
  public void close() throws IOException {
    if (local != null) {
      local.close();
    }
    if (dual != null) {
      dual.close();
    }
    if (postgres != null) {
      postgres.close();
    }
    sink.close();
  }
}
