package dev.highwater.source.signature;

import dev.highwater.hook.Hook;
import dev.highwater.hook.OutgoingRequest;
import dev.highwater.hook.SignatureRenewer;
import dev.highwater.source.signature.MultiSchemeVerifier.Candidate;
import dev.highwater.source.signature.scheme.SchemeRenewer;
import dev.highwater.source.signature.scheme.SignatureLocation;
import dev.highwater.source.signature.scheme.TimestampRule;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Renews each signature of a request that the source's secrets verify. Some providers send several,
 * such as HubSpot's old and new ones, and a consumer may check any of them.
 */
final class MultiSchemeRenewer implements SignatureRenewer {

  private final List<Candidate> candidates;
  private final SigningInputs inputs;

  MultiSchemeRenewer(List<Candidate> candidates, SigningInputs inputs) {
    this.candidates = candidates;
    this.inputs = inputs;
  }

  @Override
  public @Nullable String obstacle() {
    return renewable().findAny().isPresent() ? null : renewerOf(candidates.getFirst()).obstacle();
  }

  @Override
  public Set<String> headers() {
    Stream<String> selectors =
        candidates.stream()
            .flatMap(candidate -> candidate.variant().when().headers())
            .map(name -> name.toLowerCase(Locale.ROOT));
    return Stream.concat(renewable().flatMap(renewer -> renewer.headers().stream()), selectors)
        .collect(Collectors.toUnmodifiableSet());
  }

  @Override
  public boolean allowsStandardWebhooks() {
    return renewable().allMatch(SchemeRenewer::allowsStandardWebhooks);
  }

  @Override
  public @Nullable OutgoingRequest renew(Hook.Content received, OutgoingRequest request) {
    UnverifiedRequest stored = UnverifiedRequest.of(received);
    OutgoingRequest renewed = null;
    Set<SignatureLocation> seen = new HashSet<>();
    for (Candidate candidate : candidates) {
      if (candidate.variant().appliesTo(stored)
          && seen.add(candidate.variant().scheme().location())) {
        OutgoingRequest next =
            renewerOf(candidate).renew(stored, renewed == null ? request : renewed);
        // The first scheme that applies decides whether the request verifies, as at intake.
        if (next == null && renewed == null) {
          return null;
        }
        renewed = next == null ? renewed : next;
      }
    }
    return renewed;
  }

  @Override
  public boolean expires() {
    return candidates.stream().anyMatch(candidate -> lifetimeOf(candidate).isPositive());
  }

  @Override
  public boolean hasExpired(OutgoingRequest request, byte[] body) {
    UnverifiedRequest sent = UnverifiedRequest.of(request, body);
    return candidates.stream()
        .filter(candidate -> candidate.variant().appliesTo(sent))
        .anyMatch(candidate -> candidate.verifier().hasExpired(sent, lifetimeOf(candidate)));
  }

  /** A consumer's library keeps the provider's tolerance, however long the source's own is. */
  private static Duration lifetimeOf(Candidate candidate) {
    TimestampRule rule = candidate.variant().scheme().timestamp();
    return rule == null ? Duration.ZERO : rule.tolerance();
  }

  @Override
  public Object expiryInputs() {
    return candidates.stream()
        .map(candidate -> candidate.verifier().scheme())
        .filter(scheme -> scheme.timestamp() != null)
        .toList();
  }

  @Override
  public Object signingInputs() {
    return inputs;
  }

  private Stream<SchemeRenewer> renewable() {
    return candidates.stream()
        .map(MultiSchemeRenewer::renewerOf)
        .filter(renewer -> renewer.obstacle() == null);
  }

  private static SchemeRenewer renewerOf(Candidate candidate) {
    return candidate.verifier().renewer();
  }
}
