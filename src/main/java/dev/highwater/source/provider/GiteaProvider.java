package dev.highwater.source.provider;

import static dev.highwater.source.signature.DedupeKeySpec.inHeader;
import static dev.highwater.source.signature.DedupeKeySpec.join;

import dev.highwater.source.EventField;
import dev.highwater.source.Provider;
import dev.highwater.source.ProviderDefinition;
import dev.highwater.source.signature.DedupeKeySpec;
import dev.highwater.source.signature.SignatureSchemeBuilder;
import dev.highwater.source.signature.scheme.SecretFormat;
import dev.highwater.source.signature.scheme.SignatureAlgorithm;
import dev.highwater.source.signature.scheme.SignatureEncoding;
import dev.highwater.source.signature.scheme.SignedContentTemplate.Part;

/** Gitea webhooks as JSON, or as a form whose field {@code payload} is signed. */
final class GiteaProvider implements ProviderDefinition {

  @Override
  public Provider define() {
    return withHeaders("gitea", "X-Gitea-")
        .documentation("https://docs.gitea.com/usage/webhooks")
        .build();
  }

  /** What Gitea and its forks share. */
  static Provider.Builder withHeaders(String type, String prefix) {
    return Provider.named(type)
        .credential("webhook secret")
        .scheme(
            SignatureSchemeBuilder.header(prefix + "Signature")
                .check(SignatureAlgorithm.HMAC_SHA256, SignatureEncoding.HEX, SecretFormat.RAW)
                .signs(new Part.BodyOrOnlyField("payload"))
                .dedupeBy(join(inHeader(prefix + "Delivery"), new DedupeKeySpec.BodyHash())))
        .eventId(EventField.header(prefix + "Delivery"))
        .eventType(EventField.header(prefix + "Event"))
        .timeout("5 s")
        .expectedStatus("2xx")
        .neverRetries()
        .retries("**none**, by Gitea's source code");
  }
}
