package dev.highwater.ingest;

import jakarta.servlet.http.HttpServletRequest;
import org.springframework.core.Ordered;
import org.springframework.web.servlet.HandlerExecutionChain;
import org.springframework.web.servlet.HandlerMapping;

/**
 * Routes what {@link HookHandlerMapping} and the actuator's health probes leave to claim downloads
 * or a 404. Ordered before annotated controllers and static resources, so none is exposed by
 * accident.
 */
final class PublicHandlerMapping implements HandlerMapping, Ordered {
  private final HandlerExecutionChain claims;
  private final HandlerExecutionChain notFound;

  PublicHandlerMapping(ClaimDownloadHandler claims, NotFoundHandler notFound) {
    this.claims = new HandlerExecutionChain(claims);
    this.notFound = new HandlerExecutionChain(notFound);
  }

  @Override
  public HandlerExecutionChain getHandler(HttpServletRequest request) {
    return ClaimDownloadHandler.matches(NormalizedRequestPath.of(request)) ? claims : notFound;
  }

  /** Just before annotated controllers, which have 0. */
  @Override
  public int getOrder() {
    return -1;
  }
}
