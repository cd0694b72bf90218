package dev.highwater.operator.security;

import dev.highwater.hook.ClusterClock;
import dev.highwater.operator.security.OidcClient.SignIn;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Serves the console's calls to sign in, renew and sign out. The issuer redirects to the console's
 * page, which passes the result on, so every call is same-origin. Each takes a JSON object, which a
 * page of another origin cannot post, and may answer with a {@code url} for the browser to open.
 */
final class SignInFilter extends HttpFilter {
  private static final long serialVersionUID = 1L;
  private static final Logger log = LoggerFactory.getLogger(SignInFilter.class);

  static final Duration SIGN_IN_TIME = Duration.ofMinutes(15);
  private static final int MAX_BODY_BYTES = 16 * 1024;

  /** Anyone can make these calls, and a slow issuer must not take all of the port's threads. */
  private static final int MAX_CALLS_TO_ISSUER = 8;

  private static final PathPatternRequestMatcher ROUTE =
      PathPatternRequestMatcher.pathPattern(
          HttpMethod.POST, "/api/v1/session/{step:start|finish|renew|end}");
  private static final Pattern CONSOLE =
      Pattern.compile("https?://[\\w.:\\[\\]-]{1,260}(/[\\w.~%@:+=,-]{1,100}){0,8}/console/");

  private final String issuer;
  private final transient OidcClient client;
  private final transient ConsoleSessions sessions;
  private final transient SessionCookies cookies;
  private final transient ClusterClock clock;
  private final Semaphore callsToIssuer = new Semaphore(MAX_CALLS_TO_ISSUER);

  /** Each tab retries every few seconds, and an outage is logged once. */
  private final AtomicBoolean areRenewalsFailing = new AtomicBoolean();

  SignInFilter(
      String issuer,
      OidcClient client,
      ConsoleSessions sessions,
      SessionCookies cookies,
      ClusterClock clock) {
    this.issuer = issuer;
    this.client = client;
    this.sessions = sessions;
    this.cookies = cookies;
    this.clock = clock;
  }

  @Override
  protected void doFilter(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    String step = ROUTE.matcher(request).getVariables().get("step");
    if (step == null) {
      chain.doFilter(request, response);
      return;
    }
    try {
      JsonNode body = bodyOf(request);
      URI next =
          switch (step) {
            case "start" -> start(request, response, body);
            case "finish" -> finish(request, response, body);
            case "renew" -> renew(request, response);
            default -> end(request, response);
          };
      response.setContentType(MediaType.APPLICATION_JSON_VALUE);
      response
          .getOutputStream()
          .write(
              JsonMapper.shared().writeValueAsBytes(next == null ? Map.of() : Map.of("url", next)));
    } catch (OperatorAuthenticationException e) {
      e.refusal().writeTo(response);
    }
  }

  private URI start(HttpServletRequest request, HttpServletResponse response, JsonNode body) {
    URI console = consoleOf(body.path("console").asString(""));
    requireSameOrigin(request, console);
    long expiresAt = clock.millis() + SIGN_IN_TIME.toMillis();
    boolean anotherAccount = body.path("anotherAccount").asBoolean(false);
    return begin(
        request,
        response,
        SignIn.start(console, expiresAt, anotherAccount, /* fewerScopes= */ false));
  }

  private URI begin(HttpServletRequest request, HttpServletResponse response, SignIn signIn) {
    URI page = limited(() -> client.authorizationUri(signIn));
    cookies.addSignIn(request, response, signIn, SIGN_IN_TIME);
    return page;
  }

  /** Only the browser knows its address behind a proxy. The issuer accepts only registered ones. */
  private static URI consoleOf(String address) {
    try {
      if (CONSOLE.matcher(address).matches()) {
        return URI.create(address);
      }
    } catch (IllegalArgumentException _) {
      // Reported below.
    }
    throw SignInErrors.failed("The console's address must be an HTTP URL that ends in /console/.");
  }

