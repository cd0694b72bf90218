package benchmark.rig;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** Prints each result and rewrites {@code cluster.md}, so that an aborted run keeps what it has. */
final class ClusterReport {
  private final Path file = Options.target().resolve("cluster.md");
  private final StringBuilder text = new StringBuilder();

  ClusterReport(Options options) {
    text.append(
        "%d cores, Java %s; %d connections, %d-byte bodies, %d s warm-up, %d rounds of %d s%n%n"
            .formatted(
                Runtime.getRuntime().availableProcessors(),
                Runtime.version(),
                options.connections.getFirst(),
                options.bodies.getFirst(),
                options.warm,
                options.rounds,
                options.seconds));
    text.append("| row | figure | result |\n|---|---|---|\n");
  }

  void add(ClusterRow row, String figure, String format, Object... values) throws IOException {
    String line =
        "| %s | %s | %s |%n".formatted(row, figure, String.format(Locale.ROOT, format, values));
    System.out.print(line);
    Files.writeString(file, text.append(line));
  }

  Path file() {
    return file;
  }
}
