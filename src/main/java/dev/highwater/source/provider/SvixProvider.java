package dev.highwater.source.provider;

import static dev.highwater.source.EventField.body;
import static dev.highwater.source.EventField.header;

import dev.highwater.source.Provider;
import dev.highwater.source.ProviderDefinition;
import dev.highwater.source.SuccessResponse;

/** Svix webhooks, signed as Standard Webhooks. */
final class SvixProvider implements ProviderDefinition {

  @Override
  public Provider define() {
    return Provider.named("svix")
        .documentation("https://docs.svix.com/receiving/introduction")
        .credential("signing secret")
        .scheme(StandardWebhooksProvider.scheme("webhook-"))
        .scheme(StandardWebhooksProvider.scheme("svix-"))
        .eventId(header("webhook-id").or(header("svix-id")))
        .eventType(body("type").or(body("0.type")))
        .success(SuccessResponse.receipt(200))
        .expectedStatus("2xx")
        .timeout("15 s")
        .retries("7 in about 28 h")
        .disablesEndpoint("after 5 days of failures")
        .manualRedelivery("portal or API")
        .build();
  }
}
