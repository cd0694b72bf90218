package dev.highwater.ingest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.highwater.hook.SourceRef;
import dev.highwater.ingest.rejection.RejectionLog;
import dev.highwater.source.signature.TestCertificates;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.KeyStore;
import java.time.Duration;
import org.apache.coyote.ProtocolHandler;
import org.apache.tomcat.util.net.SSLHostConfig;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Mutual TLS on the public port. */
class ClientCertificateReaderTest extends PublicPortFixture {
  private static final TestCertificates CERTIFICATES =
      TestCertificates.create()
          .authority("ca")
          .authority("stranger-ca")
          .issue("ca", "server", "CN=server", "-ext", "SAN=dns:localhost,ip:127.0.0.1")
          .issue("ca", "partner", "CN=partner,O=Acme", "-validity", "3650")
          .issue("ca", "lookalike", "CN=partner.evil,O=Acme", "-validity", "3650")
          .issue("ca", "expired", "CN=partner,O=Acme", "-startdate", "-10d", "-validity", "5")
          .issue("stranger-ca", "stranger", "CN=partner,O=Acme", "-validity", "3650");

  @Autowired private RejectionLog rejected;

  @DynamicPropertySource
  static void tls(DynamicPropertyRegistry registry) {
    registry.add("server.ssl.key-store", () -> CERTIFICATES.keys("server").toString());
    registry.add("server.ssl.key-store-password", () -> TestCertificates.PASSWORD);
    registry.add("server.ssl.trust-store", () -> CERTIFICATES.trusting("ca").toString());
    registry.add("server.ssl.trust-store-password", () -> TestCertificates.PASSWORD);
    registry.add("server.ssl.client-auth", () -> "want");
  }

  private HttpResponse<String> post(@Nullable String certificate, String source, String... headers)
      throws IOException, InterruptedException {
    try (HttpClient client = client(certificate)) {
      return client.send(request(source, headers), BodyHandlers.ofString());
    }
  }

  private HttpRequest request(String source, String... headers) {
    var request =
        HttpRequest.newBuilder(URI.create("https://localhost:" + port + "/webhooks/" + source))
            .timeout(Duration.ofMinutes(1))
            .POST(BodyPublishers.ofString("{}"));
    return (headers.length == 0 ? request : request.headers(headers)).build();
  }

  private static HttpClient client(@Nullable String certificate) {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .sslContext(CERTIFICATES.client("ca", certificate))
        .build();
  }

  @Test
  void acceptsAMatchingCertificate() throws Exception {
    assertThat(post("partner", "partner").statusCode()).isEqualTo(201);
    assertObserved("default/partner accepted 2");
  }

  @Test
  void missingCertificateIsAMissingSignature() throws Exception {
    HttpResponse<String> response = post(null, "partner");
    assertThat(response.statusCode()).isEqualTo(401);
    assertThat(response.body()).contains("missing_signature");
  }

  @Test
  void rejectsAnotherSubject() throws Exception {
    HttpResponse<String> response = post("lookalike", "partner");
    assertThat(response.statusCode()).isEqualTo(401);
    assertThat(response.body()).contains("no_match");
  }

  @ParameterizedTest
  @CsvSource({"expired, has expired", "stranger, has no trusted issuer"})
  void untrustedCertificateFailsTheTlsHandshakeAndCountsForTheSourcesThatExpectIt(
      String certificate, String flaw) {
    assertThatThrownBy(() -> post(certificate, "partner")).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> post(certificate, "open")).isInstanceOf(IOException.class);

