package dev.highwater.sink.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.net.OutboundProxy;
import dev.highwater.net.ProxyRouter;
import dev.highwater.sink.TestAttempts;
import dev.highwater.sink.TestTls;
import dev.highwater.sink.egress.EgressPolicy;
import dev.highwater.sink.http.transport.UnderscoreAwareTlsStrategy;
import dev.highwater.source.certificate.TestPki;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import org.apache.hc.core5.http.HttpHost;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("fast")
class PunycodeHostTest {
  private static final String HOST = "xn--bcher-kva.test";

  private static InetAddress[] lookUp(String name) throws UnknownHostException {
    if (!name.equals(HOST)) {
      throw new UnknownHostException(name);
    }
    return new InetAddress[] {InetAddress.getLoopbackAddress()};
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.1", "2"})
  void aSinkResolvesAndVerifiesTheNameAsItIsWritten(String version) throws Exception {
    var factory =
        new HttpSinkFactory(
            InstantSource.system(),
            "Highwater/test",
            source -> EgressPolicy.ANY,
            EmptyTlsBundles.NONE,
            OutboundProxy.NONE,
            PunycodeHostTest::lookUp,
            new UnderscoreAwareTlsStrategy(TestPki.trusting(TestTls.AUTHORITY)),
            Duration.ofMinutes(1));
    try (var peer =
        new ScriptedHttp1Server(
            (request, wire) -> wire.status(200),
            TestPki.serving(TestPki.issue(TestTls.AUTHORITY, "server", HOST))
                .getServerSocketFactory())) {
      String authority = HOST + ":" + peer.port();

      assertThat(
              TestAttempts.deliverOne(
                  factory, Map.of("url", "https://" + authority, "http-version", version)))
          .isEqualTo("HTTP 200");
      assertThat(peer.requests().getFirst().header("host")).isEqualTo(authority);
    }
  }

  @Test
  void otherClientsResolveItToo() throws Exception {
    var router =
        new ProxyRouter(
            OutboundProxy.NONE, PunycodeHostTest::lookUp, PunycodeHostTest::lookUp, (_, _) -> null);

    assertThat(router.resolve(new HttpHost(HOST).getHostName()))
        .containsExactly(InetAddress.getLoopbackAddress());
  }
}
