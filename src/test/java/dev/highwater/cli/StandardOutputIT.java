package dev.highwater.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.testing.Programs;
import java.io.File;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
@Tag("full")
class StandardOutputIT {
  private static ProcessBuilder command() {
    String java = Programs.jdk("java");
    return Programs.command(java, "-jar", System.getProperty("test.jar"), "completion", "bash");
  }

  @Test
  void aCommandFailsIfTheDiskHasNoRoomForItsOutput() throws IOException, InterruptedException {
    Process process = command().redirectOutput(new File("/dev/full")).start();

    assertThat(process.getErrorStream()).asString(UTF_8).contains("The output is incomplete");
    assertThat(process.waitFor()).isOne();
  }

  @Test
  void aReaderThatLeavesEarlyIsNoFailure() throws IOException, InterruptedException {
    Process process = command().start();
    process.getInputStream().close();

    assertThat(process.getErrorStream()).asString(UTF_8).doesNotContain("incomplete");
    assertThat(process.waitFor()).isZero();
  }
}
