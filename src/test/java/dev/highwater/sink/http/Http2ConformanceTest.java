package dev.highwater.sink.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.highwater.hook.SourceRef;
import dev.highwater.net.OutboundProxy;
import dev.highwater.sink.BrokerProxy;
import dev.highwater.sink.Sink;
import dev.highwater.sink.SinkConformance;
import dev.highwater.sink.SinkFactory;
import dev.highwater.sink.SinkFactoryInput;
import dev.highwater.sink.TestAttempts;
import dev.highwater.sink.TestPort;
import dev.highwater.sink.egress.EgressPolicy;
import dev.highwater.source.certificate.TestPki;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.catalina.Context;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.connector.Connector;
import org.apache.catalina.startup.Tomcat;
import org.apache.catalina.webresources.TomcatURLStreamHandlerFactory;
import org.apache.coyote.AbstractProtocol;
import org.apache.coyote.http11.Http11NioProtocol;
import org.apache.coyote.http2.Http2Protocol;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.tomcat.util.modeler.Registry;
import org.apache.tomcat.util.net.SSLHostConfig;
import org.apache.tomcat.util.net.SSLHostConfigCertificate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the conformance suite over HTTP/2 and TLS against Tomcat. */
class Http2ConformanceTest extends SinkConformance {
  private static final char[] PASSWORD = "for-this-test".toCharArray();
  private static final TestPki.Identity AUTHORITY = TestPki.authority("Test CA");
  private static final TestPki.Identity SERVER = TestPki.issue(AUTHORITY, "sink.test", "sink.test");

  @TempDir Path directory;

  @Override
  protected SinkFactory factory(Duration idle) {
    return new HttpSinkFactory(
        InstantSource.system(),
        "Highwater/test",
        source -> EgressPolicy.ANY,
        EmptyTlsBundles.NONE,
        OutboundProxy.NONE,
        host -> new InetAddress[] {InetAddress.ofLiteral("127.0.0.1")},
        new DefaultClientTlsStrategy(TestPki.trusting(AUTHORITY)),
        idle);
  }

  @Override
  protected @Nullable ReceivedClaim claimIn(ReceivedMessage received) {
    return ClaimReader.read(received);
  }

  @Override
  protected Receiver receiver() {
    // Match the JVM-wide settings that Spring Boot expects in later tests.
    TomcatURLStreamHandlerFactory.disable();
    Registry.disableRegistry();
    return new Http2Receiver(directory);
  }