  private @Nullable URI finish(
      HttpServletRequest request, HttpServletResponse response, JsonNode body) {
    SignIn signIn = cookies.takeSignIn(request, response, body.path("state").asString(""));
    if (signIn == null || clock.millis() >= signIn.expiresAt()) {
      throw SignInErrors.failed(
          "This sign-in took more than 15 minutes, or its cookie is missing or unreadable. Try"
              + " again. If that fails, check that the browser and any proxy pass cookies on, and"
              + " that all nodes have the same highwater.encryption.keys.");
    }
    requireSameOrigin(request, signIn.console());
    if (!body.path("iss").asString(issuer).equals(issuer)) {
      throw SignInErrors.failed("The answer came from another issuer than " + issuer + ".");
    }
    String code = body.path("code").asString("");
    if (code.isBlank()) {
      String error = body.path("error").asString("no code");
      SignIn next =
          error.equals("invalid_scope") ? limited(() -> client.withFewerScopes(signIn)) : null;
      if (next != null) {
        return begin(request, response, next);
      }
      throw SignInErrors.refused(error, body.path("error_description").asString(null));
    }
    cookies.setSession(response, limited(() -> sessions.begin(signIn, code)), clock.millis());
    return null;
  }

  private @Nullable URI renew(HttpServletRequest request, HttpServletResponse response) {
    ConsoleSession session = cookies.session(request);
    if (session == null || sessions.callerOf(session) == null) {
      throw new OperatorAuthenticationException(AccessProblemResponse.SESSION_ENDED);
    }
    requireSameOrigin(request, session.console());
    Consumer<ConsoleSession> keep = next -> cookies.setSession(response, next, clock.millis());
    try {
      ConsoleSession renewed = limited(() -> sessions.renewIfDue(session, keep));
      if (!renewed.equals(session)) {
        keep.accept(renewed);
        areRenewalsFailing.set(false);
      }
      return null;
    } catch (OperatorAuthenticationException e) {
      // An outage of the issuer does not end the session.
      if (e.refusal().retryAfter() == null) {
        log.info(
            "The console session of {} ended: {}", session.user().name(), e.refusal().detail());
        cookies.clearSession(response, session);
      } else if (!areRenewalsFailing.getAndSet(true)) {
        log.warn(
            "Could not renew the console session of {}: {}",
            session.user().name(),
            e.refusal().detail());
      }
      throw e;
    }
  }

  private @Nullable URI end(HttpServletRequest request, HttpServletResponse response) {
    ConsoleSession session = cookies.session(request);
    if (session == null) {
      return null;
    }
    requireSameOrigin(request, session.console());
    sessions.end(session);
    cookies.clearSession(response, session);
    try {
      return limited(() -> sessions.endAtIssuer(session));
    } catch (OperatorAuthenticationException e) {
      log.warn("Could not sign out at the issuer: {}", e.refusal().detail());
      return null;
    }
  }

  private <T extends @Nullable Object> T limited(Supplier<T> call) {
    if (!callsToIssuer.tryAcquire()) {
      throw new OperatorAuthenticationException(
          AccessProblemResponse.issuerUnavailable("Too many calls are waiting for the issuer."));
    }
    try {
      return call.get();
    } finally {
      callsToIssuer.release();
    }
  }

  private static void requireSameOrigin(HttpServletRequest request, URI console) {
    if (!SessionFilter.isSameOrigin(request, console)) {
      throw new OperatorAuthenticationException(AccessProblemResponse.FORBIDDEN_ORIGIN);
    }
  }

  private static JsonNode bodyOf(HttpServletRequest request) throws IOException {
    try {
      if (String.valueOf(request.getContentType()).startsWith(MediaType.APPLICATION_JSON_VALUE)) {
        JsonNode body =
            JsonMapper.shared().readTree(request.getInputStream().readNBytes(MAX_BODY_BYTES));
        if (body.isObject() && body.valueStream().allMatch(JsonNode::isValueNode)) {
          return body;
        }
      }
    } catch (JacksonException _) {
      // Reported below.
    }
    throw SignInErrors.failed("The request must be a flat JSON object of at most 16 KiB.");
  }
}
