package dev.highwater.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** CI installs every program, so it would not notice a test that fails without one. */
@Tag("fast")
class ProgramsTest {
  private static final Pattern STARTS_PROCESS =
      Pattern.compile(
          "new [\\w.]*ProcessBuilder\\(|ProcessBuilder::ne[w]|Runtime\\(\\)\\s*\\.exec");

  /** The second starts only the JDK and {@code gcc}, whose absence it handles. */
  private static final Set<String> EXEMPT = Set.of("Programs.java", "DiskFaultInjector.java");

  @Test
  void testsStartProcessesOnlyThroughPrograms() throws IOException {
    List<Path> others = new ArrayList<>();
    try (var files = Files.walk(Path.of("src/test/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (!EXEMPT.contains(file.getFileName().toString())
            && STARTS_PROCESS.matcher(Files.readString(file)).find()) {
          others.add(file);
        }
      }
    }

    assertThat(others)
        .as("use Programs.command, which skips the test if the program is missing")
        .isEmpty();
  }
}
