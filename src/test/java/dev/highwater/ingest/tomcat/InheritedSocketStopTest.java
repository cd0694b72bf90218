package dev.highwater.ingest.tomcat;

import static dev.highwater.testing.TestTimeout.DEFAULT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.highwater.ingest.ClientAddressResolver;
import dev.highwater.ingest.RawHttpClient;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.connector.Connector;
import org.apache.catalina.startup.Tomcat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stops a bare Tomcat on a socket that the test holds. No connection times out by itself. */
class InheritedSocketStopTest {
  private static final Duration NO_LIMIT = Duration.ofMinutes(5);

  private final HeaderLimitingHttp11Protocol http = new HeaderLimitingHttp11Protocol();
  private final Tomcat tomcat = new Tomcat();
  private final CountDownLatch reading = new CountDownLatch(1);
  private final ServerSocketChannel held =
      ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
  private final int port = held.socket().getLocalPort();

  InheritedSocketStopTest() throws IOException {}

  @BeforeEach
  void start(@TempDir Path directory) throws IOException, LifecycleException {
    var limits = new ClientConnectionLimiter(new ClientAddressResolver(List.of()), 8, 8);
    http.endpoint().configure(NO_LIMIT, limits, InheritedSocket.of(held));
    http.setConnectionTimeout((int) NO_LIMIT.toMillis());
    var connector = new Connector(http);
    connector.setPort(port);
    tomcat.setBaseDir(directory.toString());
    tomcat.setConnector(connector);
    tomcat.addContext("", null);
    var servlet =
        new HttpServlet() {
          @Override
          protected void doPost(HttpServletRequest request, HttpServletResponse response)
              throws IOException {
            reading.countDown();
            request.getInputStream().readAllBytes();
            response.setStatus(204);
            response.setHeader("Connection", "close");
          }
        };
    tomcat.addServlet("", "hooks", servlet).addMapping("/");
    tomcat.start();
  }

  @AfterEach
  void stop() throws IOException, LifecycleException {
    try (held) {
      tomcat.stop();
      tomcat.destroy();
    }
  }

  @Test
  void newSendersAreServedWhileTheStopWaitsForASlowUpload() throws Exception {
    try (var upload = beginUpload()) {
      Thread stop = beginStop(Duration.ZERO, NO_LIMIT);
      await().until(() -> stop.getState() == Thread.State.TIMED_WAITING || !stop.isAlive());
      assertThat(stop.isAlive()).isTrue();

      try (var meanwhile = new RawHttpClient(port)) {
        assertThat(meanwhile.post("/", "{}").status()).isEqualTo(204);
      }

      assertThat(upload.send("}").read().status()).isEqualTo(204);
      assertThat(stop.join(DEFAULT_TIMEOUT)).isTrue();
    }
  }

  @Test
  void clientsThatStallCannotBlockTheStop() throws Exception {
    try (var _ = new RawHttpClient(port);
        var _ = new RawHttpClient(port).send("POST /web");
        var _ = beginUpload()) {
      Thread stop = beginStop(Duration.ofMillis(10), Duration.ofMillis(10));

      assertThat(stop.join(DEFAULT_TIMEOUT)).isTrue();
      assertThat(http.endpoint().openConnections()).isEqualTo(3);
    }
  }

  private RawHttpClient beginUpload() throws IOException, InterruptedException {
    var upload =
        new RawHttpClient(port).head("POST / HTTP/1.1", "Host: h", "Content-Length: 2").send("{");
    assertThat(reading.await(DEFAULT_TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    return upload;
  }

  private Thread beginStop(Duration timeout, Duration requestTimeout) {
    return Thread.ofPlatform()
        .start(new ConnectionDrainer(http::endpoint, timeout, requestTimeout)::stop);
  }
}
