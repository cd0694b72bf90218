package dev.highwater.operator.security;

import dev.highwater.hook.Tenants;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.web.authentication.preauth.PreAuthenticatedAuthenticationToken;

/**
 * An authenticated caller of the operator port.
 *
 * @param subject the OpenID Connect subject, which unlike the name is unique and not chosen by the
 *     user; null for other callers
 * @param tenants all, unless a viewer or operator is limited to some
 */
public record AuthenticatedCaller(
    String name, Role role, @Nullable String subject, Tenants tenants) {
  AuthenticatedCaller(String name, Role role) {
    this(name, role, null, Tenants.ALL);
  }

  /** The tenants that the caller of this thread's request may see and change. */
  public static Tenants currentTenants() {
    return current().tenants();
  }

  /** The caller of this thread's request. */
  public static AuthenticatedCaller current() {
    AuthenticatedCaller caller = find();
    if (caller == null) {
      throw new IllegalStateException("no authenticated caller on this thread");
    }
    return caller;
  }

  /** Null if the request is unauthenticated. */
  static @Nullable AuthenticatedCaller find() {
    return of(SecurityContextHolder.getContext().getAuthentication());
  }

  static @Nullable AuthenticatedCaller of(@Nullable Authentication authentication) {
    return authentication != null
            && authentication.getPrincipal() instanceof AuthenticatedCaller caller
        ? caller
        : null;
  }

  Authentication authentication() {
    return authentication(() -> true);
  }

  /** See {@link SessionCheck#ofToken}. */
  Authentication authentication(SessionCheck token) {
    return new PreAuthenticatedAuthenticationToken(this, token, List.of());
  }
}
