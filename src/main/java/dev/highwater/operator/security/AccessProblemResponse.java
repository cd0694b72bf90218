package dev.highwater.operator.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * An access or protocol error of the operator port, as an RFC 9457 problem document. Only the
 * detail may hold text from outside.
 *
 * @param retryAfter null if a retry would not help
 */
record AccessProblemResponse(
    int status, String code, String title, String detail, @Nullable Duration retryAfter) {
  /** The servlet API has no name for it. */
  private static final int TOO_MANY_REQUESTS = 429;

  static final AccessProblemResponse FORBIDDEN_ORIGIN =
      new AccessProblemResponse(
          HttpServletResponse.SC_FORBIDDEN,
          "forbidden_origin",
          "This Origin is not allowed.",
          "Pages of other origins may not call the operator port.");

  static final AccessProblemResponse NO_TOKEN =
      new AccessProblemResponse(
          HttpServletResponse.SC_UNAUTHORIZED,
          "unauthorized",
          "Credentials are required.",
          "Send a Bearer token in the Authorization header.");

  static final AccessProblemResponse UNKNOWN_TOKEN =
      new AccessProblemResponse(
          HttpServletResponse.SC_UNAUTHORIZED,
          "unauthorized",
          "The token is not valid.",
          "It is wrong, was removed from the configuration, or has expired.");

  static final AccessProblemResponse NO_ROLE =
      new AccessProblemResponse(
          HttpServletResponse.SC_FORBIDDEN,
          "forbidden",
          "The token grants no role.",
          "Its issuer is trusted, but its claims match no role in highwater.access.oidc.");

  static final AccessProblemResponse WHOLE_NODE =
      new AccessProblemResponse(
          HttpServletResponse.SC_FORBIDDEN,
          "forbidden",
          "This concerns the whole node.",
          "Your access is limited to some tenants.");

  static final AccessProblemResponse ISSUER_UNAVAILABLE =
      new AccessProblemResponse(
          HttpServletResponse.SC_SERVICE_UNAVAILABLE,
          "issuer_unavailable",
          "The token cannot be verified now.",
          "The issuer's signing keys are unavailable; see the server log.",
          Duration.ofSeconds(5));

  static final AccessProblemResponse SESSION_ENDED =
      new AccessProblemResponse(
          HttpServletResponse.SC_UNAUTHORIZED,
          "unauthorized",
          "The session has ended.",
          "It has expired or was signed out. Sign in again.");

  static final AccessProblemResponse RENEWAL_DUE =
      new AccessProblemResponse(
          HttpServletResponse.SC_UNAUTHORIZED,
          "session_renewal_due",
          "The session must be renewed.",
          "The console does that by itself. Open it, and then try again.");

  static final AccessProblemResponse AUDIT_UNAVAILABLE =
      new AccessProblemResponse(
          HttpServletResponse.SC_SERVICE_UNAVAILABLE,
          "store_unavailable",
          "Bodies and secrets are temporarily unavailable.",
          "Access to them must be audited, and the store is not accepting writes. The queue health"
              + " component says whether the disk has failed or stalled.",
          Duration.ofSeconds(1));

  private AccessProblemResponse(int status, String code, String title, String detail) {
    this(status, code, title, detail, null);
  }

  AccessProblemResponse withHint(String hint) {
    return new AccessProblemResponse(status, code, title, detail + " " + hint, retryAfter);
  }

  static AccessProblemResponse insufficientRole(Role needed, Role actual) {
    return new AccessProblemResponse(
        HttpServletResponse.SC_FORBIDDEN,
        "forbidden",
        "Insufficient role.",
        "This call requires the role " + nameOf(needed) + "; yours is " + nameOf(actual) + ".");
  }

  /** For a token with the issuer's signature, which is no guess. */
  static AccessProblemResponse invalidClaims(String flaw) {
    return new AccessProblemResponse(
        UNKNOWN_TOKEN.status,
        UNKNOWN_TOKEN.code,
        UNKNOWN_TOKEN.title,
        "Its signature is right, but not its claims: " + flaw + ".");
  }

  static AccessProblemResponse signInFailed(String detail) {
    return new AccessProblemResponse(
        HttpServletResponse.SC_BAD_REQUEST, "sign_in_failed", "Signing in failed.", detail);
  }

  static AccessProblemResponse noRole(String detail) {
    return new AccessProblemResponse(
        HttpServletResponse.SC_FORBIDDEN, "forbidden", "The user has no role.", detail);
  }

  static AccessProblemResponse issuerUnavailable(String detail) {
    return new AccessProblemResponse(
        ISSUER_UNAVAILABLE.status,
        ISSUER_UNAVAILABLE.code,
        "The issuer is unavailable.",
        detail,
        ISSUER_UNAVAILABLE.retryAfter);
  }

  private static String nameOf(Role role) {
    return role.name().toLowerCase(Locale.ROOT);
  }

  static AccessProblemResponse tooManyFailures(Duration wait) {
    return new AccessProblemResponse(
        TOO_MANY_REQUESTS,
        "too_many_failed_logins",
        "Too many failed logins from this address.",
        "Try again after the time in Retry-After.",
        wait);
  }

  /** An error raised before any handler ran. */
  static AccessProblemResponse forStatus(int status) {
    return status < 500
        ? new AccessProblemResponse(
            status,
            "bad_request",
            "The request is malformed or not supported.",
            "Check the request line, the headers and the framing of the body. The headers may be too"
                + " large, as with a token that lists hundreds of groups.")
        : new AccessProblemResponse(
            status,
            "internal_error",
            "The request could not be handled.",
            "Try again. If the error persists, check the server log.");
  }

  /**
   * Writes status, headers and body.
   *
   * @throws IOException if the client has disconnected
   */
  void writeTo(HttpServletResponse response) throws IOException {
    response.setStatus(status);
    if (status == HttpServletResponse.SC_UNAUTHORIZED) {
      response.setHeader("WWW-Authenticate", "Bearer");
    }
    if (retryAfter != null) {
      // Rounded up, so that the retry is not early.
      response.setHeader("Retry-After", Long.toString(retryAfter.plusMillis(999).toSeconds()));
    }
    response.setHeader("Cache-Control", "no-store");
    response.setHeader("X-Content-Type-Options", "nosniff");
    response.setContentType("application/problem+json");
    byte[] document =
        """
        {"type":"urn:highwater:problem:%s","title":"%s","status":%d,"code":"%s","detail":%s}\
        """
            .formatted(code, title, status, code, JsonMapper.shared().writeValueAsString(detail))
            .getBytes(UTF_8);
    response.setContentLength(document.length);
    response.getOutputStream().write(document);
  }
}
