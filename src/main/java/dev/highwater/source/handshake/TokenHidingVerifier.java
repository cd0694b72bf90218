package dev.highwater.source.handshake;

import dev.highwater.hook.SignatureRenewer;
import dev.highwater.redaction.SecretLocations;
import dev.highwater.source.signature.OwnSecret;
import dev.highwater.source.signature.RequestVerifier;
import dev.highwater.source.signature.SampleEvent;
import dev.highwater.source.signature.SecretHeadersAndParameters;
import dev.highwater.source.signature.UnverifiedRequest;
import dev.highwater.source.signature.VerificationFailure;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Declares the location of a challenge's verify token secret. A token that is part of the
 * registered URL or of its fixed headers also arrives with every hook.
 */
record TokenHidingVerifier(RequestVerifier verifier, SecretHeadersAndParameters secretLocations)
    implements RequestVerifier {

  static RequestVerifier of(RequestVerifier verifier, @Nullable RequestValue token) {
    SecretHeadersAndParameters own = verifier.secretLocations();
    Set<String> headers = new HashSet<>(own.headers());
    Set<String> parameters = new HashSet<>(own.parameters());
    Set<String> fields = new HashSet<>(own.fields());
    switch (token) {
      case RequestValue.Header(String name) -> headers.add(name.toLowerCase(Locale.ROOT));
      case RequestValue.Query(String name) -> parameters.add(name);
      case RequestValue.Field(var path) ->
          fields.add(SecretLocations.fieldOf(path.steps().asList()));
      case null -> {
        return verifier;
      }
    }
    return new TokenHidingVerifier(
        verifier,
        new SecretHeadersAndParameters(
            headers,
            parameters,
            fields,
            own.signatureHeaders(),
            own.prefixes(),
            own.reusableSignatures()));
  }

  @Override
  public @Nullable UnverifiedRequest signAsIs(
      UnverifiedRequest request, String id, @Nullable OwnSecret own) {
    return verifier.signAsIs(request, id, own);
  }

  @Override
  public SignatureRenewer renewer() {
    return verifier.renewer();
  }

  @Override
  public Verdict verify(UnverifiedRequest request) {
    return verifier.verify(request);
  }

  @Override
  public @Nullable String explain(UnverifiedRequest request, VerificationFailure reason) {
    return verifier.explain(request, reason);
  }

  @Override
  public @Nullable UnverifiedRequest sample(String target, String id, long now) {
    return verifier.sample(target, id, now);
  }

  @Override
  public @Nullable UnverifiedRequest sign(SampleEvent event, String target, String id, long now) {
    return verifier.sign(event, target, id, now);
  }
}
