package dev.highwater.ingest.tomcat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.config.HeapShares;
import dev.highwater.config.HeapShares.Use;
import dev.highwater.hook.HeaderCharsetConverter;
import dev.highwater.hook.SourceRef;
import dev.highwater.ingest.PublicPortFixture;
import dev.highwater.ingest.RawHttpClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests as real senders, CDNs and proxies produce them. */
class OrdinaryRequestsTest extends PublicPortFixture {
  private static final String MANY_HEADERS = "a: b\r\n".repeat(4000);

  private int status(String target, String headers) throws IOException {
    try (RawHttpClient wire = connect()) {
      return wire.post(target, headers, "{}").read().status();
    }
  }

  private int statusWithHost(String host) throws IOException {
    try (RawHttpClient wire = connect()) {
      return wire.head("POST /webhooks/open HTTP/1.1", "Host: " + host).read().status();
    }
  }

  @Test
  void anyLegalHeaderValueIsStoredByteForByte() throws IOException {
    var random = new Random(17);
    try (RawHttpClient wire = connect()) {
      for (int i = 0; i < 300; i++) {
        byte[] bytes = new byte[random.nextInt(80)];
        random.nextBytes(bytes);
        String value = new String(bytes, ISO_8859_1).replaceAll("[\\x00-\\x1f\\x7f]", "\t").trim();

        wire.post("/webhooks/open", "X-Value: " + value + "\r\n", "{}");

        assertThat(wire.read().status()).isEqualTo(201);
        assertThat(queue.submitted.getLast().headers().all("x-value")).containsExactly(value);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cf-region: São Paulo",
        "Content-Type: json",
        "Content-Type: */*",
        "Content-Type:",
        "Content-Type: application/json; charset=utf8mb4",
        "Content-Type: text/plain; charset=\"",
        "Content-Type: multipart/form-data",
        "Content-Type: text/plain; name=東京",
        "Accept: ;;;",
        "Accept-Language: *;q=x",
        "Cookie: a=\"{ü}; =; b",
        "Origin: null",
        "Upgrade: h2c",
        "Authorization: Basic ?",
        "traceparent: x",
        "X_Under.score: 1"
      })
  void aHeaderThatDoesNotAffectFramingIsOnlyData(String header) throws IOException {
    assertThat(status("/webhooks/open", HeaderCharsetConverter.fromText(header) + "\r\n"))
        .isEqualTo(201);
  }

  @Test
  void cookiesAreNotCounted() throws IOException {
    assertThat(status("/webhooks/open", "Cookie: " + "a=b; ".repeat(500) + "\r\n")).isEqualTo(201);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "hook_gateway:8080",
        "_gateway",
        "a-.b_c.",
        "10.1",
        "shop.1",
        "h:",
        "[::1]:8080",
        "127.0.0.1"
      })
  void anyRegisteredNameIsAHost(String host) throws IOException {
    assertThat(statusWithHost(host)).isEqualTo(201);
    assertThat(queue.only().headers().first("host")).isEqualTo(host);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"a b", "a/b", "a@b", "a_b:x", "a_b:99999999999", "[::1", "a_b\r\nHost: c"})
  void aMalformedOrRepeatedHostIsRefused(String host) throws IOException {
    assertThat(statusWithHost(host)).isEqualTo(400);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/webhooks/open/",
        "/webhooks/open/?a=b",
        "/webhooks/default/open/",
        "/webhooks/open//",
        "//webhooks/open",
        "/webhooks//open",
        "/webhooks/open?q={\"a\":\"<b>\"}",
        "/webhooks/open?off=100%",
        "/webhooks/open?"
      })
  void extraSlashesAndUnescapedQueriesReachTheSourceAsSent(String target) throws IOException {
    assertThat(status(target, "")).isEqualTo(201);
    assertThat(queue.only().source()).isEqualTo(SourceRef.of("open"));
    assertThat(queue.only().target()).isEqualTo(target);
  }

  @Test
  void nonAsciiBytesInAQueryArePercentEncoded() throws IOException {
    assertThat(status(HeaderCharsetConverter.fromText("/webhooks/open?city=São%20Paulo"), ""))
        .isEqualTo(201);
    assertThat(queue.only().target()).isEqualTo("/webhooks/open?city=S%C3%A3o%20Paulo");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a b", "a\rb", "a\0b", "a\u007fb"})
  void whitespaceAndControlCharactersInAQueryAreRefused(String query) throws IOException {
    assertThat(status("/webhooks/open?" + query, "")).isEqualTo(400);
  }

  @Test
  void headersAsLargeAsNginxForwardsAreAccepted() throws IOException {
    assertThat(status("/webhooks/open", ("X-Long: " + "x".repeat(8000) + "\r\n").repeat(4)))
        .isEqualTo(201);
  }

  @Test
  void thousandsOfSmallHeadersAreAccepted() throws IOException {
    assertThat(status("/webhooks/open", MANY_HEADERS)).isEqualTo(201);
    assertThat(queue.only().headers().all("a")).hasSize(4000);
  }

  @Test
  void unfinishedRequestsWithManyHeadersShareABudgetThatOrdinaryRequestsDoNotNeed()
      throws IOException {
    long fitting = HeapShares.PROCESS.of(Use.EXTRA_HEADERS) / 400 / 3900;
    List<RawHttpClient> unfinished = new ArrayList<>();
    try {
      // Ends early once the budget is used up.
      while (status("/webhooks/open", "a: b\r\n".repeat(200)) == 201) {
        assertThat((long) unfinished.size()).isLessThan(fitting + 200);
        unfinished.add(connect().send("POST /webhooks/open HTTP/1.1\r\n" + MANY_HEADERS));
      }
      assertThat(status("/webhooks/open", "a: b\r\n".repeat(90))).isEqualTo(201);
    } finally {
      for (RawHttpClient wire : unfinished) {
        wire.close();
      }
    }
    eventually(() -> assertThat(requireNonNull(publicPort.endpoint()).openConnections()).isZero());
    assertThat(status("/webhooks/open", MANY_HEADERS)).isEqualTo(201);
  }
}
