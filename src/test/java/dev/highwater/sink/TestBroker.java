package dev.highwater.sink;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;

/**
 * Finds a real broker: at the address in the environment ({@code
 * TEST_BROKER_REDIS=127.0.0.1:6379}), at its default local port, or in Docker. If there is none,
 * the test is skipped with a reason, or fails with {@code TEST_BROKERS=required}.
 *
 * <p>The broker may be shared, so tests use unique names and clean up.
 */
public final class TestBroker {
  private static final int CONNECT_MILLIS = 2000;

  private static final Map<String, GenericContainer<?>> CONTAINERS = new ConcurrentHashMap<>();

  private final String name;
  private final int port;
  private final String image;
  private final String[] command;

  /**
   * Describes a broker.
   *
   * @param name in lower case
   * @param port its default port
   * @param command for the Docker image; empty for the image's default
   */
  public TestBroker(String name, int port, String image, String... command) {
    this.name = name;
    this.port = port;
    this.image = image;
    this.command = command;
  }

  /** Checks that a running broker is suitable. */
  @FunctionalInterface
  public interface Check {
    Check NONE = address -> null;

    /** Returns what is wrong with it, or null. */
    @Nullable String fault(InetSocketAddress address) throws Exception;
  }

  /** Returns the broker's address, or aborts the test. */
  public InetSocketAddress find(Check check) {
    String variable = "TEST_BROKER_" + name.toUpperCase(Locale.ROOT);
    String given = System.getenv(variable);
    if (given != null && !given.isBlank()) {
      InetSocketAddress address = parse(variable, given);
      String fault = fault(address, Check.NONE);
      if (fault != null) {
        missing(
            "No %s: %s %s. To enable, start it there, or change %s."
                .formatted(name, given, fault, variable));
      }
      return address;
    }
    var usual = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    String fault = fault(usual, check);
    if (fault == null) {
      return usual;
    }
    if (hasDocker()) {
      GenericContainer<?> container = CONTAINERS.computeIfAbsent(name, _ -> container());
      return new InetSocketAddress(container.getHost(), container.getMappedPort(port));
    }
    String reason =
        "No %s: 127.0.0.1:%d %s. To enable, start it there, set %s=host:port, or start Docker."
            .formatted(name, port, fault, variable);
    missing(reason);
    throw new AssertionError("unreachable");
  }

  /**
   * Skips the test, or fails it where brokers are required. Never returns.
   *
   * @param reason one line for the build's summary: what is missing and how to enable the test
   */
  public static void missing(String reason) {
    if ("required".equals(System.getenv("TEST_BROKERS"))) {
      throw new AssertionError(reason);
    }
    System.out.println("Skipped: " + reason);
    Assumptions.abort(reason);
  }

  private static InetSocketAddress parse(String variable, String text) {
    int colon = text.lastIndexOf(':');
    if (colon < 1) {
      throw new IllegalArgumentException(variable + " must be host:port, not " + text);
    }
    return new InetSocketAddress(
        text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
  }

  private static @Nullable String fault(InetSocketAddress address, Check check) {
    try (var socket = new Socket()) {
      socket.connect(address, CONNECT_MILLIS);
      return check.fault(address);
    } catch (IOException e) {
      return "does not respond";
    } catch (Exception e) {
      return "is unusable (" + e + ")";
    }
  }

  public static boolean hasDocker() {
    try {
      return DockerClientFactory.instance().isDockerAvailable();
    } catch (RuntimeException e) {
      return false;
    }
  }

  // Testcontainers removes the container when the JVM exits.
  @SuppressWarnings("resource")
  private GenericContainer<?> container() {
    GenericContainer<?> container =
        new GenericContainer<>(DockerImageName.parse(image)).withExposedPorts(port);
    if (command.length > 0) {
      container.withCommand(command);
    }
    container.start();
    return container;
  }
}
