package dev.highwater.ingest;

import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.web.servlet.HandlerExecutionChain;
import org.springframework.web.servlet.HandlerMapping;

/** Routes hooks to their controller. Comes first, so that no hook pays for the other mappings. */
final class HookHandlerMapping implements HandlerMapping, Ordered {
  /** Without interceptors a chain has no state, so all requests share it. */
  private final HandlerExecutionChain hooks;

  private final String basePath;

  HookHandlerMapping(HookController hooks, String basePath) {
    this.hooks = new HandlerExecutionChain(hooks);
    this.basePath = basePath;
  }

  @Override
  public @Nullable HandlerExecutionChain getHandler(HttpServletRequest request) {
    return HookRouteResolver.matches(NormalizedRequestPath.resolve(request, basePath))
        ? hooks
        : null;
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }
}
