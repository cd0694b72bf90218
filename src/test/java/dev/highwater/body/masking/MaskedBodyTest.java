package dev.highwater.body.masking;

import static dev.highwater.hook.VerificationStatus.FAILED;
import static dev.highwater.hook.VerificationStatus.VERIFIED;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.body.LazyDecodedBody;
import dev.highwater.body.PathSteps;
import dev.highwater.body.masking.MaskedBody.Extent;
import dev.highwater.hook.Headers;
import dev.highwater.hook.Hook;
import dev.highwater.hook.HookId;
import dev.highwater.hook.HookPart;
import dev.highwater.hook.SourceRef;
import dev.highwater.hook.VerificationStatus;
import dev.highwater.redaction.ConfiguredSecrets;
import dev.highwater.redaction.CredentialMasker;
import dev.highwater.redaction.RequestSecrets;
import dev.highwater.redaction.RequestTokens;
import dev.highwater.redaction.SecretLocations;
import dev.highwater.redaction.TokenMasker;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("fast")
class MaskedBodyTest {

  private static final Set<String> FIELDS = Set.of("auth.token");
  private static final String SENT = "{\"auth\":{\"token\":\"s3cret/value\"},\"n\":\"é\"}";
  private static final String SHOWN = "{\"auth\":{\"token\":\"(hidden)\"},\"n\":\"é\"}";

  private static Hook.Content hook(VerificationStatus status, byte[] body, String... headers) {
    return new Hook.Content(
        HookId.parse("019b76da-a800-7abc-8def-0123456789ab"),
        new SourceRef("default", "shop"),
        "POST",
        "/webhooks/shop",
        Headers.of(headers),
        body,
        0,
        status,
        "",
        null);
  }

  private static String shown(VerificationStatus status, String body, String type) {
    var hook = hook(status, body.getBytes(UTF_8), "content-type", type);
    return new String(MaskedBody.of(FIELDS, hook).encoded(), UTF_8);
  }

