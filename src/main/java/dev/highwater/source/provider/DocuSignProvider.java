package dev.highwater.source.provider;

import static dev.highwater.source.EventField.body;

import dev.highwater.source.Provider;
import dev.highwater.source.ProviderDefinition;
import dev.highwater.source.SuccessResponse;
import dev.highwater.source.signature.DedupeKeySpec;
import dev.highwater.source.signature.SignatureSchemeBuilder;
import dev.highwater.source.signature.scheme.SecretFormat;
import dev.highwater.source.signature.scheme.SignatureAlgorithm;
import dev.highwater.source.signature.scheme.SignatureEncoding;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.springframework.util.unit.DataSize;

/** DocuSign Connect, which sends one numbered signature header per key. */
final class DocuSignProvider implements ProviderDefinition {
  private static final List<String> SIGNATURE_HEADERS =
      IntStream.rangeClosed(1, 32).mapToObj(number -> "X-DocuSign-Signature-" + number).toList();

  @Override
  public Provider define() {
    return Provider.named("docusign")
        .documentation("https://developers.docusign.com/platform/webhooks/connect/")
        .credential("Connect key; enable HMAC")
        .scheme(
            SignatureSchemeBuilder.headers(SIGNATURE_HEADERS)
                .check(SignatureAlgorithm.HMAC_SHA256, SignatureEncoding.BASE64, SecretFormat.RAW)
                .signs("{body}")
                .dedupeBy(new DedupeKeySpec.BodyHash("retryCount")))
        .eventType(body("event"))
        .dedupeWindow(Duration.ofDays(16))
        .success(SuccessResponse.receipt(200))
        // An event can include the envelope's documents.
        .maxBody(DataSize.ofMegabytes(32))
        .expectedStatus("200 †")
        .retries("only with *Require Acknowledgement*; reports range from 7 to 15 days †")
        .manualRedelivery("republish from the failure log †")
        .build();
  }
}
