package dev.highwater.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.testing.Programs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Sets the wall clock of a child process by preloading {@code src/test/c/clockfault.c}. */
final class ClockFaultInjector {

  private final Path library;
  private final Path control;

  ClockFaultInjector(Path directory) throws IOException {
    library = directory.resolve("clockfault.so");
    control = Files.write(directory.resolve("clockfault.skew"), new byte[Long.BYTES]);
    Process gcc =
        Programs.command(
                "gcc",
                "-shared",
                "-fPIC",
                "-O1",
                "-o",
                library.toString(),
                "src/test/c/clockfault.c",
                "-ldl")
            .redirectErrorStream(true)
            .start();
    String output = new String(gcc.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(gcc.onExit().join().exitValue()).as(output).isZero();
  }

  /** Adds its variables to a child's, which may preload another library. */
  Map<String, String> addTo(Map<String, String> environment) {
    Map<String, String> all = new HashMap<>(environment);
    all.merge("LD_PRELOAD", library.toString(), (others, own) -> others + ":" + own);
    all.put("CLOCKFAULT", control.toString());
    return all;
  }

  /** Sets how far the clock is ahead, at once and for later starts. */
  void skew(Duration skew) throws IOException {
    var seconds = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.nativeOrder());
    // Without truncation, because the child has mapped the file.
    Files.write(control, seconds.putLong(skew.toSeconds()).array(), StandardOpenOption.WRITE);
  }
}
