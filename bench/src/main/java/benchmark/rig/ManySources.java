package benchmark.rig;

import static benchmark.rig.ComparisonRow.MANY_SOURCES;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A scrape, {@code status} and the reload of one changed source, among many idle sources. */
final class ManySources {
  private ManySources() {}

  static void measure(Testbed bed) throws IOException {
    for (int count : List.of(bed.options().sources / 10, bed.options().sources)) {
      var figures = new BuildFigures(bed, "%,d sources".formatted(count));
      var sources = new Sources();
      sources.addMany("idle", count - 1, bed.consumer().sinkSettings());
      sources.add("changing", "timeout: 10s, " + bed.consumer().sinkSettings());
      for (Build build : Build.of(bed.options()).reversed()) {
        Path home = bed.home().resolve("many-" + count + "-" + build.name());
        List<String> command = Server.javaCommand("-Xmx3g", List.of(), "-jar", build.jar());
        String settings = "  reload: {interval: 0}\n" + sources.yaml();
        try (var node = new Node(build, Server.highwater(home, command, Map.of(), settings))) {
          var api = new OperatorCalls(node);
          Quiescence.await(node.child());
          figures.time(MANY_SOURCES, build, "ms to reload", Target.NONE, () -> reload(home, api));
          double peak = node.child().peakResidentBytes() / 1e6;
          figures.add(MANY_SOURCES, build, "peak resident MB", Target.NONE, _ -> peak);
          figures.add(
              MANY_SOURCES, build, "KB in a scrape", Target.atMost(0.1),
              _ -> api.download("/actuator/prometheus").bytes() / 1e3);
          double lines = api.command("status").lines();
          figures.add(MANY_SOURCES, build, "lines of status", Target.NONE, _ -> lines);
        }
      }
      figures.report();
    }
  }

  private static void reload(Path home, OperatorCalls api) throws IOException {
    Path file = home.resolve("application.yml");
    String old = Files.readString(file);
    Files.writeString(
        file,
        old.contains("timeout: 10s")
            ? old.replace("timeout: 10s", "timeout: 11s")
            : old.replace("timeout: 11s", "timeout: 10s"));
    String result = api.post("/api/v1/reload", new byte[0]).toString();
    if (!result.contains("changing")) {
      throw new IOException("the reload did not change the source: " + result);
    }
  }
}
