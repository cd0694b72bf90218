package dev.highwater.source.handshake;

import dev.highwater.hook.SignatureRenewer;
import dev.highwater.source.signature.OwnSecret;
import dev.highwater.source.signature.RequestVerifier;
import dev.highwater.source.signature.SampleEvent;
import dev.highwater.source.signature.SecretHeadersAndParameters;
import dev.highwater.source.signature.UnverifiedRequest;
import dev.highwater.source.signature.VerificationFailure;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Rejects a hook whose signed part is a valid challenge, since anyone can have those signed. */
final class ChallengeForgeryGuard implements RequestVerifier {
  private final RequestVerifier verifier;
  private final Predicate<UnverifiedRequest> signsChallenge;

  ChallengeForgeryGuard(RequestVerifier verifier, Predicate<UnverifiedRequest> signsChallenge) {
    this.signsChallenge = signsChallenge;
    this.verifier = verifier;
  }

  @Override
  public SecretHeadersAndParameters secretLocations() {
    return verifier.secretLocations();
  }

  @Override
  public @Nullable UnverifiedRequest sample(String target, String id, long now) {
    return verifier.sample(target, id, now);
  }

  @Override
  public @Nullable UnverifiedRequest sign(SampleEvent event, String target, String id, long now) {
    return verifier.sign(event, target, id, now);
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
    Verdict verdict = verifier.verify(request);
    return verdict instanceof Verified && signsChallenge.test(request)
        ? new Failed(VerificationFailure.NO_MATCH)
        : verdict;
  }

  @Override
  public @Nullable String explain(UnverifiedRequest request, VerificationFailure reason) {
    return signsChallenge.test(request)
        ? "The body has the form of a challenge, which anyone can have signed."
        : verifier.explain(request, reason);
  }
}
