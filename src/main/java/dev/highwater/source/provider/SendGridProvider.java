package dev.highwater.source.provider;

import static dev.highwater.source.EventField.body;

import dev.highwater.source.Provider;
import dev.highwater.source.ProviderDefinition;
import dev.highwater.source.signature.DedupeKeySpec;
import dev.highwater.source.signature.SignatureSchemeBuilder;
import dev.highwater.source.signature.scheme.SecretFormat;
import dev.highwater.source.signature.scheme.SignatureAlgorithm;
import dev.highwater.source.signature.scheme.SignatureEncoding;
import java.time.Duration;
import org.springframework.util.unit.DataSize;

/** SendGrid's Event Webhook and Inbound Parse, with signatures. */
final class SendGridProvider implements ProviderDefinition {

  @Override
  public Provider define() {
    return Provider.named("sendgrid")
        .documentation("https://www.twilio.com/docs/sendgrid/for-developers/tracking-events/event")
        .credential("verification key, base64")
        .scheme(
            SignatureSchemeBuilder.header("X-Twilio-Email-Event-Webhook-Signature")
                .check(SignatureAlgorithm.ECDSA_P256, SignatureEncoding.BASE64, SecretFormat.BASE64)
                .signs("{timestamp}{body}")
                // Retries may keep their first timestamp, so the tolerance covers them.
                .secondsInHeader("X-Twilio-Email-Event-Webhook-Timestamp", Duration.ofHours(24))
                .dedupeBy(new DedupeKeySpec.BodyHash()))
        .eventId(body("0.sg_event_id"))
        .eventType(body("0.event"))
        .dedupeWindow(Duration.ofDays(4))
        // Inbound Parse posts a message of up to 30 MB.
        .maxBody(DataSize.ofMegabytes(32))
        .expectedStatus("2xx")
        .retries("for 24 h; Inbound Parse for 3 days")
        .build();
  }
}
