package dev.highwater.source.provider;

import static dev.highwater.source.EventField.body;
import static dev.highwater.source.EventField.header;

import dev.highwater.source.Provider;
import dev.highwater.source.ProviderDefinition;
import dev.highwater.source.signature.DedupeKeySpec;
import dev.highwater.source.signature.SignatureSchemeBuilder;
import dev.highwater.source.signature.scheme.SecretFormat;
import dev.highwater.source.signature.scheme.SignatureAlgorithm;
import dev.highwater.source.signature.scheme.SignatureEncoding;
import java.time.Duration;

/**
 * Polar signs as Standard Webhooks, but the key of an older endpoint is its secret's whole text.
 */
final class PolarProvider implements ProviderDefinition {

  @Override
  public Provider define() {
    return Provider.named("polar")
        .documentation("https://polar.sh/docs/integrate/webhooks/delivery")
        .credential("signing secret")
        .scheme(
            SignatureSchemeBuilder.header("webhook-signature")
                .entries(' ', ',')
                // Both kinds of secret can start with whsec_, so Polar's library tries both keys
                // too.
                .check(
                    "v1",
                    SignatureAlgorithm.HMAC_SHA256,
                    SignatureEncoding.BASE64,
                    SecretFormat.RAW)
                .check(
                    "v1",
                    SignatureAlgorithm.HMAC_SHA256,
                    SignatureEncoding.BASE64,
                    SecretFormat.WHSEC)
                .signs("{header:webhook-id}.{timestamp}.{body}")
                .secondsInHeader("webhook-timestamp", Duration.ofMinutes(5))
                .dedupeBy(DedupeKeySpec.inHeader("webhook-id")))
        .eventId(header("webhook-id"))
        .eventType(body("type"))
        .expectedStatus("2xx")
        .timeout("10 s")
        .retries("10, with backoff")
        .disablesEndpoint("after 10 failed deliveries in a row")
        .manualRedelivery("dashboard")
        .build();
  }
}