  @Test
  void aLargeHookOnASlowLinkHoldsUpNoOtherStream() throws Exception {
    try (var receiver = (Http2Receiver) receiver();
        var proxy =
            new BrokerProxy(
                new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), receiver.port))) {
      String url = "https://sink.test:" + proxy.port() + "/hooks";
      var settings = Map.of("url", url, "http-version", "2");
      var spec = new SinkFactoryInput(new SourceRef("acme", "stripe"), "none", "main", settings);
      try (Sink sink = factory(Duration.ofMinutes(1)).create(spec)) {
        proxy.stallAfter(100_000);
        var large = new FutureTask<>(() -> sink.deliver(TestAttempts.of(1, new byte[1 << 20])));
        Thread.startVirtualThread(large);
        await().until(() -> proxy.stalled() == 1);

        assertThat(sink.deliver(TestAttempts.of(2, new byte[1])).detail()).isEqualTo("HTTP 200");

        proxy.stallAfter(Long.MAX_VALUE);
        assertThat(large.get().detail()).isEqualTo("HTTP 200");
      }
    }
  }

  private static final class Http2Receiver implements Receiver {
    private final Path directory;
    private final List<ReceivedMessage> confirmed = new CopyOnWriteArrayList<>();
    private volatile Behaviour behaviour = Behaviour.CONFIRM;
    private volatile CountDownLatch stopped = new CountDownLatch(1);
    private @Nullable Tomcat tomcat;
    private int port;

    Http2Receiver(Path directory) {
      this.directory = directory;
      start();
    }

    private void respond(HttpServletRequest request, HttpServletResponse response)
        throws IOException, InterruptedException {
      if (!request.getProtocol().equals("HTTP/2.0")) {
        response.sendError(505);
        return;
      }
      byte[] body = request.getInputStream().readAllBytes();
      if (request.getRequestURI().endsWith("/refused")) {
        response.setStatus(503);
        return;
      }
      if ("Bearer wrong".equals(request.getHeader("authorization"))) {
        response.setStatus(401);
        return;
      }
      switch (behaviour) {
        case CONFIRM -> confirm(request, body);
        case CONFIRM_SLOWLY -> {
          stopped.await(500, TimeUnit.MILLISECONDS);
          confirm(request, body);
        }
        case REFUSE -> response.setStatus(503);
        case NEVER_RESPOND -> {
          stopped.await();
          response.setStatus(503);
        }
      }
    }

    private void confirm(HttpServletRequest request, byte[] body) {
      Map<String, String> headers = new HashMap<>();
      request
          .getHeaderNames()
          .asIterator()
          .forEachRemaining(name -> headers.put(name, request.getHeader(name)));
      confirmed.add(ReceivedMessage.of(request.getHeader("webhook-id"), body, headers));
    }

    @Override
    public Map<String, String> settings(Duration timeout) {
      return Map.of(
          "url",
          "https://sink.test:" + port + "/hooks",
          "http-version",
          "2",
          "timeout",
          timeout.toMillis() + "ms");
    }

    @Override
    public Map<String, String> refusedSettings(Duration timeout) {
      Map<String, String> settings = new HashMap<>(settings(timeout));
      settings.put("url", "https://sink.test:" + port + "/hooks/refused");
      return settings;
    }

    @Override
    public Map<String, String> wrongCredentialsSettings(Duration timeout) {
      Map<String, String> settings = new HashMap<>(settings(timeout));
      settings.put("headers.authorization", "Bearer wrong");
      return settings;
    }

    @Override
    public List<ReceivedMessage> confirmed() {
      return confirmed;
    }

    @Override
    public int connections() {
      Tomcat running = tomcat;
      if (running == null) {
        return 0;
      }
      // Tomcat also counts the connection that it is waiting to accept.
      var protocol = (AbstractProtocol<?>) running.getConnector().getProtocolHandler();
      return (int) protocol.getConnectionCount() - 1;
    }

    @Override
    public void behave(Behaviour next) {
      behaviour = next;
    }

    @Override
    public void stop() {
      stopped.countDown();
      Tomcat running = tomcat;
      tomcat = null;
      if (running != null) {
        try {
          running.stop();
          running.destroy();
        } catch (LifecycleException e) {
          throw new AssertionError(e);
        }
      }
    }

    @Override
    public void start() {
      stopped = new CountDownLatch(1);
      if (port == 0) {
        port = TestPort.choose();
      }
      try {
        Tomcat server = new Tomcat();
        server.setBaseDir(directory.toString());
        server.setConnector(connector());
        Context context = server.addContext("", null);
        Tomcat.addServlet(context, "hooks", new Hooks()).addMapping("/*");
        server.start();
        tomcat = server;
      } catch (LifecycleException | GeneralSecurityException | IOException e) {
        throw new AssertionError(e);
      }
    }

    private Connector connector() throws GeneralSecurityException, IOException {
      KeyStore keys = KeyStore.getInstance("PKCS12");
      keys.load(null, null);
      keys.setKeyEntry(
          "server", SERVER.keys().getPrivate(), PASSWORD, new Certificate[] {SERVER.certificate()});
      var host = new SSLHostConfig();
      var certificate = new SSLHostConfigCertificate(host, SSLHostConfigCertificate.Type.UNDEFINED);
      certificate.setCertificateKeystore(keys);
      certificate.setCertificateKeystorePassword(new String(PASSWORD));
      host.addCertificate(certificate);
      var protocol = new Http11NioProtocol();
      protocol.setSSLEnabled(true);
      protocol.setAddress(InetAddress.ofLiteral("127.0.0.1"));
      var connector = new Connector(protocol);
      connector.setPort(port);
      connector.setSecure(true);
      connector.setScheme("https");
      connector.addSslHostConfig(host);
      // With async I/O, two Tomcat threads can read one connection's frames out of order and then
      // close it, although the client did nothing wrong.
      if (!connector.setProperty("useAsyncIO", "false")) {
        throw new AssertionError("Tomcat does not support useAsyncIO");
      }
      var http2 = new Http2Protocol();
      http2.setMaxHeaderCount(-1);
      protocol.setMaxHeaderCount(-1);
      protocol.setMaxHttpRequestHeaderSize(256 * 1024);
      connector.addUpgradeProtocol(http2);
      return connector;
    }

    @Override
    public void close() {
      stop();
    }

    private final class Hooks extends HttpServlet {
      private static final long serialVersionUID = 1;

      @Override
      protected void doPost(HttpServletRequest request, HttpServletResponse response)
          throws IOException {
        try {
          respond(request, response);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
      }
    }
  }
}
