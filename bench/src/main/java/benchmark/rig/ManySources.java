package benchmark.rig;

import static benchmark.rig.ComparisonRow.IDLE_SCRAPE;
import static benchmark.rig.ComparisonRow.MANY_SOURCES;

import java.io.IOException;
import java.net.URI;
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
          figures.add(MANY_SOURCES, build, "KB in a scrape", Target.NONE, _ -> scrape(api));
          double lines = api.command("status").lines();
          figures.add(MANY_SOURCES, build, "lines of status", Target.NONE, _ -> lines);
        }
      }
      figures.report();
    }
  }

  /** A sink has most of its series only after its first attempt, and is idle five minutes later. */
  static void measureIdleScrape(Testbed bed) throws IOException {
    int count = bed.options().sources;
    var figures = new BuildFigures(bed, "%,d sources that had a hook".formatted(count));
    var sources = new Sources();
    List<String> names = sources.addMany("idle", count, bed.consumer().sinkSettings());
    for (Build build : Build.of(bed.options()).reversed()) {
      Path home = bed.home().resolve("idle-scrape-" + build.name());
      List<String> command = Server.javaCommand("-Xmx3g", List.of(), "-jar", build.jar());
      try (var node = new Node(build, Server.highwater(home, command, Map.of(), sources.yaml()))) {
        long before = bed.consumer().received();
        for (String name : names) {
          sendOne(node, name);
        }
        Driver.awaitReceived(bed.consumer(), before + count);
        Child.pause(build.isBaseline() ? 1_000 : 310_000);
        figures.add(IDLE_SCRAPE, build, "KB", Target.atMost(0.1), _ -> scrape(new OperatorCalls(node)));
      }
    }
    figures.report();
  }

  private static void sendOne(Node node, String source) throws IOException {
    var call = URI.create("http://127.0.0.1:" + node.port() + "/webhooks/" + source).toURL().openConnection();
    call.setDoOutput(true);
    call.setRequestProperty("Content-Type", "application/json");
    call.getOutputStream().write(new byte[] {'{', '}'});
    try (var answer = call.getInputStream()) {
      answer.readAllBytes();
    }
  }

  private static double scrape(OperatorCalls api) throws IOException {
    return api.download("/actuator/prometheus").bytes() / 1e3;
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
