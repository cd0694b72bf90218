package dev.highwater.sink.http;

import dev.highwater.hook.OutgoingRequest;
import dev.highwater.sink.ForwardedHeaderSelector;
import dev.highwater.sink.ProviderSignature;
import org.jspecify.annotations.Nullable;

/**
 * Refuses {@code renew-signature} where the consumer could never verify the result, and finds the
 * sinks that probably need it.
 */
final class RenewalSettingsCheck {

  private RenewalSettingsCheck() {}

  /** Throws an {@link IllegalArgumentException} that says what to do instead. */
  static void check(HttpSinkSettings settings, ProviderSignature signature) {
    String obstacle = settings.renewsSignature() ? obstacle(settings, signature) : null;
    if (obstacle != null) {
      throw new IllegalArgumentException("renew-signature cannot be used because " + obstacle);
    }
  }

  /** Whether late attempts carry only an expired signature, and the sink has not chosen that. */
  static boolean isAdvisable(HttpSinkSettings settings, ProviderSignature signature) {
    return settings.renewSignature() == null
        && settings.secrets().isEmpty()
        && signature.renewer().expires()
        && obstacle(settings, signature) == null;
  }

  /** Why the sink cannot renew the signature and what to do instead, or null. */
  static @Nullable String obstacle(HttpSinkSettings settings, ProviderSignature signature) {
    if (signature.obstacle() != null) {
      return signature.obstacle();
    }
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
