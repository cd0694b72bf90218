package dev.highwater.operator.security;

import jakarta.servlet.ServletRequest;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;

/** Lets a response without an end stop when its caller's access does. Any thread may call it. */
@FunctionalInterface
public interface SessionCheck {
  /** False once the session has ended or must be renewed. */
  boolean isValid();

  /** The check of the session or the token. Call it on the request's thread. */
  static SessionCheck of(ServletRequest request) {
    return request.getAttribute(SessionCheck.class.getName()) instanceof SessionCheck check
        ? check
        : ofToken();
  }

  /** Fails once the configured token of this thread's request is removed or changed. */
  static SessionCheck ofToken() {
    Authentication caller = SecurityContextHolder.getContext().getAuthentication();
    return caller != null && caller.getCredentials() instanceof SessionCheck check
        ? check
        : () -> true;
  }
}
