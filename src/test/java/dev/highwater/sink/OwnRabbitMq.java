package dev.highwater.sink;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.testing.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** A RabbitMQ server for one test, configured by {@code rabbitmq.conf} in its directory. */
public record OwnRabbitMq(Path directory, int port, String epmdPort) {
  private static final String RABBITMQ = "/usr/lib/rabbitmq/bin/rabbitmq-server";

  public static void run(Path directory, int port, ThrowingConsumer<OwnRabbitMq> test)
      throws Throwable {
    String server = Programs.require(RABBITMQ);
    Files.writeString(directory.resolve("plugins"), "[rabbitmq_auth_mechanism_ssl].");
    String epmdPort = Integer.toString(TestPort.choose());
    // RabbitMQ would otherwise start a port mapper that outlives the test.
    try (var _ =
            new ServerProcess(
                Integer.parseInt(epmdPort),
                directory,
                "epmd",
                "-address",
                "127.0.0.1",
                "-port",
                "PORT");
        var _ =
            new ServerProcess(
                port,
                directory,
                "env",
                "HOME=" + directory,
                "ERL_EPMD_PORT=" + epmdPort,
                "RABBITMQ_NODENAME=own" + port + "@localhost",
                "RABBITMQ_DIST_PORT=" + TestPort.choose(),
                "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS=+S 1 +sbwt none +sbwtdcpu none +sbwtdio none -kernel inet_dist_use_interface {127,0,0,1}",
                "RABBITMQ_MNESIA_BASE=" + directory,
                "RABBITMQ_LOG_BASE=" + directory,
                "RABBITMQ_ENABLED_PLUGINS_FILE=" + directory.resolve("plugins"),
                "RABBITMQ_CONFIG_FILE=" + directory.resolve("rabbitmq.conf"),
                server)) {
      test.accept(new OwnRabbitMq(directory, port, epmdPort));
    }
  }

  public void eval(String erlang) throws Exception {
    var command =
        Programs.command(
            Path.of(RABBITMQ).resolveSibling("rabbitmqctl").toString(),
            "-n",
            "own" + port + "@localhost",
            "eval",
            erlang);
    command.environment().putAll(Map.of("HOME", directory.toString(), "ERL_EPMD_PORT", epmdPort));
    Process process = command.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }
}
