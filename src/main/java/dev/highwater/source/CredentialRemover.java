package dev.highwater.source;

import dev.highwater.body.masking.MaskedBody;
import dev.highwater.hook.Hook;
import dev.highwater.hook.SignatureRenewer;
import dev.highwater.hook.VerificationStatus;
import dev.highwater.redaction.RequestSecrets;
import dev.highwater.redaction.RequestTokens;
import dev.highwater.redaction.SecretLocations;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/**
 * Takes the sender's credential out of a hook that it has verified, before that is stored. Whoever
 * read it in the store, a backup or the archive could impersonate the sender.
 */
public final class CredentialRemover {

  private CredentialRemover() {}

  /**
   * Returns the hook with {@link RequestSecrets#STAND_IN} for its credential and each copy, or
   * unchanged if it has none or something still needs it.
   *
   * @param hook a whole request, with its secrets {@linkplain Source#recordSecretsIn recorded}
   */
  public static Hook.Content removeFrom(Hook.Content hook, Source source) {
    SecretLocations locations = source.secretLocations();
    if (hook.verification() != VerificationStatus.VERIFIED
        || (locations.headers().isEmpty()
            && (locations.parameters().isEmpty() || hook.target().indexOf('?') < 0))) {
      return hook;
    }
    RequestSecrets secrets = RequestSecrets.forSinks(locations, hook);
    if (!secrets.hasCredential()) {
      return hook;
    }
    Hook.Content removed = secrets.withStandIns();
    return isReadLater(source, hook, removed) || isNeededToMask(source, hook, removed)
        ? hook
        : removed;
  }

  /** Whether a setting, or the renewal of a signature, reads something that would be replaced. */
  private static boolean isReadLater(Source source, Hook.Content hook, Hook.Content removed) {
    Predicate<String> changes =
        name -> !hook.headers().all(name).equals(removed.headers().all(name));
    SecretLocations locations = source.secretLocations();
    // A signature may cover a handshake's verify token, but not a token that is a proof itself.
    if (Collections.disjoint(locations.headers(), locations.signatureHeaders())) {
      SignatureRenewer renewer = source.verifier().renewer();
      if (renewer.obstacle() == null
          && (!hook.target().equals(removed.target())
              || renewer.headers().stream().anyMatch(changes))) {
        return true;
      }
    }
    return EventField.of(source.dedupe().configuredKey()).headerNames().stream().anyMatch(changes)
        || source.sinks().stream().anyMatch(sink -> readsHeader(sink, changes));
  }

  private static boolean readsHeader(SinkDefinition sink, Predicate<String> names) {
    String order = String.valueOf(sink.common().orderBy()).strip();
    return (order.startsWith("header:") && names.test(order.substring("header:".length()).strip()))
        || sink.filter().headerRules().stream()
            .anyMatch(rule -> rule.testsValue() && names.test(rule.name()));
  }

  /** Sinks get the exact body, and the API finds a copy there only by the original. */
  private static boolean isNeededToMask(Source source, Hook.Content hook, Hook.Content removed) {
    List<String> lost =
        new ArrayList<>(RequestTokens.of(source.secretLocations(), source.secrets(), hook));
    lost.removeAll(RequestTokens.of(removed));
    return !lost.isEmpty()
        && (RequestSecrets.areInHead(lost, removed) || MaskedBody.mayRepeat(lost, hook));
  }
}
