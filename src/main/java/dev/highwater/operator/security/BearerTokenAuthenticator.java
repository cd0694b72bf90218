package dev.highwater.operator.security;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AuthenticationManager;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.server.resource.authentication.BearerTokenAuthenticationToken;
import org.springframework.security.web.authentication.WebAuthenticationDetails;

/** Authenticates a bearer token as a static or an OpenID Connect token, and throttles failures. */
final class BearerTokenAuthenticator implements AuthenticationManager {
  private final StaticTokenVerifier tokens;
  private final @Nullable OidcTokenVerifier oidc;
  private final FailedLoginLimiter failures;

  BearerTokenAuthenticator(
      StaticTokenVerifier tokens, @Nullable OidcTokenVerifier oidc, FailedLoginLimiter failures) {
    this.tokens = tokens;
    this.oidc = oidc;
    this.failures = failures;
  }

  @Override
  public Authentication authenticate(Authentication attempt) {
    if (!(attempt instanceof BearerTokenAuthenticationToken bearer)
        || !(attempt.getDetails() instanceof WebAuthenticationDetails details)) {
      throw new IllegalStateException("only bearer tokens are supported");
    }
    String address = String.valueOf(details.getRemoteAddress());
    byte[] hash = StaticTokenVerifier.hash(bearer.getToken());
    Duration wait = failures.retryAfter(address, hash);
    if (wait != null) {
      throw new OperatorAuthenticationException(AccessProblemResponse.tooManyFailures(wait));
    }
    AuthenticatedCaller caller = tokens.find(hash);
    SessionCheck check = caller == null ? () -> true : tokens.checkOf(caller, hash);
    if (caller == null && oidc != null) {
      try {
        caller = oidc.find(bearer.getToken());
      } catch (OperatorAuthenticationException e) {
        if (!e.refusal().equals(AccessProblemResponse.ISSUER_UNAVAILABLE)) {
          failures.refused(address, hash);
        }
        throw e;
      }
    }
    if (caller == null) {
      failures.failed(address, hash);
      throw new OperatorAuthenticationException(AccessProblemResponse.UNKNOWN_TOKEN);
    }
    failures.succeeded(address, hash);
    return caller.authentication(check);
  }
}
