package dev.highwater.sink.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.highwater.sink.SinkSettingsBinder;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("fast")
class HttpSinkSettingsTest {
  @Test
  void everyDefaultIsAsDocumented() {
    HttpSinkSettings settings = bind("url", "https://example.com/hooks");
    assertThat(settings.secrets()).isEmpty();
    assertThat(settings.timeout()).isEqualTo(Duration.ofSeconds(30));
    assertThat(settings.connectTimeout()).isEqualTo(Duration.ofSeconds(5));
    assertThat(settings.maxConnections()).isEqualTo(256);
    assertThat(settings.headers()).isEmpty();
    assertThat(IntStream.range(100, 600).filter(settings::isPermanent))
        .containsExactlyInAnyOrder(410, 413, 414, 415, 431);
  }

  @Test
  void defaultConnectTimeoutIsCappedByTimeout() {
    assertThat(bind("url", "http://a", "timeout", "2s").connectTimeout())
        .isEqualTo(Duration.ofSeconds(2));
  }

  @Test
  void status410IsAlwaysPermanent() {
    assertThat(
            IntStream.range(100, 600)
                .filter(bind("url", "http://a", "permanent-statuses", "404,422")::isPermanent))
        .containsExactlyInAnyOrder(404, 410, 422);
    assertThat(
            IntStream.range(100, 600)
                .filter(bind("url", "http://a", "permanent-statuses", "")::isPermanent))
        .containsExactly(410);
  }

  @ParameterizedTest
  @CsvSource({
    "'', url is required",
    "ftp://example.com/, url must begin with",
    "example.com/hooks, url must begin with",
    "127.0.0.1:8080/canary, url must begin with",
    "file:///etc/passwd, url must begin with",
    "http:///path, url has no valid host name",
    "http://[canary, url is not a URL",
    "http://a/canary b, url is not a URL; character 16 must be percent-encoded",
    "http:canary, url has no valid host name",
    "http://can_ary!/, url has no valid host name",
    "http://127.1/, url has no valid host name",
    "http://user:canary@example.com/, url must not contain a user",
    "http://canary@example.com/, url must not contain a user",
    "http://user:canary@can_ary!/, url must not contain a user",
    "http://example.com:0/, url must have a port",
    "http://example.com:65536/, url must have a port",
    "http://example.com/#canary, url must not contain a fragment",
  })
  void aWrongUrlIsRefusedAndNotQuoted(String url, String message) {
    refuses(message, "url", url);
  }

  @Test
  void aUrlIsRequired() {
    refuses("url is required");
  }

  @ParameterizedTest
  @CsvSource({
    "secrets[0], '', secrets[0] is empty",
    "secrets[0], whsec_canary!, secrets[0] has no valid base64",
    "secrets[0], whsec_, secrets[0] has nothing",
    "timeout, 99ms, timeout must be 100ms to 10m",
    "timeout, 11m, timeout must be 100ms to 10m",
    "connect-timeout, 0s, connect-timeout must be 1ms to timeout",
    "connect-timeout, 31s, connect-timeout must be 1ms to timeout",
    "max-connections, 0, 'max-connections must be 1 to 256, not 0'",
    "max-connections, 257, 'max-connections must be 1 to 256, not 257'",
    "permanent-statuses[0], 399, permanent-statuses must be",
    "permanent-statuses[0], 500, permanent-statuses must be",
    "permanent-statuses[0], 429, permanent-statuses must be",
    "permanent-statuses, '404,', permanent-statuses has an empty entry",
    "forward, 'method,,query', forward has an empty entry",
    "success.statuses, ' ', success.statuses has an empty entry",
    "success.statuses, '200,200,600', 'success.statuses must be 200 to 599, not 600'",
    "headers.Connection, canary, headers.Connection is reserved",
    "headers.Host, https://canary, headers.Host must be a host with an optional port",
    "headers.Host, a@canary, headers.Host must be a host with an optional port",
    "headers.host, canary:70000, headers.host must have a port of 1 to 65535",
    "headers.Content-Length, 7, headers.Content-Length is reserved",
    "headers.Webhook-Id, canary, headers.Webhook-Id is reserved",
    "headers.highwater-source, canary, headers.highwater-source is reserved",
    "headers[a b], canary, headers.(hidden) is not a header name",
    "headers.x, canäry, headers.x must be printable ASCII",
    "verify-tls, false, (hidden) is not a setting",
    "bearer-token, '', bearer-token must be printable ASCII",
    "bearer-token, can ary, bearer-token must be printable ASCII",
    "basic.username, x, basic.password is required",
    "basic.password, canary, basic.username is required",
    "basic.user, canary, basic.user is not a known setting",
    "oauth2.token-url, https://a/canary, oauth2.client-id is required",
    "oauth2.client-id, canary, oauth2.token-url is required",
    "oauth2.token-url, canary, oauth2.token-url must begin with http",
    "oauth2.client-authentication, canary, 'oauth2.client-authentication is not one of basic, post'",
    "oauth2.secret, canary, oauth2.secret is not a known setting",
  })
  void aWrongSettingIsNamedAndNotQuoted(String key, String value, String message) {
    refuses(message, "url", "https://example.com/", key, value);
  }

