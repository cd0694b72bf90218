package dev.highwater.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.hook.HookId;
import dev.highwater.ingest.claim.ClaimUrlFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.TestPropertySource;

/** A node deployed under a context path and a Compose service name. */
@TestPropertySource(
    properties = {
      "server.servlet.context-path=/hooks/",
      "highwater.claims.external-url=http://hook_gateway:8080"
    })
class BasePathTest extends OperatorApiFixture {
  private static final String SHOP = "/api/v1/tenants/default/sources/shop";

  @Autowired ClaimUrlFactory claims;

  /** A catch URL closes it, and the tests share the source. */
  @AfterEach
  void openUsualUrl() {
    api.delete(SHOP + "/catch-urls/0");
  }

  private String post(String path) {
    return provider.post(path, "{}").is(201).json().path("id").asString();
  }

  private static String exchange(int port, String head) throws IOException {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket
          .getOutputStream()
          .write((head + "\r\nHost: hook_gateway:80\r\nConnection: close\r\n\r\n").getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  @Test
  void hooksAndProbesAreServedOnlyUnderTheBasePath() {
    awaitState(post("/hooks/webhooks/shop"), "delivered");
    post("//hooks//webhooks/shop");
    for (String prefix : List.of("/hooks;a=b", "/x/../hooks", "/./hooks", "/%68ooks")) {
      provider.post(prefix + "/webhooks/shop", "{}").problem(404, "not_found");
    }
    provider.get("/hooks/readyz").is(200);
    provider.post("/webhooks/shop", "{}").problem(404, "not_found");
    assertThat(api.get("/api/v1/node").json().path("basePath").asString()).isEqualTo("/hooks");
  }

  @Test
  void aTestHookUsesTheBasePath() {
    assertThat(api.post(SHOP + "/test", null).json().path("status").asInt()).isEqualTo(201);
  }

  @Test
  void aCatchUrlWorksAndItsTokenStaysHiddenWithExtraSlashes() {
    String path = api.post(SHOP + "/catch-urls", null).json().path("path").asString();
    String token = path.substring("/hooks/in/".length());

    for (String sent : List.of(path, path + "/", "/hooks//in//" + token + "//?a=b")) {
      assertThat(api.get("/api/v1/hooks/" + post(sent)).json().toString())
          .contains("/in/(hidden)")
          .doesNotContain(token);
    }
  }

  @Test
  void aClaimUrlLeadsToTheBody() {
    String url = claims.of(Objects.requireNonNull(HookId.parse(post("/hooks/webhooks/shop"))));

    assertThat(url).startsWith("http://hook_gateway:8080/hooks/claims/");
    assertThat(provider.get(URI.create(url).getPath()).is(200).response().body()).isEqualTo("{}");
  }

  @Test
  void theOperatorPortAcceptsAHostWithAnUnderscore() throws IOException {
    assertThat(exchange(operatorPort, "GET /readyz HTTP/1.1")).startsWith("HTTP/1.1 200");
  }

  @Test
  void aHookWithUnusualHeadersIsShownAsTextAndCanBeDownloaded() throws IOException {
    String response =
        exchange(
            port,
            "POST /hooks/webhooks/shop HTTP/1.1\r\ncf-region: São Paulo\r\nContent-Type: */*");
    String id = response.replaceAll("(?s).*webhook-id: (\\S+).*", "$1");

    assertThat(api.get("/api/v1/hooks/" + id).json().path("headers").toString())
        .contains("São Paulo");
    api.get("/api/v1/hooks/" + id + "/body").is(200);
  }
}
