package benchmark.rig;

import benchmark.rig.ComparisonReport.Figure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * How fast the Linux archive starts, beside {@code java -jar} of the baseline jar, or of its own jar
 * if there is none. Every sample is a new process, on a store that exists and was stopped cleanly.
 */
final class StartComparisons {
  private static final int LOAD_SECONDS = 10;
  private static final Map<String, String> HEAP = Map.of("JAVA_OPTS", "-Xmx1g");
  private static final byte[] HOOK =
      ("POST /webhooks/bench HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
              + "Content-Length: 2\r\n\r\n{}")
          .getBytes(StandardCharsets.US_ASCII);

  private final Testbed bed;
  private final Program archive;
  private final Program jar;

  private record Program(String name, Build build, List<String> command) {}

  private record Started(Child child, int port, int operatorPort, double millis)
      implements Endpoint, AutoCloseable {
    @Override
    public void close() {
      child.close();
    }
  }

  private record Rates(double cold, double warm) {}

  StartComparisons(Testbed bed) throws IOException, SkippedException {
    this.bed = bed;
    List<Build> builds = Build.of(bed.options());
    archive = new Program("archive", builds.getFirst(), List.of(unpack(bed).toString()));
    jar =
        new Program(
            "java -jar",
            builds.getLast(),
            List.of(Child.java(), "-Xmx1g", "-jar", builds.getLast().jar()));
  }

  void firstResponse() throws IOException {
    try (var hanging = Sink.hanging()) {
      var rounds = new Rounds();
      var ours = rounds.add(restarts(archive, "start", hanging, 0));
      var plain = rounds.add(restarts(jar, "start", hanging, 0));
      rounds.run(bed.options().rounds);
      report(ComparisonRow.START_TO_2XX, "ms to the first 2xx", ours, plain, 0.4);
    }
  }

  void withBacklog() throws IOException {
    int hooks = bed.options().backlogs.getLast();
    try (var hanging = Sink.hanging()) {
      for (Program program : List.of(archive, jar)) {
        var rounds = new Rounds();
        var full = rounds.add(restarts(program, "full", hanging, hooks));
        var empty = rounds.add(restarts(program, "empty", hanging, 0));
        rounds.run(bed.options().rounds);
        bed.report()
            .ratio(
                ComparisonRow.START_WITH_BACKLOG,
                program.build(),
                new Figure(
                    "%s, ms to the first 2xx with %,d waiting".formatted(program.name(), hooks),
                    full.values(ms -> ms)),
                new Figure("empty", empty.values(ms -> ms)),
                program == archive ? Target.atMost(1.2) : Target.NONE);
        Matrix.delete(home(program, "full"));
      }
    }
  }

  void statusCommand() throws IOException {
    try (var node = start(archive, home(archive, "status"), bed.consumer().sinkSettings())) {
      node.child().awaitPort(node.operatorPort());
      status(archive, node);
      node.settle();
      var rounds = new Rounds();
      var ours = rounds.add(_ -> status(archive, node));
      var plain = rounds.add(_ -> status(jar, node));
      rounds.run(bed.options().rounds);
      report(ComparisonRow.STATUS_COMMAND, "ms", ours, plain, 0.3);
    }
  }

  void coldIntake() throws IOException {
    // The generator and the consumer have to be warm themselves.
    rates(archive, bed.shortWarmUp(), 1);
    var rounds = new Rounds();
    var ours = rounds.add(_ -> rates(archive, bed.options().warm, LOAD_SECONDS));
    var plain = rounds.add(_ -> rates(jar, bed.options().warm, LOAD_SECONDS));
    rounds.run(bed.options().rounds);
    for (Program program : List.of(archive, jar)) {
      var series = program == archive ? ours : plain;
      bed.report()
          .ratio(
              ComparisonRow.COLD_INTAKE,
              program.build(),
              new Figure(program.name() + ", hooks/s in the first 10 s", series.values(Rates::cold)),
              new Figure("warm", series.values(Rates::warm)),
              program == archive ? Target.atLeast(0.5) : Target.NONE);
    }
  }

  private Rates rates(Program program, int warmUp, int seconds) throws IOException {
    Path home = home(program, "cold");
    Driver driver = bed.driver();
    var traffic = driver.trafficTo(Node.INTAKE_ONLY);
    Rates rates;
    try (var node = start(program, home, bed.consumer().sinkSettings())) {
      long before = bed.consumer().received();
      Load.Result cold = driver.send(node, traffic, "closed:" + seconds);
      Driver.awaitReceived(bed.consumer(), before + (long) cold.get("accepted"));
      driver.warmUp(node, traffic, bed.consumer(), warmUp);
      rates =
          new Rates(cold.get("rate"), driver.send(node, traffic, "closed:" + seconds).get("rate"));
    }
    Matrix.delete(home);
    return rates;
  }

