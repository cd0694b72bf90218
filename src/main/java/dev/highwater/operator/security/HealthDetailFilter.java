package dev.highwater.operator.security;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.security.Principal;
import java.util.function.BooleanSupplier;

/**
 * Decides who sees the details of health, which name sources of every tenant. Once some callers are
 * limited to tenants, that takes a token for all tenants. The status stays open to everyone.
 */
final class HealthDetailFilter extends HttpFilter {

  private static final long serialVersionUID = 1L;

  private final transient BooleanSupplier hasLimitedCallers;

  HealthDetailFilter(BooleanSupplier hasLimitedCallers) {
    this.hasLimitedCallers = hasLimitedCallers;
  }

  @Override
  protected void doFilter(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    AuthenticatedCaller caller = AuthenticatedCaller.find();
    if (caller != null && !caller.tenants().isAll()) {
      AccessProblemResponse.WHOLE_NODE.writeTo(response);
    } else if (caller == null && hasLimitedCallers.getAsBoolean()) {
      chain.doFilter(request, response);
    } else {
      // With show-details: when-authorized, the actuator asks only whether there is a principal.
      chain.doFilter(
          new HttpServletRequestWrapper(request) {
            @Override
            public Principal getUserPrincipal() {
              return () -> "anyone";
            }
          },
          response);
    }
  }
}
