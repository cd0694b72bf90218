package dev.highwater.cli;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdleTimeoutStreamTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 1_000})
  void aBodyThatStallsFailsInsteadOfEnding(int declaredLength) throws Exception {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, declaredLength);
          exchange.getResponseBody().write('x');
          exchange.getResponseBody().flush();
        });
    server.start();
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.getAddress().getPort()))
            .build();
    try (var client = HttpClient.newHttpClient();
        var body =
            new IdleTimeoutStream(
                client.send(request, BodyHandlers.ofInputStream()).body(),
                Duration.ofMillis(100))) {
      assertThatThrownBy(body::readAllBytes).isInstanceOf(HttpTimeoutException.class);
    } finally {
      server.stop(0);
    }
  }
}
