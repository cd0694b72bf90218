package dev.highwater.ingest.tomcat;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.ingest.PublicPortFixture;
import dev.highwater.ingest.RawHttpClient;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;

@DisabledOnOs(
    value = OS.MAC,
    disabledReason = "needs the loopback addresses 127.0.0.2 and 127.0.0.3; run it on Linux")
@TestPropertySource(
    properties = {
      "server.tomcat.max-connections=8",
      "server.tomcat.connection-timeout=5m",
      "highwater.intake.read-timeout=5m",
      "highwater.intake.body-timeout=5m",
      "highwater.intake.trusted-proxies=127.0.0.3"
    })
@DirtiesContext
class ClientConnectionLimiterTest extends PublicPortFixture {
  private static final String GREEDY = "127.0.0.2";
  private static final String PROXY = "127.0.0.3";
  private static final int LIMIT = 4;

  private final List<RawHttpClient> wires = new ArrayList<>();

  private RawHttpClient from(String address) throws IOException {
    wires.add(new RawHttpClient(port, InetAddress.ofLiteral(address)));
    return wires.getLast();
  }

  /** A request whose body, one byte, has not been sent. */
  private RawHttpClient begin(String address, String forwardedFor) throws IOException {
    return from(address)
        .head(
            "POST /webhooks/open HTTP/1.1",
            "Host: h",
            "Content-Length: 1",
            "Connection: close",
            "X-Forwarded-For: " + forwardedFor);
  }

  @AfterEach
  void everyConnectionIsReleased() throws IOException {
    for (RawHttpClient wire : wires) {
      wire.close();
    }
    eventually(() -> assertThat(requireNonNull(publicPort.endpoint()).openConnections()).isZero());
  }

  @Test
  void silentConnectionsOfOneAddressDoNotBlockOthers() throws IOException {
    for (int i = 0; i < 50; i++) {
      from(GREEDY);
    }

    assertThat(from("127.0.0.1").post("/webhooks/open", "{}").status()).isEqualTo(201);
  }

  @Test
  void burstAboveTheLimitWaitsRegardlessOfForwardedFor() throws IOException {
    for (int i = 0; i < 50; i++) {
      begin(GREEDY, "192.0.2." + i);
    }
    eventually(
        () -> assertThat(requireNonNull(publicPort.endpoint()).openConnections()).isEqualTo(50));
    eventually(() -> assertThat(queue.openPermits).hasValue(LIMIT));

    for (RawHttpClient wire : wires) {
      assertThat(wire.send("x").read().status()).isEqualTo(201);
    }
  }

  @Test
  void keepAliveEndsWhileAnotherConnectionOfTheClientWaits() throws IOException {
    for (int i = 0; i <= LIMIT; i++) {
      from(GREEDY);
    }
    assertThat(from("127.0.0.1").post("/webhooks/open", "{}").header("connection")).isNull();

    assertThat(wires.getFirst().post("/webhooks/open", "{}").header("connection"))
        .isEqualTo("close");
    assertThat(wires.get(LIMIT).post("/webhooks/open", "{}").status()).isEqualTo(201);
  }

  @Test
  void anIdleConnectionGivesWayToAWaitingOneOfTheSameClient() throws IOException {
    for (int i = 0; i < LIMIT + 2; i++) {
      assertThat(from(GREEDY).post("/webhooks/open", "{}").status()).isEqualTo(201);
    }
  }

  @Test
  void theLongestIdleConnectionGivesWayOnAFullPort() throws IOException {
    for (int i = 0; i < 2 * LIMIT + 2; i++) {
      assertThat(from(PROXY).post("/webhooks/open", "{}").status()).isEqualTo(201);
    }

    assertThat(wires.getFirst().isClosedByServer()).isTrue();
    assertThat(wires.getLast().post("/webhooks/open", "{}").status()).isEqualTo(201);
  }

  @Test
  void announcesAnIdleTimeoutAboveAnHour() throws IOException {
    var response =
        from(PROXY)
            .head(
                "POST /webhooks/open HTTP/1.1",
                "Host: h",
                "Content-Length: 1",
                "Connection: keep-alive")
            .send("x")
            .read();

    assertThat(response.header("keep-alive")).isEqualTo("timeout=3900");
  }

  @Test
  void aTrustedProxyMayUseEveryConnection() throws IOException {
    for (int i = 0; i < 2 * LIMIT; i++) {
      begin(PROXY, "192.0.2." + i);
    }

    eventually(() -> assertThat(queue.openPermits).hasValue(2 * LIMIT));
  }

  @Test
  void oneNetworkBehindATrustedProxyIsLimitedInConcurrentRequests() throws IOException {
    for (int i = 0; i < LIMIT; i++) {
      begin(PROXY, "2001:db8::" + i);
    }
    eventually(() -> assertThat(queue.openPermits).hasValue(LIMIT));

    RawHttpClient surplus = begin(PROXY, "192.0.2.9, 2001:db8::ff");
    assertProblem(surplus.read(), 503, "overload");
    assertThat(surplus.isClosedByServer()).isTrue();
    assertObserved("default/open overload 0");
    assertThat(begin(PROXY, "192.0.2.9").send("x").read().status()).isEqualTo(201);

    assertThat(wires.getFirst().send("x").read().status()).isEqualTo(201);
    assertThat(wires.getFirst().isClosedByServer()).isTrue();
    assertThat(begin(PROXY, "2001:db8::ff").send("x").read().status()).isEqualTo(201);
  }
}
