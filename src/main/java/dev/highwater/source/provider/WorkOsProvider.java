package dev.highwater.source.provider;

import static dev.highwater.source.EventField.body;
import static dev.highwater.source.signature.DedupeKeySpec.inBody;

import dev.highwater.source.Provider;
import dev.highwater.source.ProviderDefinition;
import dev.highwater.source.SuccessResponse;
import dev.highwater.source.signature.SignatureSchemeBuilder;
import dev.highwater.source.signature.scheme.SecretFormat;
import dev.highwater.source.signature.scheme.SignatureAlgorithm;
import dev.highwater.source.signature.scheme.SignatureEncoding;
import java.time.Duration;

/** WorkOS events. */
final class WorkOsProvider implements ProviderDefinition {

  @Override
  public Provider define() {
    return Provider.named("workos")
        .documentation("https://workos.com/docs/events/data-syncing/webhooks")
        .credential("webhook secret")
        .scheme(
            SignatureSchemeBuilder.header("WorkOS-Signature")
                .spacedEntries(',', '=')
                .check(
                    "v1", SignatureAlgorithm.HMAC_SHA256, SignatureEncoding.HEX, SecretFormat.RAW)
                .signs("{timestamp}.{body}")
                .millisInEntry("t", Duration.ofMinutes(3))
                .librariesTakeOneSignature(Duration.ofMinutes(3))
                .dedupeBy(inBody("id")))
        .eventId(body("id"))
        .eventType(body("event"))
        .dedupeWindow(Duration.ofDays(4))
        .success(SuccessResponse.receipt(200))
        .expectedStatus("200")
        .retries("6 in 3 days †")
        .manualRedelivery("read the Events API")
        .build();
  }
}
