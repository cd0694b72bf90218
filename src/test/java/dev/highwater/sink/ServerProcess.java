package dev.highwater.sink;

import static org.awaitility.Awaitility.await;

import dev.highwater.testing.Programs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A real server that one test starts for itself, with its own password or certificate. */
public final class ServerProcess implements AutoCloseable {
  private final int port;
  private final Process process;

  /** Returns once it listens. The argument {@code PORT} is replaced by a free port. */
  public ServerProcess(Path directory, String program, String... arguments) throws IOException {
    this(TestPort.choose(), directory, program, arguments);
  }

  public ServerProcess(int port, Path directory, String program, String... arguments)
      throws IOException {
    this.port = port;
    List<String> command = new ArrayList<>(List.of(arguments));
    command.replaceAll(argument -> argument.equals("PORT") ? Integer.toString(port) : argument);
    command.addFirst(program);
    process =
        Programs.command(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("server.log").toFile())
            .start();
    try {
      await()
          .atMost(Duration.ofMinutes(3))
          .failFast(program + " has exited", () -> !process.isAlive())
          .ignoreExceptions()
          .untilAsserted(() -> new Socket(InetAddress.getLoopbackAddress(), port).close());
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  public int port() {
    return port;
  }

  /** Stops the process with its connections open, like a host that has lost its network. */
  public void freeze() throws IOException, InterruptedException {
    Programs.command("sh", "-c", "kill -STOP " + process.pid()).start().waitFor();
  }

  @Override
  public void close() {
    List<ProcessHandle> children = process.descendants().toList();
    children.forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly().onExit().join();
  }
}
