package dev.highwater.durability;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import dev.highwater.testing.HighwaterProcess;
import dev.highwater.testing.Programs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Plays systemd: holds a listening socket, never accepts on it, and passes it to one node after
 * another. {@code systemd-socket-activate} opens the socket and becomes the shell that holds it.
 */
final class SocketHolder implements AutoCloseable {
  /** For each log file that it reads, runs a node and prints its pid and then its exit status. */
  private static final String SCRIPT =
      """
      while read -r log; do
        sh -c 'LISTEN_PID=$$ exec "$@"' sh "$@" </dev/null >"$log" 2>&1 &
        echo $!
        wait $!
        echo $?
      done
      """;

  private final Path home;
  private final Process shell;
  private final BufferedReader replies;

  SocketHolder(Path home, int port, List<String> command) throws IOException {
    this.home = home;
    var builder =
        Programs.command(
                "systemd-socket-activate",
                "--listen=127.0.0.1:" + port,
                "--setenv=AWS_EC2_METADATA_DISABLED=true",
                "sh",
                "-c",
                SCRIPT,
                "sh")
            .directory(home.toFile())
            .redirectError(home.resolve("holder.txt").toFile());
    builder.command().addAll(command);
    shell = builder.start();
    replies = shell.inputReader(UTF_8);
    awaitListening(shell, port); // The first connection starts the shell.
  }

  static void awaitListening(Process server, int port) {
    await()
        .failFast("the server has ended", () -> !server.isAlive())
        .ignoreExceptions()
        .untilAsserted(() -> new Socket(InetAddress.getLoopbackAddress(), port).close());
  }

  /** Starts a node and does not wait. The one before must have ended. */
  HighwaterProcess launch() throws IOException {
    Path output = Files.createTempFile(home, "output", ".txt");
    shell.outputWriter(UTF_8).append(output + "\n").flush();
    return new HighwaterProcess(new Child(ProcessHandle.of(readNumber())), output);
  }

  private int readNumber() {
    try {
      return Integer.parseInt(replies.readLine());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    shell.descendants().forEach(ProcessHandle::destroyForcibly);
    shell.destroyForcibly().onExit().join();
  }

  /** The shell's child. It has no handle if it ended at once. */
  private final class Child extends Process {
    private final Optional<ProcessHandle> handle;
    private final CompletableFuture<Integer> status =
        CompletableFuture.supplyAsync(SocketHolder.this::readNumber, Thread.ofPlatform()::start);

    Child(Optional<ProcessHandle> handle) {
      this.handle = handle;
    }

    @Override
    public int waitFor() {
      return status.join();
    }

    @Override
    public int exitValue() {
      if (!status.isDone()) {
        throw new IllegalThreadStateException("still running");
      }
      return status.join();
    }

    @Override
    public void destroy() {
      handle.ifPresent(ProcessHandle::destroy);
    }

    @Override
    public Process destroyForcibly() {
      handle.ifPresent(ProcessHandle::destroyForcibly);
      return this;
    }

    @Override
    public OutputStream getOutputStream() {
      return OutputStream.nullOutputStream();
    }

    @Override
    public InputStream getInputStream() {
      return InputStream.nullInputStream();
    }

    @Override
    public InputStream getErrorStream() {
      return InputStream.nullInputStream();
    }
  }
}
