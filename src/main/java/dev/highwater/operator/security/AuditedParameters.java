package dev.highwater.operator.security;

import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

/** Lets a call whose parameters are in its body name them in its audit entry, as a query. */
public final class AuditedParameters {
  private static final String ATTRIBUTE = AuditedParameters.class.getName();

  private AuditedParameters() {}

  /** Every viewer can read the query, and no erasure removes it. */
  public static void set(HttpServletRequest request, String query) {
    request.setAttribute(ATTRIBUTE, query);
  }

  static @Nullable String of(HttpServletRequest request) {
    return request.getAttribute(ATTRIBUTE) instanceof String query
        ? query
        : request.getQueryString();
  }
}