  /** Creates a store with a backlog for a sink that hangs, and returns a sampler of starts on it. */
  private Rounds.Sampler<Double> restarts(Program program, String name, Sink hanging, int hooks)
      throws IOException {
    Path home = home(program, name);
    String sink = "type: http, timeout: 10m, url: \"http://127.0.0.1:" + hanging.port() + "/\"";
    try (var node = start(program, home, sink)) {
      if (hooks > 0) {
        bed.driver().send(node, bed.driver().trafficTo(Node.INTAKE_ONLY), "count:" + hooks);
      }
      node.child().awaitPort(node.operatorPort());
      node.settle();
    }
    return _ -> {
      try (var node = start(program, home, sink)) {
        node.child().awaitPort(node.operatorPort());
        node.settle();
        return node.millis();
      }
    };
  }

  /** Returns as soon as a hook is accepted, which may be before the node is ready. */
  private static Started start(Program program, Path home, String sink) throws IOException {
    int port = Child.freePort();
    int operatorPort = Child.freePort();
    var sources = new Sources();
    sources.add(Node.INTAKE_ONLY, sink);
    Files.createDirectories(home);
    Files.writeString(
        home.resolve("application.yml"),
        """
        server: {port: %d, address: 127.0.0.1}
        management: {server: {port: %d}}
        highwater:
          store: {ballast: 0}
          shutdown: {grace: 0s, attempts: 0s}
        """
                .formatted(port, operatorPort)
            + sources.yaml());
    long begin = System.nanoTime();
    var child = Child.start(home, HEAP, program.command());
    child.await("the first 2xx", () -> accepts(port));
    return new Started(child, port, operatorPort, (System.nanoTime() - begin) / 1e6);
  }

  private static boolean accepts(int port) {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(60_000);
      socket.getOutputStream().write(HOOK);
      return new String(socket.getInputStream().readNBytes(10), StandardCharsets.US_ASCII)
          .equals("HTTP/1.1 2");
    } catch (IOException e) {
      return false;
    }
  }

  private double status(Program program, Started node) throws IOException {
    List<String> command = new ArrayList<>(program.command());
    command.addAll(List.of("status", "--url", "http://127.0.0.1:" + node.operatorPort()));
    long begin = System.nanoTime();
    // In the node's directory, the command finds the token.
    run(command, node.child().home());
    return (System.nanoTime() - begin) / 1e6;
  }

  private void report(
      ComparisonRow row,
      String unit,
      Rounds.Series<Double> ours,
      Rounds.Series<Double> plain,
      double target)
      throws IOException {
    bed.report()
        .ratio(
            row,
            archive.build(),
            new Figure("archive, " + unit, ours.values(ms -> ms)),
            new Figure(jar.build().label(jar.name()), plain.values(ms -> ms)),
            Target.atMost(target));
  }

  private Path home(Program program, String name) {
    return bed.home().resolve(name + (program == archive ? "-archive" : "-jar"));
  }

  /** Unpacks what release/build made of the jar under measurement, and returns its launcher. */
  static Path unpack(Testbed bed) throws IOException, SkippedException {
    Path home = bed.home().resolve("archive");
    if (!Files.exists(home)) {
      Path file = releaseFile(".tar.gz");
      if (Files.mismatch(releaseFile(".jar"), Path.of(bed.options().jar)) >= 0) {
        throw new SkippedException("the archive is of another jar; run release/build --reuse-jar");
      }
      Files.createDirectories(home);
      run(List.of("tar", "-xzf", file.toAbsolutePath().toString(), "--strip-components=1"), home);
    }
    return home.resolve("bin/highwater");
  }

  private static Path releaseFile(String suffix) throws IOException, SkippedException {
    Path release = Options.target().resolve("../../target/release");
    var missing = new SkippedException("there is no archive; run release/build --reuse-jar");
    if (!Files.isDirectory(release)) {
      throw missing;
    }
    try (var files = Files.list(release)) {
      return files
          .filter(file -> file.toString().endsWith(suffix))
          .findFirst()
          .orElseThrow(() -> missing);
    }
  }

  private static void run(List<String> command, Path directory) throws IOException {
    Process process =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException(String.join(" ", command) + " failed: " + output);
    }
  }
}
