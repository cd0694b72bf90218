package dev.highwater.source.config;

import dev.highwater.hook.HookPath;
import dev.highwater.hook.SignatureRenewer;
import dev.highwater.hook.SourceRef;
import dev.highwater.source.signature.OwnSecret;
import dev.highwater.source.signature.RequestVerifier;
import dev.highwater.source.signature.SampleEvent;
import dev.highwater.source.signature.SecretHeadersAndParameters;
import dev.highwater.source.signature.UnverifiedRequest;
import dev.highwater.source.signature.VerificationFailure;
import java.net.URI;
import java.util.function.Function;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/**
 * Verifies a scheme that signs the URL, for a source with {@code sub-paths}.
 *
 * @param forUrl creates the verifier for {@code external-url} with a request's sub-path
 */
record SubPathVerifier(
    SourceRef source,
    URI externalUrl,
    RequestVerifier base,
    Function<@Nullable URI, RequestVerifier> forUrl)
    implements RequestVerifier {
  /** Returns the plain verifier unless sub-paths are accepted and signed. */
  static RequestVerifier of(
      boolean signsSubPaths,
      SourceRef source,
      @Nullable URI externalUrl,
      Function<@Nullable URI, RequestVerifier> forUrl) {
    RequestVerifier base = forUrl.apply(externalUrl);
    return signsSubPaths && externalUrl != null
        ? new SubPathVerifier(source, externalUrl, base, forUrl)
        : base;
  }

  @Override
  public Verdict verify(UnverifiedRequest request) {
    RequestVerifier verifier = forTarget(request.target());
    return verifier == null ? new Failed(VerificationFailure.NO_MATCH) : verifier.verify(request);
  }

  /** Returns null if the sub-path does not make a URL. */
  private @Nullable RequestVerifier forTarget(String target) {
    String subPath = HookPath.of(source, target).subPath();
    if (subPath.isEmpty()) {
      return base;
    }
    URI url;
    try {
      url =
          URI.create(
              externalUrl
                  .toString()
                  .replaceFirst("/*(?=[?#]|$)", Matcher.quoteReplacement(subPath)));
    } catch (IllegalArgumentException e) {
      return null;
    }
    return forUrl.apply(url);
  }

  @Override
  public @Nullable UnverifiedRequest signAsIs(
      UnverifiedRequest request, String id, @Nullable OwnSecret own) {
    return base.signAsIs(request, id, own);
  }

  @Override
  public SignatureRenewer renewer() {
    return new SubPathRenewer(base.renewer(), this::forTarget);
  }

  @Override
  public @Nullable String explain(UnverifiedRequest request, VerificationFailure reason) {
    return base.explain(request, reason);
  }

  @Override
  public SecretHeadersAndParameters secretLocations() {
    return base.secretLocations();
  }

  @Override
  public @Nullable UnverifiedRequest sample(String target, String id, long now) {
    return base.sample(target, id, now);
  }

  @Override
  public @Nullable UnverifiedRequest sign(SampleEvent event, String target, String id, long now) {
    return base.sign(event, target, id, now);
  }
}
