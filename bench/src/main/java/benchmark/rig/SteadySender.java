package benchmark.rig;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Sends hooks with unique bodies at a fixed rate and never retries. Read the results after closing
 * it.
 */
final class SteadySender implements AutoCloseable {
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor();
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final Map<String, Long> refusals = new ConcurrentHashMap<>();

  SteadySender(int port, double rate) {
    URI url = URI.create("http://127.0.0.1:" + port + "/webhooks/bench");
    timer.scheduleAtFixedRate(
        () -> requests.execute(() -> send(url)), 0, (long) (1e9 / rate), TimeUnit.NANOSECONDS);
  }

  private void send(URI url) {
    String body = UUID.randomUUID().toString();
    var request =
        HttpRequest.newBuilder(url)
            .timeout(Duration.ofSeconds(10))
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    try {
      int status = client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
      if (status / 100 == 2) {
        acknowledged.add(body);
      } else {
        refusals.merge("HTTP " + status, 1L, Long::sum);
      }
    } catch (IOException | InterruptedException e) {
      refusals.merge(e.getClass().getSimpleName(), 1L, Long::sum);
    }
  }

  /** The bodies that got a 2xx. */
  Set<String> acknowledged() {
    return acknowledged;
  }

  /** All other requests, counted by cause. */
  Map<String, Long> refusals() {
    return refusals;
  }

  @Override
  public void close() {
    timer.close();
    requests.close();
    client.close();
  }
}