  private static byte[] gzip(String text) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(bytes)) {
      out.write(text.getBytes(UTF_8));
    }
    return bytes.toByteArray();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          { "auth" : {"token" : "a\\"b"}, "token": "x", "n": 1.50 } | { "auth" : {"token" : "(hidden)"}, "token": "x", "n": 1.50 }
          {"auth":[{"token":"a"},{"t\\u006fken":"b"},{"token":null}]} | {"auth":[{"token":"(hidden)"},{"t\\u006fken":"(hidden)"},{"token":null}]}
          {"auth":{"token":12345678},"n":9123456789} | {"auth":{"token":"(hidden)"},"n":9123456789}
          {"url":"/?t=s3cret%2Fvalue","auth":{"token":"s3cret\\/value"}} | {"url":"/?t=(hidden)","auth":{"token":"(hidden)"}}
          a=1&auth%5Btoken%5D=s3+cret&token=x | a=1&auth%5Btoken%5D=(hidden)&token=x
          auth=%7B%22token%22%3A+%22a%22%7D&b=2 | auth=%7B%22token%22%3A+%22(hidden)%22%7D&b=2
          payload=%7B%22auth%22:%7B%22token%22:7%7D%7D | payload=%7B%22auth%22:%7B%22token%22:%22(hidden)%22%7D%7D
          """)
  void replacesOnlyTheValueAndItsCopies(String sent, String expected) {
    assertThat(shown(VERIFIED, sent, "application/x-www-form-urlencoded")).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"auth\":{\"token\":\"%s",
        "{\"a\":,\"token\":\"%s\"}",
        "{'token': '%s'}",
        "token=%s&a=1",
        "--b\r\nContent-Disposition: form-data; name=\"auth[token]\"\r\n\r\n%s\r\n"
      })
  void findsTheSecretOfAMalformedRequest(String format) {
    assertThat(shown(FAILED, format.formatted("s3cret"), "text/plain"))
        .isEqualTo(format.formatted("(hidden)"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"Auth\":{\"Token\":\"%s\"}}", "{\"_token\":\"%s\"}", "TOKEN=%s"})
  void findsTheSecretOfAFailedRequestUnderAnotherStyleOfName(String format) {
    String sent = format.formatted("s3cret");
    String type = "application/x-www-form-urlencoded";

    assertThat(shown(FAILED, sent, type)).isEqualTo(format.formatted("(hidden)"));
    assertThat(shown(VERIFIED, sent, type)).isEqualTo(sent);
  }

  @Test
  void aFieldWithASimilarNameDoesNotEndTheSearchForTheSecret() {
    String format = "{\"Token\":\"%s\",\"text\":\"token=%s\"}";

    assertThat(shown(FAILED, format.formatted("x", "s3cret"), "application/json"))
        .isEqualTo(format.formatted("(hidden)", "(hidden)"));
  }

  @Test
  void masksAPartOfAMultipartForm() {
    String form = "--b\r\nContent-Disposition: form-data; name=\"auth.token\"\r\n\r\n%s\r\n--b--";
    assertThat(shown(VERIFIED, form.formatted("s3 cret"), "multipart/form-data; boundary=b"))
        .isEqualTo(form.formatted("(hidden)"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16", "UTF-16LE", "UTF-32BE", "ISO-8859-1"})
  void keepsTheCharset(Charset charset) {
    var hook = hook(VERIFIED, SENT.getBytes(charset), "content-type", "a/b; charset=" + charset);
    assertThat(MaskedBody.of(FIELDS, hook).encoded()).isEqualTo(SHOWN.getBytes(charset));
  }

  @Test
  void keepsTheCompression() throws IOException {
    var body = MaskedBody.of(FIELDS, hook(VERIFIED, gzip(SENT), "content-encoding", "gzip"));

    assertThat(new GZIPInputStream(new ByteArrayInputStream(body.encoded())))
        .hasBinaryContent(SHOWN.getBytes(UTF_8));
    assertThat(LazyDecodedBody.of(body.readable()).text()).isEqualTo(SHOWN);
  }

  @ParameterizedTest
  @CsvSource({"gzip, 5000000", "br, 0", "identity, 0"})
  void withholdsABodyThatItCannotDecode(String encoding, int padding) throws IOException {
    var hook = hook(FAILED, gzip(SENT + " ".repeat(padding)), "content-encoding", encoding);

    assertThat(MaskedBody.of(FIELDS, hook).extent()).isEqualTo(Extent.WHOLE);
    assertThat(MaskedBody.of(FIELDS, hook).encoded()).isEmpty();
    assertThat(MaskedBody.of(Set.of(), hook).encoded()).isSameAs(hook.body());
  }

  @Test
  void masksAResponseThatQuotesOrBreaksOffInTheSecret() {
    var body = MaskedBody.of(FIELDS, hook(VERIFIED, SENT.getBytes(UTF_8)));

    assertThat(body.maskQuoted("{\\\"token\\\":\\\"abc\\\"} s3cret\\/value, s3cret/v", true))
        .isEqualTo("{\\\"token\\\":\\\"(hidden)\\\"} (hidden), (hidden)");
    String encoded = Base64.getEncoder().encodeToString("no s3cret\\/value".getBytes(UTF_8));
    assertThat(body.maskQuoted(encoded, false)).isEqualTo("bm8g(hidden)==");
  }

  @Test
  void withholdsAResponseToACompressedBodyThatHasASecret() throws IOException {
    var hook = hook(VERIFIED, gzip(SENT), "content-encoding", "gzip");
    String quoted = "cannot parse " + HexFormat.of().formatHex(hook.body());

    assertThat(MaskedBody.of(FIELDS, hook).maskQuoted(quoted, false)).isEqualTo("(hidden)");
    assertThat(MaskedBody.of(Set.of(), hook).maskQuoted(quoted, false)).isEqualTo(quoted);
  }

  @ParameterizedTest
  @ValueSource(strings = {"s3cret\\\\\\/value", "s3cret&#x2F;value", "czNjcmV0L3ZhbHVl"})
  void aPartMasksAnEncodedCopyOfItsEnvelopesSecret(String copy) {
    byte[] element = ("{\"context\":\"" + copy + "\"}").getBytes(UTF_8);
    var envelope =
        MaskedBody.maskEnvelopeOfRequest(FIELDS, hook(VERIFIED, SENT.getBytes(UTF_8)), SENT);
    var part =
        hook(VERIFIED, element)
            .with(HookPart.recordSecrets(Headers.none(), envelope.secretsIn(element, UTF_8)));

    assertThat(new String(MaskedBody.of(FIELDS, part).encoded(), UTF_8))
        .startsWith("{\"context\":")
        .doesNotContain(copy);
  }

  @Test
  void masksAHeadersTokenThatAConsumerQuotesEncodedOrCutOff() {
    var body =
        MaskedBody.of(
            Set.of(),
            hook(VERIFIED, new byte[0], "authorization", "Bearer a-token-of-some-length"));

    assertThat(body.maskQuoted("got a-token-of", true)).isEqualTo("got (hidden)");
    String encoded =
        Base64.getEncoder().encodeToString("no a-token-of-some-length".getBytes(UTF_8));
    assertThat(body.maskQuoted(encoded, false)).isEqualTo("bm8g(hidden)==");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "ISO-8859-1"})
  void masksAHeadersTokenInACharsetThatExtendsAscii(Charset charset) {
    byte[] sent = "{\"é\":\"a-token-of-some-length\"}".getBytes(charset);
    var hook = hook(VERIFIED, sent, "authorization", "Bearer a-token-of-some-length");

    assertThat(MaskedBody.of(Set.of(), hook).without(RequestTokens.of(hook)).encoded())
        .isEqualTo("{\"é\":\"(hidden)\"}".getBytes(charset));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\\/n4Bq+7xKp\\/L2m=",
        "%2Fn4Bq%2B7xKp%2FL2m%3D",
        "/n4Bq+7xKp/L2m",
        "%2Fn4Bq%2B7xKp%2FL2m"
      })
  void masksAHeadersTokenAsCommonEncodersEscapeIt(String copy) {
    byte[] sent = ("{\"a\":\"100% " + copy + "\"}").getBytes(UTF_8);
    var hook = hook(VERIFIED, sent, "authorization", "Bearer /n4Bq+7xKp/L2m=");

    assertThat(MaskedBody.of(Set.of(), hook).without(RequestTokens.of(hook)).encoded())
        .asString(UTF_8)
        .isEqualTo("{\"a\":\"100% (hidden)\"}");
    assertThat(new TokenMasker(RequestTokens.of(hook)).maskValue("u?t=" + copy))
        .isEqualTo("u?t=(hidden)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "ab", "abc"})
  void masksACatchUrlInTheClaimsOfATokenAndKeepsThemReadable(String host) {
    String url = "/in/0123456789abcdefghijklmnopqrstuvwxyzABCDE_-";
    String claims = "{\"aud\":\"https://" + host + url + "\",\"jti\":\"7\"}";
    String jwt =
        "eyJhIjoxfQ."
            + Base64.getUrlEncoder().withoutPadding().encodeToString(claims.getBytes(UTF_8))
            + ".c2ln";
    var hook = hook(VERIFIED, jwt.getBytes(UTF_8), "x-jwt", jwt).withTarget(url);

    var shown =
        LazyDecodedBody.of(
            MaskedBody.of(Set.of(), hook).without(RequestTokens.of(hook)).readable());

    assertThat(shown.select(PathSteps.of("aud")).text())
        .matches("https://\\w+/in/\\w{0,2}-\\(hidden\\).{0,2}");
    assertThat(shown.select(PathSteps.of("jti")).text()).isEqualTo("7");
    assertThat(
            RequestSecrets.of(SecretLocations.RECORDED, ConfiguredSecrets.NONE, hook)
                .masked()
                .headers()
                .first("x-jwt"))
        .isEqualTo("(hidden)");
    assertThat(
            RequestSecrets.forSinks(SecretLocations.RECORDED, hook)
                .stripped()
                .headers()
                .first("x-jwt"))
        .isEqualTo(jwt);
  }

  @ParameterizedTest
  @CsvSource({
    "/webhooks/shop?k=key%3DTOKEN, a=1, x",
    "/webhooks/shop, a=1; key=TOKEN, x",
    "/webhooks/shop, a=1, key=TOKEN"
  })
  void masksATokenThatIsRepeatedWithoutItsPrefix(String target, String cookie, String field) {
    String token = "Zq7Xw9Lm2Pk8Vt4N";
    var source =
        new SecretLocations(Set.of(), Set.of("k"), Set.of("auth"), Set.of(), Set.of("key="), true);
    byte[] body =
        ("{\"auth\":\"" + field + "\",\"copy\":\"TOKEN\"}").replace("TOKEN", token).getBytes(UTF_8);
    var sent =
        hook(VERIFIED, body, "cookie", cookie.replace("TOKEN", token))
            .withTarget(target.replace("TOKEN", token));

    var shown =
        MaskedBody.of(source.fields(), sent.with(source.recordIn(sent.headers())))
            .without(RequestTokens.of(source, ConfiguredSecrets.NONE, sent));

    assertThat(shown.encoded())
        .asString(UTF_8)
        .isEqualTo("{\"auth\":\"(hidden)\",\"copy\":\"(hidden)\"}");
  }

  @Test
  void hidesATokenWhoseUnderscoresAndDotsHaveNamedEscapes() {
    String copy = "tok&lowbar;n4Bq&period;7xKpL2m";
    var hook = hook(VERIFIED, copy.getBytes(UTF_8), "authorization", "Bearer tok_n4Bq.7xKpL2m");

    assertThat(MaskedBody.of(Set.of(), hook).without(RequestTokens.of(hook)).encoded()).isEmpty();
    assertThat(new CredentialMasker(List.of("tok_n4Bq.7xKpL2m")).mask(copy, false))
        .isEqualTo("(hidden)");
  }

  @Test
  void masksBasicCredentialsAsAUrlOrTheHeaderHasThem() {
    String encoded = Base64.getEncoder().encodeToString("hook:p@ss:w0rd!Longer".getBytes(UTF_8));
    byte[] sent = ("https://hook:p%40ss%3Aw0rd!Longer@h/ Basic " + encoded).getBytes(UTF_8);
    var hook = hook(VERIFIED, sent, "authorization", "Basic " + encoded);

    assertThat(MaskedBody.of(Set.of(), hook).without(RequestTokens.of(hook)).encoded())
        .asString(UTF_8)
        .isEqualTo("https://hook:(hidden)@h/ Basic (hidden)");
  }

  @Test
  void noDamageAfterTheSecretRevealsIt() {
    var random = new Random(20261226);
    String alphabet = "{}[]\":,\\%&= 2a";
    for (int i = 0; i < 500; i++) {
      var body = new StringBuilder(i % 2 == 0 ? SENT : "auth.token=s3cret/value&a={");
      random.ints(20, 0, alphabet.length()).forEach(at -> body.append(alphabet.charAt(at)));
      assertThat(shown(FAILED, body.toString(), "text/plain")).doesNotContain("s3cret");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"parameter", "header", "field"})
  void masksASecretWithinBase64InEitherAlphabet(String place) {
    String secret = "Zq7~~~Lm2Pk8Vt4N";
    var source = new SecretLocations(Set.of(), Set.of(), FIELDS, Set.of(), Set.of(), true);
    for (var encoder : List.of(Base64.getEncoder(), Base64.getUrlEncoder())) {
      for (String before : List.of("", "<", "<<")) {
        String copy = encoder.encodeToString((before + secret + " and more").getBytes(UTF_8));
        String body =
            "{\"auth\":{\"token\":\"%s\"},\"copy\":\"%s\"}"
                .formatted(place.equals("field") ? secret : "", copy);
        var hook =
            hook(
                    VERIFIED,
                    body.getBytes(UTF_8),
                    "x-copy",
                    copy,
                    "x-gitlab-token",
                    place.equals("header") ? secret : "")
                .withTarget(
                    "/webhooks/shop?access_token=" + (place.equals("parameter") ? secret : ""));

        String shown =
            LazyDecodedBody.of(
                    MaskedBody.of(FIELDS, hook).without(RequestTokens.of(hook)).readable())
                .select(PathSteps.of("copy"))
                .text();

        assertThat(shown)
            .asBase64Decoded()
            .asString(UTF_8)
            .matches(before + ".{0,2}-\\(hidden\\).{0,2} and more");
        assertThat(
                MaskedBody.secretsOf(source, ConfiguredSecrets.NONE, hook)
                    .masked()
                    .headers()
                    .first("x-copy"))
            .isEqualTo("(hidden)");
        assertThat(
                RequestSecrets.forSinks(SecretLocations.RECORDED, hook)
                    .stripped()
                    .headers()
                    .first("x-copy"))
            .isEqualTo(copy);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"WlFlbmMxMjM0NTY3OA==", "WlFlbmMxMjM0NTY3OA", "5a51656e633132333435363738"})
  void masksTheTextOfATokenThatWasSentEncoded(String sent) {
    var hook = hook(VERIFIED, "t=ZQenc12345678".getBytes(UTF_8), "x-gitlab-token", sent);

    assertThat(MaskedBody.of(Set.of(), hook).without(RequestTokens.of(hook)).encoded())
        .asString(UTF_8)
        .isEqualTo("t=(hidden)");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Token token=\"%s\"",
        "Token token=%s, nonce=nonce-of-the-event",
        "Custom nonce=\"nonce-of-the-event\", api_key=\"%s\""
      })
  void masksATokenThatIsAParameterOfItsHeader(String header) {
    byte[] sent = "[\"a-token-of-some-length\",\"nonce-of-the-event\"]".getBytes(UTF_8);
    var hook = hook(VERIFIED, sent, "authorization", header.formatted("a-token-of-some-length"));

    assertThat(MaskedBody.of(Set.of(), hook).without(RequestTokens.of(hook)).encoded())
        .asString(UTF_8)
        .isEqualTo("[\"(hidden)\",\"nonce-of-the-event\"]");
  }

  private static Hook.Content withPassword(String password, byte[] body) {
    return hook(
        VERIFIED,
        body,
        "authorization",
        "Basic " + Base64.getEncoder().encodeToString(("u:" + password).getBytes(UTF_8)));
  }

  @ParameterizedTest
  @CsvSource({
    "Grüne-Xk29fjw81h, Grüne-Xk29fjw81h, ISO-8859-1",
    "Grüne-Xk29fjw81h, Gr\\u00fcne-Xk29fjw81h, UTF-8",
    "Grüne-Xk29fjw81h, Gr%FCne-Xk29fjw81h, UTF-8",
    "Grüße-Xk29fjw81€, Gr&uuml;&szlig;e-Xk29fjw81&euro;, UTF-8",
    "😀-Xk29fjw81h😀, &#128512;-Xk29fjw81h&#x1F600;, UTF-8",
    "ä-Xk29fjw81hж😀, &auml;-Xk29fjw81hж😀, UTF-8",
    "密-Xk29fjw81h, &#23494;-Xk29fjw81h, UTF-8",
    "ж😀-Xk29fjw81h, \\u0436\\ud83d\\uDE00-Xk29fjw81h, UTF-8"
  })
  void masksAPasswordOutsideAscii(String password, String copy, Charset charset) {
    var hook = withPassword(password, ("[1,\"" + copy + "\"]").getBytes(charset));
    var body = MaskedBody.of(Set.of(), hook).without(RequestTokens.of(hook));

    assertThat(body.encoded()).asString(UTF_8).isEqualTo("[1,\"(hidden)\"]");
    assertThat(body.maskQuoted("got " + copy, false)).isEqualTo("got (hidden)");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Xk29\\/fjw81h&Q=\\u00fc!4R",
        "Xk29/fjw81h\\u0026Q=ü!4R",
        "Xk29/fjw81h\\u0026Q\\u003dü!4R",
        "Xk29%2Ffjw81h%26Q%3D%C3%BC!4R",
        "Xk29%2Ffjw81h&Q=%C3%BC%214R",
        "Xk29/fjw81h&Q=\\u00FC!4R",
        "Xk29/fjw81h%26Q%3D%C3%BC%214R"
      })
  void masksAPasswordThatIsEscapedWithinBase64(String copy) {
    var hook =
        withPassword(
            "Xk29/fjw81h&Q=ü!4R", Base64.getUrlEncoder().encode(("aud " + copy).getBytes(UTF_8)));

    byte[] shown = MaskedBody.of(Set.of(), hook).without(RequestTokens.of(hook)).encoded();

    assertThat(Base64.getUrlDecoder().decode(shown))
        .asString(UTF_8)
        .matches("aud Xk-\\(hidden\\).{0,2}");
  }

  @Test
  void aTokenCountsIfTheSourceNowNamesItsHeaderOrItsValue() {
    String token = "a-token-of-some-length";
    var hook = hook(VERIFIED, new byte[0], "x-api-key", token);
    var named = new SecretLocations(Set.of("x-api-key"), Set.of(), Set.of(), true);

    assertThat(RequestTokens.of(named, ConfiguredSecrets.NONE, hook)).containsExactly(token);
    assertThat(
            RequestTokens.of(
                SecretLocations.NONE,
                new ConfiguredSecrets(List.of(token, "a-key-that-is-never-sent")),
                hook))
        .containsExactly(token);
  }

  @Test
  void aTokenIsMaskedInTheEnvelopeThatAPartCarries() {
    var part = new HookPart(1, 2, List.of("items"), "{\"url\":\"u:a-token\\/of-length@h\"}", null);
    var hook = hook(VERIFIED, "{}".getBytes(UTF_8)).with(part.recordIn(Headers.none()));

    var shown = MaskedBody.of(Set.of(), hook).without(List.of("a-token/of-length")).readable();

    assertThat(HookPart.of(shown.headers()))
        .isEqualTo(part.withEnvelope("{\"url\":\"u:(hidden)@h\"}"));
  }

  @Test
  void aNumericTokenLeavesAnEnvelopeValid() {
    assertThat(new TokenMasker(List.of("123456789012")).maskJson("[123456789012,\"123456789012\"]"))
        .isEqualTo("[123456789012,\"(hidden)\"]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"WnE3TG0yUGs4VnQ0Tg==", "5a71374c6d32506b385674344e"})
  void masksThePlainCopyOfATokenThatItsFieldHasEncoded(String encoded) {
    String body = "{\"auth\":{\"token\":\"%s\"},\"copy\":\"%s\"}";
    var hook = hook(VERIFIED, body.formatted(encoded, "Zq7Lm2Pk8Vt4N").getBytes(UTF_8));

    assertThat(MaskedBody.of(FIELDS, hook).encoded())
        .asString(UTF_8)
        .isEqualTo(body.formatted("(hidden)", "(hidden)"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Zq7Lm2\\u002BPk8Vt4N", "Zq7\\u0000Lm2+Pk8\\u0000Vt4N"})
  void masksATokenInAnErrorThatGatewaysHaveWrapped(String copy) {
    String wrapped = copy.replace("\\", "\\".repeat(8));

    assertThat(new CredentialMasker(List.of("Zq7Lm2+Pk8Vt4N")).mask("got " + wrapped, false))
        .isEqualTo("got (hidden)");
  }

  @ParameterizedTest
  @CsvSource({"UTF-16, WHOLE", "UTF-16LE, WHOLE", "IBM037, WHOLE", "ISO-8859-1, VALUES"})
  void aSecretDoesNotShowInAFieldWithItsOwnCharset(Charset charset, MaskedBody.Extent expected) {
    String secret = "Zq7Lm2Pk8Vt4N";
    String part = "--b\r\nContent-Disposition: form-data; name=";
    String form =
        part
            + "token\r\n\r\n"
            + secret
            + "\r\n"
            + part
            + "copy\r\nContent-Type: text/plain; charset="
            + charset
            + "\r\n\r\n"
            + new String(("é " + secret).getBytes(charset), ISO_8859_1)
            + "\r\n--b--\r\n";
    var hook =
        hook(VERIFIED, form.getBytes(ISO_8859_1))
            .with(Headers.of("content-type", "multipart/form-data; boundary=b"));

    assertThat(MaskedBody.of(Set.of("token"), hook).extent()).isEqualTo(expected);
    assertThat(MaskedBody.of(Set.of(), hook).without(List.of(secret)).extent()).isEqualTo(expected);
  }
}