    assertThat(observer.seen)
        .containsOnly(
            "default/partner verification_failed 0",
            "default/signed-partner verification_failed 0");
    assertThat(rejected.entriesOf(SourceRef.of("partner")).getLast().details().hint())
        .contains(flaw);
    assertThat(rejected.entriesOf(SourceRef.of("distant-partner"))).isEmpty();
  }

  @Test
  void headersCannotSupplyACertificate() throws Exception {
    HttpResponse<String> response =
        post(
            null,
            "partner",
            "X-Forwarded-Client-Cert",
            "Subject=\"CN=partner,O=Acme\"",
            "ssl_client_cert",
            "CN=partner,O=Acme",
            "X-SSL-Client-S-DN",
            "CN=partner,O=Acme");
    assertThat(response.body()).contains("missing_signature");
  }

  @Test
  void requiresBothSignatureAndCertificate() throws Exception {
    assertThat(post("partner", "signed-partner").body()).contains("missing_signature");
    assertThat(post(null, "signed-partner", "x-signature", "good").body())
        .contains("missing_signature");
    assertThat(post("lookalike", "signed-partner", "x-signature", "good").body())
        .contains("no_match");
    assertThat(post("partner", "signed-partner", "x-signature", "good").statusCode())
        .isEqualTo(201);
  }

  @Test
  void otherSourcesAndProbesNeedNoCertificate() throws Exception {
    assertThat(post(null, "open").statusCode()).isEqualTo(201);
    try (HttpClient client = client(null)) {
      var probe =
          HttpRequest.newBuilder(URI.create("https://localhost:" + port + "/livez")).build();
      assertThat(client.send(probe, BodyHandlers.ofString()).statusCode()).isEqualTo(200);
    }
  }

  @Test
  void certificateAppliesToEveryKeepAliveRequest() throws Exception {
    try (HttpClient client = client("partner")) {
      for (int i = 0; i < 3; i++) {
        assertThat(client.send(request("partner"), BodyHandlers.ofString()).statusCode())
            .isEqualTo(201);
        assertThat(client.send(request("open"), BodyHandlers.ofString()).statusCode())
            .isEqualTo(201);
      }
    }
  }

  @Test
  void aReloadClosesOnlyConnectionsThatAreNoLongerTrusted(
      @Autowired WebServerApplicationContext context) throws Exception {
    var server = (TomcatWebServer) requireNonNull(context.getWebServer());
    ProtocolHandler protocol = server.getTomcat().getConnector().getProtocolHandler();
    try (Socket partner =
            CERTIFICATES
                .client("ca", "partner")
                .getSocketFactory()
                .createSocket("localhost", port);
        Socket anonymous =
            CERTIFICATES.client("ca", null).getSocketFactory().createSocket("localhost", port)) {
      assertThat(isServed(partner) && isServed(anonymous)).isTrue();

      reload(protocol, "ca");
      assertThat(isServed(partner)).isTrue();

      reload(protocol, "stranger-ca");
      assertThat(isServed(partner)).isFalse();
      assertThat(isServed(anonymous)).isTrue();
    } finally {
      reload(protocol, "ca");
    }
  }

  @Test
  void aHandshakeThatSpansAReloadIsCheckedByTheNewTrust(
      @Autowired WebServerApplicationContext context) throws Exception {
    var server = (TomcatWebServer) requireNonNull(context.getWebServer());
    ProtocolHandler protocol = server.getTomcat().getConnector().getProtocolHandler();
    Runnable distrust =
        () -> assertThatCode(() -> reload(protocol, "stranger-ca")).doesNotThrowAnyException();
    try (Socket partner =
        CERTIFICATES
            .client("ca", "partner", distrust)
            .getSocketFactory()
            .createSocket("localhost", port)) {
      assertThat(isServed(partner)).isFalse();
    } finally {
      reload(protocol, "ca");
    }
  }

  private static void reload(ProtocolHandler protocol, String authority) throws Exception {
    SSLHostConfig host = protocol.findSslHostConfigs()[0];
    host.setTrustStore(
        KeyStore.getInstance(
            CERTIFICATES.trusting(authority).toFile(), TestCertificates.PASSWORD.toCharArray()));
    protocol.addSslHostConfig(host, true);
  }

  private static boolean isServed(Socket socket) {
    try {
      socket
          .getOutputStream()
          .write("HEAD /webhooks/open HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(UTF_8));
      return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))
          .lines()
          .anyMatch(String::isEmpty);
    } catch (IOException | UncheckedIOException _) {
      return false;
    }
  }

  @Test
  void rejectsPlainHttp() throws Exception {
    try (RawHttpClient wire = connect()) {
      String response = wire.post("/webhooks/open", "{}").text();
      assertThat(response).doesNotContain("accepted");
    }
    assertThat(observer.seen).isEmpty();
  }
}
