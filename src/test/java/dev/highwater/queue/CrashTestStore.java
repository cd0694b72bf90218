package dev.highwater.queue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.hook.Hook;
import dev.highwater.store.DiskFaultInjector;
import dev.highwater.store.TestStoreSettings;
import dev.highwater.testing.Programs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Runs and kills successive {@link HookFeederProcess} processes on one data directory, then checks
 * it against the results they reported.
 */
final class CrashTestStore implements AutoCloseable {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

  private final Path directory;
  private final Path errors;
  private final Map<String, String> environment;
  private final Set<NumberedHook> acked = ConcurrentHashMap.newKeySet();
  private final Set<NumberedHook> refused = ConcurrentHashMap.newKeySet();

  /** Guarded by {@link #acked}. */
  private boolean ignoringOutput;

  private long highest;
  private long lastSeq;
  private @Nullable Feeder feeder;

  /** A process and the thread that reads its output. */
  private record Feeder(Process process, Thread reader) {}

  CrashTestStore(Path directory, Path errors, Map<String, String> environment) {
    this.directory = directory;
    this.errors = errors;
    this.environment = environment;
  }

  /** Starts the next process and waits until it has stored something. */
  void startFeeder() throws Exception {
    var builder =
        Programs.command(
                DiskFaultInjector.command(
                    HookFeederProcess.class, directory.toString(), Long.toString(highest + 1)))
            .redirectError(ProcessBuilder.Redirect.appendTo(errors.toFile()));
    builder.environment().putAll(environment);
    ignoringOutput = false;
    var process = builder.start();
    int before = acked.size();
    var lines = new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8));
    var reader = Thread.ofVirtual().start(() -> recordResults(lines));
    feeder = new Feeder(process, reader);
    long end = System.nanoTime() + START_TIMEOUT.toNanos();
    while (acked.size() < before + 10) {
      assertThat(process.isAlive() && System.nanoTime() < end)
          .as("the feeder stores hooks: %s", Files.readString(errors))
          .isTrue();
      reader.join(Duration.ofMillis(2));
    }
  }

  private void recordResults(BufferedReader lines) {
    try {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.matches("(stored|refused) \\d+\\.")) {
          int space = line.indexOf(' ');
          long number = Long.parseLong(line.substring(space + 1, line.length() - 1));
          note(line.startsWith("stored") ? acked : refused, NumberedHook.of(number));
        }
      }
    } catch (IOException e) {
      // The process exited and closed the pipe.
    }
  }

  private void note(Set<NumberedHook> results, NumberedHook hook) {
    synchronized (acked) {
      highest = Math.max(highest, hook.number());
      if (!ignoringOutput) {
        results.add(hook);
      }
    }
  }

  int refused() {
    return refused.size();
  }

  int acked() {
    return acked.size();
  }

  /**
   * Stops recording results. The kernel may report success for an fsync that overlaps a simulated
   * power cut, which no real client would see.
   */
  void ignoreFurtherOutput() {
    synchronized (acked) {
      ignoringOutput = true;
    }
  }

  /** Sends SIGKILL and waits until the output is recorded. */
  void kill() throws InterruptedException {
    var killed = feeder;
    if (killed == null || !killed.process.isAlive()) {
      throw new AssertionError("the feeder exited before it was killed");
    }
    killed.process.destroyForcibly().waitFor();
    killed.reader.join();
  }

  /**
   * Reopens the store and compares it with the recorded results.
   *
   * @param gapless whether seqs must be contiguous because there was no fence
   */
  void check(boolean gapless) throws Exception {
    try (var path = WritePathOnDisk.open(TestStoreSettings.in(directory).build())) {
      List<Hook> hooks = path.assertContents(acked, refused);
      List<Long> seqs = hooks.stream().map(Hook::seq).filter(seq -> seq > lastSeq).toList();
      assertThat(seqs).as("new seqs").isNotEmpty();
      if (gapless) {
        assertThat(seqs.getLast() - seqs.getFirst() + 1)
            .as("surviving seqs are contiguous")
            .isEqualTo(seqs.size());
      }
      lastSeq = path.status().marks().appliedSeq();
      hooks.forEach(hook -> highest = Math.max(highest, NumberedHook.of(hook).number()));
    }
  }

  @Override
  public void close() {
    if (feeder != null) {
      feeder.process.destroyForcibly();
    }
  }
}
