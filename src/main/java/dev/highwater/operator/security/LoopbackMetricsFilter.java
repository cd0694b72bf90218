package dev.highwater.operator.security;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;

/**
 * Lets a scraper on this machine read the metrics without a token. It does so only while no
 * credentials are configured.
 */
final class LoopbackMetricsFilter extends HttpFilter {
  private static final long serialVersionUID = 1L;

  private static final AuthenticatedCaller SCRAPER = new AuthenticatedCaller("local", Role.METRICS);

  private static final Pattern LOOPBACK_HOST =
      Pattern.compile(
          "(?:localhost|127(?:\\.[0-9]{1,3}){3}|\\[::1])(?::[0-9]{1,5})?",
          Pattern.CASE_INSENSITIVE);

  private final transient Predicate<HttpServletRequest> isForMetrics;

  LoopbackMetricsFilter(Predicate<HttpServletRequest> isForMetrics) {
    this.isForMetrics = isForMetrics;
  }

  @Override
  protected void doFilter(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    if (isForMetrics.test(request) && isLocal(request)) {
      // Cleared by SecurityContextHolderFilter.
      SecurityContextHolder.setContext(new SecurityContextImpl(SCRAPER.authentication()));
    }
    chain.doFilter(request, response);
  }

  /**
   * The peer and the resolved remote address must be loopback, and so must {@code Host}, which
   * defeats DNS rebinding.
   */
  static boolean isLocal(HttpServletRequest request) {
    return LoopbackDetectionValve.isDirect(request)
        && LoopbackDetectionValve.isLoopbackAddress(request.getRemoteAddr())
        && LOOPBACK_HOST.matcher(String.valueOf(request.getHeader("Host"))).matches();
  }
}
