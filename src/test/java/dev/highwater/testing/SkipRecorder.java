package dev.highwater.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Records skipped tests for {@code src/build/SkippedTests.java}, as lines of "class: reason".
 * Surefire's reports cannot be used: they omit a class that aborts in {@code @BeforeAll}.
 */
public final class SkipRecorder implements TestExecutionListener {
  private static final Path DIRECTORY = Path.of("target/skipped-tests");

  private final Path file = DIRECTORY.resolve(UUID.randomUUID() + ".txt");

  @Override
  public void testPlanExecutionStarted(TestPlan plan) {
    append(""); // An empty file shows that tests ran and none was skipped.
  }

  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    record(test, reason);
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
      record(test, result.getThrowable().map(Throwable::getMessage).orElse("no reason given"));
    }
  }

  private void record(TestIdentifier test, String reason) {
    String testClass = test.getUniqueId().replaceFirst(".*?\\[class:[\\w.]*?(\\w+)].*", "$1");
    String line = reason.replace("Assumption failed: ", "").replaceAll("\\s+", " ");
    append(
        testClass
            + ": "
            + line
            + (test.isContainer() ? " (counted once for a group of tests)\n" : "\n"));
  }

  private void append(String text) {
    try {
      Files.createDirectories(DIRECTORY);
      Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
