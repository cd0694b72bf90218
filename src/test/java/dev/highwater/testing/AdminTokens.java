package dev.highwater.testing;

import dev.highwater.boot.SettingsNodeLocator;
import dev.highwater.cli.NodeLocator;
import dev.highwater.operator.security.AdminToken;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * The generated tokens of the nodes that tests have started, by operator port. A node with
 * configured credentials has none, and neither has a release before 2.0. Thread-safe.
 */
public final class AdminTokens {
  private record Entry(Path file, BooleanSupplier isRunning) {}

  private static final Map<Integer, Entry> BY_PORT = new ConcurrentHashMap<>();

  private AdminTokens() {}

  static void register(int port, Path dataDirectory, BooleanSupplier isRunning) {
    BY_PORT.put(port, new Entry(dataDirectory.resolve(AdminToken.NAME), isRunning));
  }

  private static @Nullable Path fileOf(int port) {
    Entry entry = BY_PORT.get(port);
    return entry != null && entry.isRunning.getAsBoolean() && Files.exists(entry.file)
        ? entry.file
        : null;
  }

  /** The token of the node with this operator port, or null. */
  public static @Nullable String of(int port) {
    Path file = fileOf(port);
    try {
      return file == null ? null : Files.readString(file).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Begins a request that has the token, if the URL is on a node's operator port. */
  public static HttpRequest.Builder request(URI url) {
    HttpRequest.Builder request = HttpRequest.newBuilder(url);
    String token = of(url.getPort());
    return token == null ? request : request.header("Authorization", "Bearer " + token);
  }

  /** Registers each node that starts in this JVM. Listed in {@code spring.factories}. */
  static final class Registrar implements ApplicationListener<ApplicationStartedEvent> {
    @Override
    public void onApplicationEvent(ApplicationStartedEvent event) {
      var node = event.getApplicationContext();
      Integer port = node.getEnvironment().getProperty("local.management.port", Integer.class);
      if (port != null && node.getBeanProvider(AdminToken.class).getIfAvailable() != null) {
        String directory = node.getEnvironment().getRequiredProperty("highwater.data-dir");
        register(port, Path.of(directory), node::isActive);
      }
    }
  }

  /**
   * Finds those nodes for commands that run in this JVM, which cannot have each node's directory
   * and environment. Listed in {@code spring.factories}.
   */
  @Order(Ordered.HIGHEST_PRECEDENCE)
  static final class Locator implements NodeLocator {
    private static final Pattern PORT = Pattern.compile(":(\\d{1,5})(/|$)");

    @Override
    public Node locate(@Nullable Path config, @Nullable String url) {
      if (config == null && url != null) {
        Matcher port = PORT.matcher(url);
        return new Node(url, port.find() ? fileOf(Integer.parseInt(port.group(1))) : null);
      }
      return new SettingsNodeLocator().locate(config, url);
    }
  }
}
