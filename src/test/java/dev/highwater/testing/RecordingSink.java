package dev.highwater.testing;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** An HTTP endpoint that records deliveries and responds with 204 by default. */
public final class RecordingSink implements AutoCloseable {
  private final HttpServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private volatile int status = 204;
  private final ConcurrentLinkedQueue<Delivery> deliveries = new ConcurrentLinkedQueue<>();

  /**
   * A completely received request.
   *
   * @param headers the first value of each, by lower-case name
   * @param digest SHA-256 of the body
   */
  public record Delivery(Map<String, String> headers, String digest) {
    public String header(String name) {
      return Objects.requireNonNull(headers.get(name), name);
    }

    /** The id Highwater gave the hook. */
    public String hookId() {
      return header("webhook-id");
    }

    /** As in {@link HookSender.Attempt#key()}. */
    public String key() {
      return header("x-id") + "#" + header("x-try");
    }
  }

  public RecordingSink() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100);
    server.setExecutor(threads);
    server.createContext("/", this::handle);
    server.start();
  }

  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/hooks";
  }

  public void respondWith(int other) {
    status = other;
  }

  public List<Delivery> deliveries() {
    return List.copyOf(deliveries);
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readAllBytes();
      Map<String, String> headers = new TreeMap<>();
      exchange
          .getRequestHeaders()
          .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.getFirst()));
      if (headers.getOrDefault("content-length", "-1").equals(Integer.toString(body.length))) {
        deliveries.add(new Delivery(headers, HookSender.digest(body)));
      }
      exchange.sendResponseHeaders(status, -1);
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.close();
  }
}
