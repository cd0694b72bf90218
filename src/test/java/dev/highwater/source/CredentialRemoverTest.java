package dev.highwater.source;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.hook.Headers;
import dev.highwater.hook.Hook;
import dev.highwater.hook.HookId;
import dev.highwater.hook.SourceRef;
import dev.highwater.hook.VerificationStatus;
import dev.highwater.redaction.RequestSecrets;
import dev.highwater.redaction.SecretLocations;
import dev.highwater.source.config.SourceFixture;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings are written as {@code key=value}, with spaces between them. */
@Tag("fast")
class CredentialRemoverTest {
  private static final String SECRET = "Zq81xKp0vTb7Lm42YwRd9sHc-Zq81xKp0vTb7";
  private static final String ADDRESS = "/webhooks/default/shop";
  private static final String BEARER = "Bearer " + SECRET;
  private static final String TOKEN = "type=custom scheme.algorithm=token scheme.encoding=raw ";
  private static final byte[] BODY = "{\"id\":1}".getBytes(UTF_8);

  private final Source bearer = source("type=bearer");

  @ParameterizedTest
  @CsvSource({
    "type=bearer, Authorization, 'Bearer ',",
    "type=gitlab, X-Gitlab-Token, '',",
    "type=gitlab secrets[1]=whsec_a2tra2tra2tra2tra2tra2tra2tra2tr, X-Gitlab-Token, '',",
    "type=azure-event-grid, Authorization, 'Bearer ',",
    "type=telegram, X-Telegram-Bot-Api-Secret-Token, '',",
    "type=okta, Authorization, '',",
    "type=cloudevents, , , access_token",
    "type=jwt jwt.algorithm=HS256, Authorization, 'Bearer ',",
    TOKEN + "scheme.signature.header=X-Acme, X-Acme, '',",
    TOKEN + "scheme.signature.header=X-Acme scheme.signature.prefix=key=, X-Acme, key=,",
    TOKEN + "scheme.signature.query=acme, , , acme"
  })
  void theCredentialAndItsCopiesGoWhileSinksAndTheApiGetTheSame(
      String settings, String header, String prefix, String parameter) {
    Source source = source(settings);
    String target =
        "%s/a/%s/b?page=2&copy=%s%s"
            .formatted(
                ADDRESS, SECRET, SECRET, parameter == null ? "" : "&" + parameter + "=" + SECRET);
    Hook.Content hook =
        hook(
            source,
            target,
            BODY,
            header == null ? "X-Other" : header,
            header == null ? "other" : prefix + SECRET,
            "X-Original-URI",
            target.replace("-", "%2D"),
            "Content-Type",
            "application/json; charset=utf-8; key=" + SECRET,
            "X-Idempotency-Key",
            "ordinary");

    Hook.Content stored = CredentialRemover.removeFrom(hook, source);

    assertThat(headOf(stored)).doesNotContain(SECRET.substring(0, 12));
    assertThat(stored.body()).isSameAs(BODY);
    // Also once the source has another type, or is gone.
    for (SecretLocations now :
        List.of(
            source.secretLocations(),
            source("type=github").secretLocations(),
            SecretLocations.NONE)) {
      assertThat(headOf(RequestSecrets.forSinks(now, stored).stripped()))
          .isEqualTo(headOf(RequestSecrets.forSinks(now, hook).stripped()))
          .contains("/a/(hidden)/b?page=2", "ordinary");
      assertThat(headOf(RequestSecrets.of(now, stored).masked()))
          .isEqualTo(headOf(RequestSecrets.of(now, hook).masked()));
    }
  }

  @Test
  void aBasicPasswordThatARelayRepeatsGoesToo() {
    Source source = source("type=basic secrets[0]=shop:" + SECRET);
    String login = base64("shop:" + SECRET);
    Hook.Content hook =
        hook(source, ADDRESS, BODY, "Authorization", "Basic " + login, "Php-Auth-Pw", SECRET);

    assertThat(headOf(CredentialRemover.removeFrom(hook, source))).doesNotContain(login, SECRET);
  }

