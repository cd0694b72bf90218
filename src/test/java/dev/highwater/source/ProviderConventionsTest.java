package dev.highwater.source;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.body.LazyDecodedBody;
import dev.highwater.dispatch.DispatchRig;
import dev.highwater.hook.HeaderCharsetConverter;
import dev.highwater.hook.Headers;
import dev.highwater.source.config.ConfiguredSources;
import dev.highwater.source.config.SourceFixture;
import dev.highwater.source.config.SourcesProperties;
import dev.highwater.source.schema.SourceDescription;
import dev.highwater.source.schema.SourceType;
import dev.highwater.source.signature.RequestVerifier;
import dev.highwater.source.signature.UnverifiedRequest;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/** What providers document about their signatures, statuses, retries and limits. */
@Tag("fast")
class ProviderConventionsTest {
  private static final String SECRET = "abcd";
  private static final String TYPE = "Content-Type";
  private static final String FORM = "application/x-www-form-urlencoded";

  static Stream<String> typesWithAnExpectedStatus() {
    return ProviderRegistry.types().stream()
        .filter(type -> !ProviderRegistry.get(type).documentation().expectedStatus().isEmpty());
  }

  @ParameterizedTest
  @MethodSource("typesWithAnExpectedStatus")
  void theResponseIsOneThatThePageSaysTheProviderExpects(String type) {
    Provider provider = ProviderRegistry.get(type);
    String expects = provider.documentation().expectedStatus().replace("2xx", "200–299");

    List<Integer> statuses = new ArrayList<>();
    Matcher range = Pattern.compile("(\\d{3})(?:–(\\d{3}))?").matcher(expects);
    while (range.find()) {
      int last = Integer.parseInt(range.group(range.group(2) == null ? 1 : 2));
      IntStream.rangeClosed(Integer.parseInt(range.group(1)), last).forEach(statuses::add);
    }

    assertThat(provider.success().status()).isIn(statuses);
    if (expects.contains("without a body")) {
      assertThat(provider.success().body()).isEmpty();
    }
  }

  static Stream<String> typesOfManySenders() {
    return Stream.concat(
        Stream.of("svix"),
        SourceDescription.INSTANCE.types().stream()
            .filter(SourceType::generic)
            .map(SourceType::name));
  }

  /** Some of those senders, such as Mailjet and Supabase, take any other status for a failure. */
  @ParameterizedTest
  @MethodSource("typesOfManySenders")
  void aTypeOfManySendersResponds200IfItVerifies(String type) {
    assertThat(SourceFixture.provider(type).success().status())
        .isEqualTo(type.equals("none") ? 201 : 200);
  }

  @Test
  void aConfiguredResponseBodyKeepsAnAcceptedStatus() {
    assertThat(source("okta", "response.body", "ok").success().status()).isEqualTo(200);
    assertThat(source("github", "response.body", "ok").success().status()).isEqualTo(201);
    assertThat(source("linear", "response.status", "201").success().status()).isEqualTo(201);
  }

  static Stream<Arguments> retryPeriods() {
    Pattern period = Pattern.compile("(\\d+) (h|days)\\b");
    List<Arguments> periods = new ArrayList<>();
    for (String type : ProviderRegistry.types()) {
      Matcher found = period.matcher(ProviderRegistry.get(type).documentation().retries());
      while (found.find()) {
        int hours = Integer.parseInt(found.group(1)) * (found.group(2).equals("h") ? 1 : 24);
        periods.add(Arguments.of(type, Duration.ofHours(hours)));
      }
    }
    // Its page lists the gaps between the retries.
    periods.add(Arguments.of("app-store", Duration.ofHours(1 + 12 + 24 + 48 + 72)));
    return periods.stream();
  }

  @ParameterizedTest
  @MethodSource("retryPeriods")
  void theDedupeWindowOutlastsTheRetriesOnThePage(String type, Duration retries) {
    assertThat(ProviderRegistry.get(type).dedupeWindow()).isGreaterThan(retries);
  }

