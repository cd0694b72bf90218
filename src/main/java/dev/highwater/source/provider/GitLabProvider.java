package dev.highwater.source.provider;

import static dev.highwater.source.EventField.header;
import static dev.highwater.source.signature.DedupeKeySpec.firstOf;
import static dev.highwater.source.signature.DedupeKeySpec.inHeader;
import static dev.highwater.source.signature.DedupeKeySpec.join;

import dev.highwater.source.Provider;
import dev.highwater.source.ProviderDefinition;
import dev.highwater.source.signature.DedupeKeySpec;
import dev.highwater.source.signature.SignatureSchemeBuilder;
import org.springframework.util.unit.DataSize;

/** GitLab webhooks, with a signing token or the older secret token. */
final class GitLabProvider implements ProviderDefinition {

  @Override
  public Provider define() {
    return Provider.named("gitlab")
        .documentation("https://docs.gitlab.com/user/project/integrations/webhooks/")
        .credential("signing token, or secret token")
        .scheme(StandardWebhooksProvider.scheme("webhook-"))
        .scheme(
            SignatureSchemeBuilder.header("X-Gitlab-Token")
                .token()
                .dedupeBy(
                    firstOf(
                        inHeader("Idempotency-Key"),
                        // Hooks triggered by another hook share its UUID.
                        join(inHeader("X-Gitlab-Event-UUID"), new DedupeKeySpec.BodyHash()))))
        .eventId(
            header("webhook-id").or(header("Idempotency-Key")).or(header("X-Gitlab-Event-UUID")))
        .eventType(header("X-Gitlab-Event"))
        // The system hook repository_update has a change for each branch or tag.
        .eventLists("changes.0")
        .maxBody(DataSize.ofMegabytes(25))
        .expectedStatus("2xx")
        .timeout("10 s on GitLab.com")
        .neverRetries()
        .retries(
            "**none**, [by its source "
                + "code](https://github.com/gitlabhq/gitlabhq/blob/07f3c9525c1df3ae1da995ea4fe6dd66bb61b9fd/app/services/web_hook_service.rb)")
        .disablesEndpoint(
            "GitLab.com: for 1 min to 24 h after 4 failures in a row, permanently after 40")
        .manualRedelivery("UI (2 days) or API")
        .build();
  }
}
