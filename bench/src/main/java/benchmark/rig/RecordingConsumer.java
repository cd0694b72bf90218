package benchmark.rig;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** An HTTP consumer that remembers the bodies it got and when the first arrived. Thread-safe. */
final class RecordingConsumer implements AutoCloseable {
  private final HttpServer server;
  private final Set<String> bodies = ConcurrentHashMap.newKeySet();
  private final AtomicLong requests = new AtomicLong();
  private volatile long firstArrivalNanos;

  private RecordingConsumer(boolean responds) throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 128);
    server.createContext(
        "/",
        exchange -> {
          String body =
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
          if (requests.getAndIncrement() == 0) {
            firstArrivalNanos = System.nanoTime();
          }
          bodies.add(body);
          if (responds) {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
          }
        });
    server.start();
  }

  static RecordingConsumer responding() throws IOException {
    return new RecordingConsumer(true);
  }

  static RecordingConsumer hanging() throws IOException {
    return new RecordingConsumer(false);
  }

  int port() {
    return server.getAddress().getPort();
  }

  Set<String> bodies() {
    return bodies;
  }

  long duplicates() {
    return requests.get() - bodies.size();
  }

  long firstArrivalNanos() {
    return firstArrivalNanos;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
