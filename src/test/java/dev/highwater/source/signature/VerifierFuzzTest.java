package dev.highwater.source.signature;

import static org.assertj.core.api.Assertions.assertThat;

import dev.highwater.hook.Headers;
import dev.highwater.rules.BodyPath;
import dev.highwater.source.ProviderRegistry;
import dev.highwater.source.signature.scheme.AcceptedSignatureType;
import dev.highwater.source.signature.scheme.SecretFormat;
import dev.highwater.source.signature.scheme.SignatureAlgorithm;
import dev.highwater.source.signature.scheme.SignatureEncoding;
import dev.highwater.source.signature.scheme.SignatureLocation;
import dev.highwater.source.signature.scheme.SignatureScheme;
import dev.highwater.source.signature.scheme.SignatureSyntax;
import dev.highwater.source.signature.scheme.SignedContentTemplate;
import dev.highwater.source.signature.scheme.TimestampRule;
import dev.highwater.source.signature.x509.FakeCertificateSource;
import dev.highwater.testing.EnduranceMode;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random requests never verify and never make a verifier throw. */
@Tag("fast")
class VerifierFuzzTest {
  private static final long SEED = 20_260_101L;
  private static final int ROUNDS = EnduranceMode.rounds(4_000, 20_000);

  private static final String[] HEADERS = {
    "X-Hub-Signature-256",
    "Stripe-Signature",
    "webhook-id",
    "webhook-timestamp",
    "webhook-signature",
    "svix-id",
    "svix-timestamp",
    "svix-signature",
    "content-type",
    "sig-1",
    "sig-2",
    "time",
    "Authorization",
    "X-Twilio-Signature",
    "X-HubSpot-Signature",
    "X-HubSpot-Signature-v3",
    "X-HubSpot-Signature-Version",
    "X-HubSpot-Request-Timestamp",
    "X-DocuSign-Signature-1",
    "X-Signature-Ed25519",
    "X-Signature-Timestamp",
    "PAYPAL-TRANSMISSION-ID",
    "PAYPAL-TRANSMISSION-TIME",
    "PAYPAL-TRANSMISSION-SIG",
    "PAYPAL-CERT-URL",
    "PAYPAL-AUTH-ALGO"
  };

  private static final String[] WORDS = {
    "",
    "sha256=",
    "t=",
    "v1=",
    ",",
    " ",
    "v1,",
    "v1a,",
    "=",
    "==",
    "1700000000",
    "-1",
    "00",
    "deadbeef",
    "AAAA",
    "+/",
    "-_",
    "%",
    "%zz",
    "%41",
    "\u0000",
    "\uffff",
    "\ud800",
    "\u00e9",
    "99999999999999999999",
    "application/x-www-form-urlencoded",
    "msg_1",
    "{",
    "}",
    "&",
    ";",
    "Bearer ",
    "v2",
    "bodySHA256=",
    "access_token="
  };

  @Test
  void providersRejectRandomRequests() {
    String whsec = "whsec_C2FVsBQIhrscChlQIMV+b5sSYspob7oD";
    String whpk = "whpk_11qYAYKxCrfVS/7TyWQHOg7hcvPapiMlrwIaaPcHURo=";
    fuzz(signing("github").verifier(List.of("a", "b"), null, null));
    fuzz(signing("stripe").verifier(List.of("a", "b"), null, null));
    fuzz(signing("svix").verifier(List.of(whsec, whpk), null, null));
    String hex = "ea4a6c63e29c520abef5507b132ec5f9954776aebebe7b92421eea691446d22c";
    URI url = URI.create("https://x.example/y");
    for (String type :
        List.of("twilio", "hubspot", "cloudevents", "gitlab", "docusign", "mailgun")) {
      fuzz(signing(type).verifier(List.of("some:secret"), null, url));
    }
    for (String type : List.of("adyen", "discord", "msgraph")) {
      fuzz(signing(type).verifier(List.of(hex), null, null));
    }
  }

