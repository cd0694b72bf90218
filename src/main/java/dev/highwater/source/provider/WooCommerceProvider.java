package dev.highwater.source.provider;

import static dev.highwater.source.signature.DedupeKeySpec.inHeader;
import static dev.highwater.source.signature.DedupeKeySpec.join;

import dev.highwater.source.EventField;
import dev.highwater.source.Provider;
import dev.highwater.source.ProviderDefinition;
import dev.highwater.source.SuccessResponse;
import dev.highwater.source.handshake.Handshake;
import dev.highwater.source.signature.DedupeKeySpec;
import dev.highwater.source.signature.SignatureSchemeBuilder;
import dev.highwater.source.signature.scheme.SecretFormat;
import dev.highwater.source.signature.scheme.SignatureAlgorithm;
import dev.highwater.source.signature.scheme.SignatureEncoding;
import java.util.Map;

/** WooCommerce store webhooks. */
final class WooCommerceProvider implements ProviderDefinition {

  @Override
  public Provider define() {
    return Provider.named("woocommerce")
        .documentation(
            "https://github.com/woocommerce/woocommerce/blob/005405f709dae8f5ab848cdf407c4b0ac22af85c/plugins/woocommerce/includes/class-wc-webhook.php")
        .credential("webhook secret")
        .scheme(
            SignatureSchemeBuilder.header("X-WC-Webhook-Signature")
                .check(SignatureAlgorithm.HMAC_SHA256, SignatureEncoding.BASE64, SecretFormat.RAW)
                // All deliveries of a webhook within one second share their id.
                .dedupeBy(join(inHeader("X-WC-Webhook-Delivery-ID"), new DedupeKeySpec.BodyHash())))
        .eventId(EventField.header("X-WC-Webhook-Delivery-ID"))
        .eventType(EventField.header("X-WC-Webhook-Topic"))
        // Only the ping is a form; events are JSON.
        .handshake(
            new Handshake.UnsignedPing(
                Map.of(
                    "User-Agent",
                    "WooCommerce/",
                    "Content-Type",
                    "application/x-www-form-urlencoded"),
                "X-WC-Webhook-Signature"))
        .success(SuccessResponse.receipt(200))
        .expectedStatus("2xx")
        .timeout("60 s")
        .neverRetries()
        .retries("**none**, by its source code")
        .disablesEndpoint("at the 7th failure in a row")
        .build();
  }
}
