package benchmark.rig;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Fills a node through its public port, kills it, and times a fresh peer's takeover. That peer is
 * then filled up to the next size and killed in turn, so no hook is sent twice.
 */
final class TakeoverBenchmark {
  private static final String BACKLOG = "highwater_dispatch_backlog";
  private static final Duration MAX_STALL = Duration.ofMinutes(1);
  private static final int FILL_CONNECTIONS = 256;

  private final Options options;
  private final Path home;
  private final ClusterReport report;
  private final List<Node> nodes = new ArrayList<>();

  private record Node(Server server, RecordingConsumer consumer) {}

  TakeoverBenchmark(Options options, Path home, ClusterReport report) {
    this.options = options;
    this.home = home;
    this.report = report;
  }

  void run() throws IOException, SkippedException {
    try (Backend postgres = Backend.ownPostgres(home.resolve("postgres"), 0)) {
      try {
        Node owner = start(postgres);
        for (int size : options.backlogs) {
          fill(owner.server(), size);
          Node taker = start(postgres);
          measure(owner.server(), taker);
          owner = taker;
        }
      } finally {
        for (Node node : nodes) {
          node.server().close();
          node.consumer().close();
        }
      }
    }
  }

  private Node start(Backend postgres) throws IOException {
    String name = "node-" + nodes.size();
    var consumer = RecordingConsumer.hanging();
    Server server =
        Server.highwater(
            home.resolve(name),
            Server.javaCommand(
                "-Xmx512m", List.of("-XX:+ExitOnOutOfMemoryError"), "-jar", options.jar),
            Map.of(),
            NodeSettings.member(name, postgres, options)
                + NodeSettings.intakeOnly(consumer.port()));
    server.child.await("the backlog metric", () -> server.meter(BACKLOG) >= 0);
    nodes.add(new Node(server, consumer));
    return nodes.getLast();
  }

  private void fill(Server server, int size) throws IOException {
    for (long held = (long) server.meter(BACKLOG);
        held < size;
        held = (long) server.meter(BACKLOG)) {
      Load.Result result =
          Load.run(
                  server.port,
                  FILL_CONNECTIONS,
                  options.bodies.getFirst(),
                  edge -> {},
                  "count:" + (size - held))
              .getFirst();
      if (result.get("ok") == 0) {
        throw new IOException("the node accepts no hooks: " + result.errors());
      }
      report.add(
          ClusterRow.TAKEOVER,
          "filling to " + size,
          "%,.0f hooks/s %s",
          result.get("rate"),
          result.errors());
    }
  }

  private void measure(Server owner, Node taker) throws IOException {
    long hooks = (long) owner.meter(BACKLOG);
    if (!taker.consumer().bodies().isEmpty()) {
      throw new IOException("the peer delivered before the owner was killed");
    }
    long killed = System.nanoTime();
    owner.child.kill();
    Child process = taker.server().child;
    process.await("the first delivery", () -> !taker.consumer().bodies().isEmpty());
    long first = taker.consumer().firstArrivalNanos();
    report.add(
        ClusterRow.TAKEOVER,
        hooks + " hooks, kill to first delivery",
        "%.1f s with takeover-after %d s",
        (first - killed) / 1e9,
        options.takeoverAfter);
    awaitBacklog(taker.server(), hooks);
    double seconds = (System.nanoTime() - first) / 1e9;
    report.add(
        ClusterRow.TAKEOVER,
        hooks + " hooks, from then until all are fsynced",
        "%.1f s, %,.0f hooks/s; %d MB resident with -Xmx512m",
        seconds,
        hooks / seconds,
        process.residentBytes() >> 20);
  }

  /** The metric counts durable deliveries only. */
  private static void awaitBacklog(Server server, long hooks) throws IOException {
    long held = 0;
    long progressedAt = System.nanoTime();
    while (held < hooks) {
      Child.pause(250);
      long now = (long) server.meter(BACKLOG);
      if (now > held) {
        held = now;
        progressedAt = System.nanoTime();
      } else if (!server.child.isAlive()
          || System.nanoTime() - progressedAt > MAX_STALL.toNanos()) {
        throw new IOException("the takeover stopped at " + held + " of " + hooks + " hooks");
      }
    }
  }
}