  @ParameterizedTest
  @CsvSource({
    "github, 256, 25",
    "gitlab, 4096, 25",
    "jira, 256, 25",
    "mailgun, 512, 32",
    "sendgrid, 512, 32",
    "docusign, 512, 32",
    "meta, 512, 8",
    "github, 160, 16",
    "github, 32, 8"
  })
  void theBodyLimitIsTheProvidersWithinTheHeap(String type, long heapMb, long limitMb) {
    assertThat(ProviderRegistry.get(type).maxBodyWithin(heapMb << 20)).isEqualTo(limitMb << 20);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"signature\":{\"timestamp\":0,\"token\":\"t\",\"signature\":\"00\",\"parent-signature\":\"%s\"}}",
        "{\"signature\":{\"timestamp\":\"0\",\"token\":\"t\",\"signature\":\"%s\",\"parent-signature\":\"00\"}}",
        "payload={\"token\":1}&token=user-variable&timestamp=0&token=t&signature=%s",
        "timestamp=0&token=t&signature=00&parent-signature=%s",
"""
--b
Content-Disposition: form-data; name="timestamp"

0
--b
Content-Disposition: form-data; name="token"

t
--b
Content-Disposition: form-data; name="signature"

%s
--b--
"""
      })
  void mailgunSignsFormsAndEventsOfSubaccounts(String template) throws Exception {
    String type = template.startsWith("--") ? "multipart/form-data; boundary=b" : FORM;
    for (String signed : List.of("0t", "0u")) {
      String body =
          template
              .replace("\n", "\r\n")
              .replace("%s", HexFormat.of().formatHex(hmac("SHA256", signed)));
      assertThat(verifies(source("mailgun"), body, TYPE, type)).isEqualTo(signed.equals("0t"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "https://my_host/a@b, true",
    "https://my_host:443/a@b, true",
    "https://u:p@my_host/a@b, true",
    "https://u:p@my_host/a@b#rc=3, true",
    "https://other/a@b, false"
  })
  void twilioSignsTheUrlWithoutFragmentAndUserInfo(String signed, boolean valid) throws Exception {
    Source twilio = source("twilio", "external-url", "https://u:p@my_host/a@b#rc=3");
    assertThat(
            verifies(
                twilio,
                "a=1",
                TYPE,
                FORM,
                "X-Twilio-Signature",
                base64(hmac("SHA1", signed + "a1"))))
        .isEqualTo(valid);
  }

  @ParameterizedTest
  @ValueSource(strings = {"v1,%s, v1,AAAA", "v1,AAAA, v1,%s", "v1,%s,v1a,AAAA", "v1,AAAA,v1,%s"})
  void standardWebhooksSignaturesMayBeJoinedAndSignHeaderBytes(String header) throws Exception {
    Source source = source("standard-webhooks", "secrets[0]", base64(SECRET.getBytes(UTF_8)));
    String[] headers = {
      "webhook-id",
      HeaderCharsetConverter.fromText("é"),
      "webhook-timestamp",
      "0",
      "webhook-signature",
      header.replace("%s", base64(hmac("SHA256", "é.0.{}")))
    };
    assertThat(verifies(source, "{}", headers)).isTrue();
    assertThat(verifies(source, "[]", headers)).isFalse();
    assertThat(key(source, headers)).isEqualTo("é");
  }

  @Test
  void shopifyHeadersMayLackTheirPrefix() throws Exception {
    String[] headers = {
      "Shopify-Hmac-Sha256", base64(hmac("SHA256", "{}")), "Shopify-Webhook-Id", "w"
    };
    assertThat(key(source("shopify"), headers)).isEqualTo("w");
    assertThat(verifies(source("shopify"), "[]", headers)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"{}, true", "aChallengeToken, false"})
  void xMaySignWithTheOauth2Secret(String body, boolean valid) throws Exception {
    assertThat(
            verifies(
                source("x"),
                body,
                "X-Twitter-Webhooks-Signature",
                "sha256=AAAA",
                "X-Twitter-Webhooks-Signature-OAuth2",
                "sha256=" + base64(hmac("SHA256", body))))
        .isEqualTo(valid);
  }

  @Test
  void graphItemsMayFollowAByteOrderMarkButNotStandBesideUnverifiedFields() {
    String json = "{\"value\":[{\"clientState\":\"" + SECRET + "\"}]}";
    assertThat(verifies(source("msgraph"), "\uFEFF" + json)).isTrue();
    assertThat(verifies(source("msgraph"), "payload=" + json, TYPE, FORM)).isTrue();
    assertThat(verifies(source("msgraph"), "value=x&payload=" + json, TYPE, FORM)).isFalse();
  }

  @Test
  void onlyHttpAuthenticationHasAChallenge() {
    assertThat(source("bearer").challenge()).isEqualTo("Bearer realm=\"highwater\"");
    assertThat(source("cloudevents").challenge()).startsWith("Bearer ");
    assertThat(source("okta").challenge()).isNull();
  }

  @Test
  void natsSinksAreStoredFirstAndSqsSinksLast() {
    Source source =
        source(
            "bearer",
            "sinks[0].type",
            "sqs",
            "sinks[1].name",
            "b",
            "sinks[1].type",
            "http",
            "sinks[2].name",
            "c",
            "sinks[2].type",
            "nats");
    assertThat(
            source.matchingSinks(
                DispatchRig.content(source.ref(), 1, 0),
                new LazyDecodedBody(Headers.none(), new byte[0])))
        .extracting(SinkDefinition::type)
        .containsExactly("nats", "http", "sqs");
  }

  private static Source source(String type, String... more) {
    List<String> pairs =
        new ArrayList<>(
            List.of(
                "type",
                type,
                "secrets[0]",
                SECRET,
                "sinks[0].name",
                "out",
                "sinks[0].type",
                "log"));
    pairs.addAll(List.of(more));
    Map<String, Object> settings = new TreeMap<>();
    for (int i = 0; i < pairs.size(); i += 2) {
      settings.put("highwater.sources.a." + pairs.get(i), pairs.get(i + 1));
    }
    var environment = new StandardEnvironment();
    environment.getPropertySources().addFirst(new MapPropertySource("test", settings));
    return ConfiguredSources.of(
            SourcesProperties.bind(environment), true, OfflineProviderClients.NONE)
        .all()
        .iterator()
        .next();
  }

  private static RequestVerifier.Verdict verify(Source source, String body, String... headers) {
    return source
        .verifier()
        .verify(new UnverifiedRequest("POST", "/", Headers.of(headers), body.getBytes(UTF_8), 0));
  }

  private static boolean verifies(Source source, String body, String... headers) {
    return verify(source, body, headers) instanceof RequestVerifier.Verified;
  }

  private static String key(Source source, String... headers) {
    var verified = (RequestVerifier.Verified) verify(source, "{}", headers);
    return new String(requireNonNull(source.dedupe().keyOf(verified.request())).bytes(), UTF_8);
  }

  private static byte[] hmac(String digest, String text) throws GeneralSecurityException {
    Mac mac = Mac.getInstance("Hmac" + digest);
    mac.init(new SecretKeySpec(SECRET.getBytes(UTF_8), mac.getAlgorithm()));
    return mac.doFinal(text.getBytes(UTF_8));
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }
}
