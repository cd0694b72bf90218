package dev.highwater.sink.http;

import dev.highwater.hook.OutgoingRequest;
import dev.highwater.sink.ForwardedHeaderSelector;
import dev.highwater.sink.ProviderSignature;
import org.jspecify.annotations.Nullable;

/** Finds the settings of an HTTP sink with which no consumer could verify a renewed signature. */
final class RenewalSettingsCheck {

  private RenewalSettingsCheck() {}

  /** Why the sink cannot renew the signature and what to do instead, or null. */
  static @Nullable String obstacle(HttpSinkSettings settings, ProviderSignature signature) {
    for (String header : signature.renewer().headers()) {
      String conflict = conflict(settings, header);
      if (conflict != null) {
        return conflict;
      }
    }
    return settings.secrets().isEmpty() || signature.renewer().allowsStandardWebhooks()
        ? null
        : "the provider uses webhook-signature or webhook-timestamp in a syntax of its own;"
            + " remove the sink's secrets";
  }

  private static @Nullable String conflict(HttpSinkSettings settings, String header) {
    if (header.equals("host")) {
      // The signature covers whichever one is sent.
      return null;
    }
    for (String configured : HttpRequestBuilder.configuredHeaders(settings).keySet()) {
      if (ForwardedHeaderSelector.normalize(configured)
          .equals(ForwardedHeaderSelector.normalize(header))) {
        return "headers." + configured + " replaces a header of the signature; remove it";
      }
    }
    if (header.equals("authorization")) {
      return settings.bearerToken() == null && settings.basic() == null && settings.oauth2() == null
          ? null
          : "the signature needs the authorization header; remove bearer-token, basic or oauth2";
    }
    boolean reachesConsumer =
        ForwardedHeaderSelector.isForwarded(header)
            || OutgoingRequest.isOwnHeader(header)
            || header.startsWith("webhook-");
    return reachesConsumer
        ? null
        : "the signature needs the header %s, which is never forwarded; instead, %s"
            .formatted(header, ProviderSignature.USE_OWN_SIGNATURE);
  }
}
