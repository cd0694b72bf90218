package dev.highwater.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.highwater.cluster.TcpProxy;
import dev.highwater.cluster.TestCluster;
import dev.highwater.cluster.TestDatabase;
import dev.highwater.cluster.TestPostgres;
import dev.highwater.operator.TestApiClient;
import dev.highwater.store.DiskFaultInjector;
import dev.highwater.testing.HighwaterProcess;
import dev.highwater.testing.Programs;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.springframework.util.FileSystemUtils;

/**
 * A node in its own process, with a disk, a clock and a database connection that can be made to
 * fail.
 */
final class NodeProcess implements AutoCloseable {
  private final String name;
  private final Path home;
  private final TcpProxy proxy;
  private final DiskFaultInjector disk;
  private final ClockFaultInjector clock;
  private List<String> command;
  private HighwaterProcess process;

  /** Read by the workload; everything else belongs to the test's thread. */
  private volatile @Nullable URI webhooks;

  /** Launches it without waiting. */
  NodeProcess(
      String name,
      Path parent,
      TestDatabase database,
      String sources,
      Duration clockSkew,
      List<String> command)
      throws IOException {
    this.name = name;
    this.command = command;
    home = Files.createDirectory(parent.resolve(name));
    disk = DiskFaultInjector.build(home).orElseGet(() -> Assumptions.abort("gcc is needed"));
    clock = new ClockFaultInjector(home);
    clock.skew(clockSkew);
    proxy = new TcpProxy(database.address());
    HighwaterProcess.configure(
        home,
        """
        wal: dual
        cluster: {url: "%s", username: %s, password: %s, node: %s, takeover-after: 3s}
        encryption: {keys: ["%s"]}
        queue: {commit-deadline: 3s}
        store: {ballast: 0}
        shutdown: {grace: 0s}
        %s
        """
            .formatted(
                database.via(proxy).url(),
                TestPostgres.USER,
                TestPostgres.PASSWORD,
                name,
                TestCluster.ENCRYPTION_KEY,
                sources));
    process = HighwaterProcess.launchCommand(command, home, clock.addTo(disk.environment()));
  }

  String name() {
    return name;
  }

  TcpProxy proxy() {
    return proxy;
  }

  ClockFaultInjector clock() {
    return clock;
  }

  TestApiClient api() {
    return TestApiClient.forOperatorPort(process.operatorPort());
  }

  DiskFaultInjector disk() {
    return disk;
  }

  /** The base of its webhook URLs, or null while it is down. */
  @Nullable URI webhooks() {
    return webhooks;
  }

  void launch() throws IOException {
    process = HighwaterProcess.launchCommand(command, home, clock.addTo(disk.environment()));
  }

  /** Stops it as an operator would, and launches it with another command. */
  void restartWith(List<String> other) throws IOException {
    process.terminate();
    await("the exit of " + name).until(() -> process.hasEndedWithin(Duration.ZERO));
    webhooks = null;
    command = other;
    launch();
  }

  /** How many deliveries it has completed since it was launched. */
  double delivered() throws IOException {
    return process
        .operator("/actuator/prometheus")
        .body()
        .lines()
        .filter(line -> line.matches("highwater_dispatch_attempts_seconds_count.*\"delivered\".*"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  String version() throws IOException {
    return process.operator("/api/v1/node").json().required("version").asString();
  }

  void awaitReady() {
    process.awaitReady();
    webhooks = process.webhookUrl("");
  }

  long backlog() throws IOException {
    return process.health("dispatch").get("details").get("backlog").asLong();
  }

  void kill() {
    process.close();
    webhooks = null;
  }

  void killAndDeleteData() throws IOException {
    kill();
    assertThat(FileSystemUtils.deleteRecursively(home.resolve("data"))).isTrue();
  }

  void signal(String signal) throws IOException {
    Process kill = Programs.command("sh", "-c", "kill -" + signal + " " + process.pid()).start();
    assertThat(kill.onExit().join().exitValue()).as("kill -" + signal).isZero();
  }

  @Override
  public void close() {
    kill();
    proxy.close();
  }
}
