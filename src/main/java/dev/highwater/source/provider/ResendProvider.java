package dev.highwater.source.provider;

import static dev.highwater.source.EventField.body;
import static dev.highwater.source.EventField.header;

import dev.highwater.source.Provider;
import dev.highwater.source.ProviderDefinition;
import dev.highwater.source.SuccessResponse;

/** Resend webhooks, signed as Standard Webhooks. */
final class ResendProvider implements ProviderDefinition {

  @Override
  public Provider define() {
    return Provider.named("resend")
        .documentation("https://resend.com/docs/webhooks/introduction")
        .credential("signing secret")
        .scheme(StandardWebhooksProvider.scheme("webhook-"))
        .scheme(StandardWebhooksProvider.scheme("svix-"))
        .eventId(header("webhook-id").or(header("svix-id")))
        .eventType(body("type"))
        .success(SuccessResponse.receipt(200))
        .expectedStatus("200")
        .retries("7 in about 28 h")
        .disablesEndpoint("after continued failures")
        .manualRedelivery("dashboard or API")
        .build();
  }
}
