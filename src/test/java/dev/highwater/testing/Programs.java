package dev.highwater.testing;

import dev.highwater.sink.TestBroker;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The only way in which a test starts a process, which {@code ProgramsTest} enforces. If a program
 * is missing, the test is skipped with a reason, or fails with {@code TEST_BROKERS=required}.
 */
public final class Programs {
  /** The system property with which only the {@code PATH} is searched. */
  static final String PATH_ONLY = "programs.path-only";

  private static final Path JDK = Path.of(System.getProperty("java.home"), "bin");

  /** Debian's packages, where they are not named after the program. */
  private static final Map<String, String> PACKAGES =
      Map.of(
          "epmd", "erlang-base",
          "mkfifo", "coreutils",
          "node", "nodejs",
          "setpriv", "util-linux",
          "systemd-socket-activate", "systemd",
          "tinyproxy", "tinyproxy-bin");

  private Programs() {}

  /** The path of one of the running JDK's tools, such as {@code java}. */
  public static String jdk(String tool) {
    return JDK.resolve(tool).toString();
  }

  /** Prepares a command, or skips the test. The first word is a program's name or absolute path. */
  public static ProcessBuilder command(String... words) {
    return command(List.of(words));
  }

  /** The same for a list. */
  public static ProcessBuilder command(List<String> words) {
    List<String> command = new ArrayList<>(words);
    if (!Path.of(words.getFirst()).startsWith(JDK)) {
      command.set(0, require(words.getFirst()));
    }
    return new ProcessBuilder(command);
  }

  /** Returns a program's path, or skips the test. For programs that another program starts. */
  public static String require(String program) {
    Optional<Path> found = find(program);
    if (found.isEmpty()) {
      String name = new File(program).getName();
      TestBroker.missing(
          "%s is not installed. Install it with: apt-get install %s"
              .formatted(name, PACKAGES.getOrDefault(name, name)));
    }
    return found.orElseThrow().toString();
  }

  /** Looks for a program in the {@link #directories}, or at its absolute path. */
  public static Optional<Path> find(String program) {
    return directories()
        .map(directory -> directory.resolve(program))
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
        .findFirst();
  }

  /** The {@code PATH}, and then where Debian keeps servers, with the newest PostgreSQL first. */
  public static Stream<Path> directories() {
    Stream<Path> path =
        Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
            .map(directory -> Path.of(directory).toAbsolutePath());
    if (Boolean.getBoolean(PATH_ONLY)) {
      return path;
    }
    Stream<Path> postgres =
        Stream.of(Objects.requireNonNullElse(new File("/usr/lib/postgresql").list(), new String[0]))
            .sorted(Comparator.reverseOrder())
            .map(version -> Path.of("/usr/lib/postgresql", version, "bin"));
    return Stream.concat(
        path, Stream.concat(Stream.of(Path.of("/usr/sbin"), Path.of("/sbin")), postgres));
  }
}