  @Test
  void aHeaderThatWouldSplitTheRequestIsRefused() {
    refuses("headers.x must be printable ASCII", "url", "http://a", "headers.x", "a\r\ncanary: b");
  }

  @Test
  void rejectsDuplicateHeaderIgnoringCase() {
    refuses("is set twice", "url", "http://a", "headers.X-Key", "a", "headers.x-key", "b");
  }

  @ParameterizedTest
  @CsvSource({
    "bearer-token, basic.username, basic.password, bearer-token and basic are "
        + "mutually exclusive",
    "bearer-token, headers.Authorization, timeout, bearer-token and "
        + "headers.authorization are mutually exclusive",
  })
  void rejectsSeveralAuthenticationMethods(String one, String two, String three, String message) {
    refuses(message, "url", "http://a", one, "canary", two, "canary", three, "5s");
  }

  @Test
  void sslBundleRequiresHttps() {
    refuses("ssl-bundle requires an https:// url", "url", "http://a", "ssl-bundle", "partner");
  }

  @Test
  void rejectsReservedTokenParameter() {
    refuses(
        "oauth2.parameters.scope is reserved",
        "url",
        "http://a",
        "oauth2.token-url",
        "http://a",
        "oauth2.client-id",
        "canary",
        "oauth2.client-secret",
        "canary",
        "oauth2.parameters.scope",
        "canary");
  }

  @Test
  void atMostEightSecrets() {
    Map<String, String> nine = new HashMap<>(Map.of("url", "http://a"));
    for (int i = 0; i < 9; i++) {
      nine.put("secrets[" + i + "]", "canary" + i);
    }
    assertThatThrownBy(() -> SinkSettingsBinder.bind(HttpSinkSettings.class, nine))
        .hasMessage("secrets must have at most 8 entries, not 9");
  }

  @Test
  void toStringHidesSecrets() {
    assertThat(
            bind(
                "url", "https://example.com/canary?token=canary",
                "secrets[0]", "canary",
                "headers.authorization", "Bearer canary"))
        .hasToString("POST to https://example.com");
  }

  private static HttpSinkSettings bind(String... pairs) {
    Map<String, String> settings = new HashMap<>();
    for (int i = 0; i < pairs.length; i += 2) {
      settings.put(pairs[i], pairs[i + 1]);
    }
    return SinkSettingsBinder.bind(HttpSinkSettings.class, settings);
  }

  private static void refuses(String message, String... pairs) {
    assertThatThrownBy(() -> bind(pairs))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message)
        .message()
        .doesNotContain("canary", "canäry")
        .doesNotContain("\n");
  }
}
