package dev.highwater.task;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class StallTolerantOutputTest {
  private final ByteArrayOutputStream read = new ByteArrayOutputStream();
  private final CompletableFuture<Boolean> reading = new CompletableFuture<>();
  private final PrintStream pipe =
      new PrintStream(
          new OutputStream() {
            @Override
            public void write(int value) {
              write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
              reading.join();
              read.write(bytes, offset, length);
            }
          },
          false,
          UTF_8);

  @Test
  void aLineIsOutWhenTheWriteReturnsEvenAfterAnInterrupt() throws Exception {
    reading.complete(true);
    var output = new StallTolerantOutput(pipe, Duration.ofHours(1), 1);
    Thread writer = output.start();

    Thread.currentThread().interrupt();
    output.write("last words\n".getBytes(UTF_8));

    assertThat(Thread.interrupted()).isTrue();
    assertThat(read.toString(UTF_8)).isEqualTo("last words\n");
    writer.interrupt();
  }

  @Test
  void aStalledReaderBlocksNobodyAndLearnsWhatItMissed() throws Exception {
    var output = new StallTolerantOutput(pipe, Duration.ofMillis(1), 4);
    Thread writer = output.start();

    for (int i = 0; i < 5; i++) {
      output.write((i + "\n").getBytes(UTF_8));
    }
    reading.complete(true);
    output.awaitEmptyQueue(Duration.ofHours(1));
    assertThat(read.toString(UTF_8)).contains("dropped");
    output.write("5\n".getBytes(UTF_8));

    await().until(() -> read.toString(UTF_8).endsWith("5\n"));
    assertThat(read.toString(UTF_8).lines())
        .containsExactly(
            "0", "1", "3 log entries were dropped because standard output was not being read", "5");
    writer.interrupt();
  }
}
