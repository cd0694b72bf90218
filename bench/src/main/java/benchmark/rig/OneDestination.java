package benchmark.rig;

import benchmark.load.Traffic;
import benchmark.rig.ComparisonReport.Figure;
import benchmark.rig.Driver.Flow;
import benchmark.rig.Rounds.Series;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Hooks accepted and delivered over 1,000 sources on one destination, against one source with its
 * own sink.
 */
final class OneDestination {
  private static final int SOURCES = 1_000;

  private OneDestination() {}

  /** Starts a node of its own, since a baseline jar would refuse the setting. */
  static void measure(Testbed bed) throws IOException {
    HttpConsumer consumer = bed.consumer();
    Driver driver = bed.driver();
    var sources = new Sources();
    Traffic one = driver.trafficTo(sources.add("alone", consumer.sinkSettings()));
    List<String> names = sources.addMany("shared", SOURCES, "destination: app");
    Traffic many = driver.trafficTo(names);
    Build build = Build.of(bed.options()).getFirst();
    String settings =
        "  destinations: {app: {%s}}\n".formatted(consumer.sinkSettings()) + sources.yaml();
    List<String> command = Server.javaCommand("-jar", build.jar());
    try (var node =
        new Node(
            build,
            Server.highwater(bed.home().resolve("one-destination"), command, Map.of(), settings))) {
      driver.warmUp(node, one, consumer, bed.options().warm);
      driver.warmUp(node, many, consumer, bed.options().warm);
      var rounds = new Rounds();
      Series<Flow> shared = rounds.add(_ -> driver.flow(node, many, consumer));
      Series<Flow> alone = rounds.add(_ -> driver.flow(node, one, consumer));
      rounds.run(bed.options().rounds);
      bed.report()
          .ratio(
              ComparisonRow.ONE_DESTINATION,
              build,
              new Figure(
                  "accepted and delivered/s, %,d sources".formatted(SOURCES),
                  shared.values(Flow::endToEnd)),
              new Figure("one source", alone.values(Flow::endToEnd)),
              Target.atLeast(0.8));
    }
  }
}