  @Test
  void aCatchUrlStillLeadsToTheSubPath() {
    String target = "/in/" + "t".repeat(43) + "/orders";
    Hook.Content stored = remove(hook(bearer, target, BODY, "Authorization", BEARER));

    assertThat(stored.target()).isEqualTo(target);
    assertThat(headOf(stored)).doesNotContain(SECRET);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, (1 << 20) - 10, 3 << 20})
  void itStaysIfTheBodyRepeatsItAnywhere(int offset) {
    String filler = " ".repeat(offset);

    assertThat(keeps((filler + SECRET).getBytes(UTF_8))).isTrue();
    assertThat(keeps((filler + "other").getBytes(UTF_8))).isFalse();
  }

  @Test
  void itStaysIfTheBodyRepeatsItEncoded() throws IOException {
    String json = "{\"key\":\"" + SECRET + "\"}";

    assertThat(keeps(base64(json).getBytes(UTF_8))).isTrue();
    assertThat(keeps(json.getBytes(UTF_16))).isTrue();
    assertThat(keeps(gzip(json), "gzip")).isTrue();
    assertThat(keeps(gzip("{}"), "gzip")).isFalse();
  }

  @Test
  void itStaysIfTheBodyCannotBeRead() throws IOException {
    assertThat(keeps(BODY, "br")).isTrue();
    assertThat(keeps(gzip("{}"))).isTrue();
  }

  @Test
  void itStaysIfAHeaderThatSinksGetHasItWithinBase64() {
    String jwt = "e30." + base64("{\"aud\":\"" + SECRET + "\"}") + ".c2ln";
    Hook.Content hook = hook(bearer, ADDRESS, BODY, "Authorization", BEARER, "X-Jwt", jwt);

    assertThat(remove(hook)).isSameAs(hook);
  }

  @ParameterizedTest
  @CsvSource({
    "sinks[0].filter[0].header=X-Gitlab-Token sinks[0].filter[0].in[0]=a, true",
    "sinks[0].filter[0].header=X-Copy sinks[0].filter[0].in[0]=a, true",
    "sinks[0].order-by=header:X-Gitlab-Token, true",
    "dedupe.header=X-Copy, true",
    "sinks[0].filter[0].header=X-Gitlab-Token sinks[0].filter[0].exists=true, false",
    "sinks[0].filter[0].header=X-Gitlab-Event sinks[0].filter[0].in[0]=a, false"
  })
  void itStaysOnlyForASettingThatReadsItsValue(String setting, boolean stays) {
    Source source = source("type=gitlab " + setting);
    Hook.Content hook =
        hook(source, ADDRESS, BODY, "X-Gitlab-Token", SECRET, "X-Copy", "1-" + SECRET);

    assertThat(headOf(CredentialRemover.removeFrom(hook, source)).contains(SECRET))
        .isEqualTo(stays);
  }

  @Test
  void aTokenBesideARenewableSignatureGoes() {
    Source source = source("type=gitlab secrets[0]=whsec_" + base64("k".repeat(32)));
    Hook.Content hook =
        hook(source, ADDRESS, BODY, "webhook-signature", "v1,c2ln", "X-Gitlab-Token", SECRET);

    assertThat(source.verifier().renewer().obstacle()).isNull();
    assertThat(headOf(CredentialRemover.removeFrom(hook, source)))
        .contains("v1,c2ln")
        .doesNotContain(SECRET);
  }

  @Test
  void aVerifyTokenInASignedUrlStaysSoThatTheSignatureCanBeRenewed() {
    Source source =
        source(
            "type=twilio external-url=https://example.com/ verify-token=%s challenge.echo.query=c challenge.verify-with.query=t"
                .formatted(SECRET));
    Hook.Content hook = hook(source, ADDRESS + "?t=" + SECRET, BODY);

    assertThat(CredentialRemover.removeFrom(hook, source)).isSameAs(hook);
  }

  @Test
  void aSignedHookIsLeftAlone() {
    Source source = source("type=github");
    Hook.Content hook = hook(source, ADDRESS, BODY, "Authorization", BEARER);

    assertThat(CredentialRemover.removeFrom(hook, source)).isSameAs(hook);
  }

  private Hook.Content remove(Hook.Content hook) {
    return CredentialRemover.removeFrom(hook, bearer);
  }

  private boolean keeps(byte[] body) {
    return headOf(remove(hook(bearer, ADDRESS, body, "Authorization", BEARER))).contains(SECRET);
  }

  private boolean keeps(byte[] body, String encoding) {
    Hook.Content hook =
        hook(bearer, ADDRESS, body, "Authorization", BEARER, "Content-Encoding", encoding);
    return headOf(remove(hook)).contains(SECRET);
  }

  private static Source source(String settings) {
    Map<String, String> all = new HashMap<>(Map.of("secrets[0]", SECRET));
    for (String setting : settings.split(" ", -1)) {
      all.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
    }
    return SourceFixture.parse(SourceRef.of("shop"), all);
  }

  private static Hook.Content hook(Source source, String target, byte[] body, String... headers) {
    return new Hook.Content(
        HookId.of(1, 2, 3),
        source.ref(),
        "POST",
        target,
        source.recordSecretsIn(Headers.of(headers), target),
        body,
        1,
        VerificationStatus.VERIFIED,
        "",
        null);
  }

  private static String headOf(Hook.Content hook) {
    var head = new StringBuilder(hook.target());
    hook.headers().forEach((name, value) -> head.append('\n').append(name + ": " + value));
    return head.toString();
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  private static byte[] gzip(String text) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(bytes)) {
      out.write(text.getBytes(UTF_8));
    }
    return bytes.toByteArray();
  }
}