  /** Mutates messages that are almost valid. */
  @Test
  void certificateVerifiersRejectMutatedMessages() {
    String topic = "arn:aws:sns:us-east-1:123456789012:alerts";
    var certificates = new FakeCertificateSource();
    RequestVerifier sns =
        signing("aws-sns").certificateVerifier(List.of(topic), Duration.ofDays(1), certificates);
    RequestVerifier paypal =
        signing("paypal").certificateVerifier(List.of("ABC1"), Duration.ofDays(1), certificates);
    fuzz(sns);
    fuzz(paypal);
    Random random = new Random(SEED);
    for (int i = 0; i < ROUNDS; i++) {
      String url = "https://sns.us-east-1.amazonaws.com/a.pem";
      String body =
          ("{\"Type\":\"%s\",\"Message\":\"%s\",\"MessageId\":\"%s\",\"Timestamp\":\"%s\","
                  + "\"TopicArn\":\"%s\",\"SignatureVersion\":\"%s\",\"SigningCertURL\":\"%s\","
                  + "\"Signature\":\"%s\"}")
              .formatted(
                  changed(random, "Notification"),
                  text(random),
                  text(random),
                  changed(random, "2023-11-14T22:13:20Z"),
                  changed(random, topic),
                  changed(random, "2"),
                  changed(random, url),
                  changed(random, "A".repeat(342) + "=="));
      assertThat(sns.verify(request(Headers.of(), body)))
          .as("round %d of seed %d", i, SEED)
          .isInstanceOf(RequestVerifier.Failed.class);
      Headers headers =
          Headers.of(
              "PAYPAL-TRANSMISSION-ID",
              changed(random, "id"),
              "PAYPAL-TRANSMISSION-TIME",
              changed(random, "2023-11-14T22:13:20Z"),
              "PAYPAL-TRANSMISSION-SIG",
              changed(random, "A".repeat(342) + "=="),
              "PAYPAL-CERT-URL",
              changed(random, "https://api.paypal.com/v1/notifications/certs/CERT-1"),
              "PAYPAL-AUTH-ALGO",
              changed(random, "SHA256withRSA"));
      assertThat(paypal.verify(request(headers, body)))
          .as("round %d of seed %d", i, SEED)
          .isInstanceOf(RequestVerifier.Failed.class);
    }
    assertThat(certificates.requested)
        .as("requests that reached the lookup")
        .hasSizeGreaterThan(1000);
    assertThat(certificates.verified).isEmpty();
  }

  private static UnverifiedRequest request(Headers headers, String body) {
    return new UnverifiedRequest(
        "POST", "/x", headers, body.getBytes(StandardCharsets.UTF_8), 1_700_000_000_000L);
  }

  /** Replaces a random part of the text, one time in eight. */
  private static String changed(Random random, String right) {
    if (random.nextInt(8) != 0) {
      return right;
    }
    int at = random.nextInt(right.length() + 1);
    int to = at + random.nextInt(right.length() - at + 1);
    return right.substring(0, at) + text(random) + right.substring(to);
  }

  @Test
  void everySignatureLocationRejectsRandomRequests() {
    for (SignatureLocation location :
        List.of(
            new SignatureLocation.Headers(List.of("sig-1", "sig-2")),
            new SignatureLocation.Query("sig"),
            new SignatureLocation.Field(BodyPath.parseLenient("a.0.b")))) {
      SignatureScheme scheme =
          new SignatureScheme(
              location,
              new SignatureSyntax.Plain(""),
              List.of(
                  new AcceptedSignatureType(
                      "",
                      SignatureAlgorithm.SHA256,
                      SignatureEncoding.BASE64_LENIENT,
                      SecretFormat.RAW)),
              SignedContentTemplate.parse("{secret}{url}{method}{form}{header:time}{timestamp}"),
              new TimestampRule(
                  new TimestampRule.Location.Header("time"),
                  Duration.ofMillis(1),
                  Duration.ofMinutes(5)));
      DedupeKeySpec none = new DedupeKeySpec.None();
      ProviderSignatureSchemes signing =
          new ProviderSignatureSchemes(
              "any", List.of(new ProviderSignatureSchemes.Variant(scheme, none)), none);
      fuzz(signing.verifier(List.of("a"), null, URI.create("https://x.example/y")));
    }
  }

  private static void fuzz(RequestVerifier verifier) {
    Random random = new Random(SEED);
    for (int i = 0; i < ROUNDS; i++) {
      UnverifiedRequest request = request(random);
      assertThat(verifier.verify(request))
          .as("round %d of seed %d", i, SEED)
          .isInstanceOf(RequestVerifier.Failed.class);
    }
  }

  private static UnverifiedRequest request(Random random) {
    List<String> headers = new ArrayList<>();
    for (int i = random.nextInt(8); i > 0; i--) {
      headers.add(HEADERS[random.nextInt(HEADERS.length)]);
      headers.add(text(random));
    }
    byte[] body = text(random).getBytes(StandardCharsets.UTF_16LE);
    if (random.nextBoolean()) {
      String json = "{\"a\":[{\"b\":\"" + random.nextInt() + "\"}],\"" + text(random);
      body = json.getBytes(StandardCharsets.UTF_8);
    }
    String target = "/" + text(random) + (random.nextBoolean() ? "?sig=" : "?") + text(random);
    return new UnverifiedRequest(
        "POST", target, Headers.of(headers.toArray(String[]::new)), body, 1_700_000_000_000L);
  }

  private static String text(Random random) {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(12); i > 0; i--) {
      text.append(
          random.nextInt(4) == 0
              ? String.valueOf((char) random.nextInt(256))
              : WORDS[random.nextInt(WORDS.length)]);
    }
    return text.toString();
  }

  private static ProviderSignatureSchemes signing(String type) {
    return ProviderRegistry.get(type).signing();
  }
}
