package dev.highwater.operator.security;

import static dev.highwater.operator.security.SignInProperties.KEY;

import org.jspecify.annotations.Nullable;

/** Words the failures of a sign-in for the user. */
final class SignInErrors {
  private SignInErrors() {}

  /** The issuer's own error, with the setting that most often causes it. */
  static OperatorAuthenticationException refused(String code, @Nullable String description) {
    String advice =
        switch (code) {
          case "invalid_client", "unauthorized_client", "HTTP 401" ->
              " Check %1$sclient-id and %1$sclient-secret, and that the client may use the"
                      .formatted(KEY)
                  + " authorization code flow.";
          case "invalid_scope" -> " Set " + KEY + "scopes to those that the client may request.";
          default -> "";
        };
    String reason = description == null ? "" : " (" + printable(description, 300) + ")";
    return failed("The issuer refused: " + printable(code, 60) + reason + "." + advice);
  }

  /** Makes the issuer's text fit for a message and a log line. */
  static String printable(String text, int maxChars) {
    String line = text.replaceAll("\\p{Cc}+", " ").strip();
    return line.length() <= maxChars ? line : line.substring(0, maxChars) + "...";
  }

  static OperatorAuthenticationException failed(String detail) {
    return new OperatorAuthenticationException(AccessProblemResponse.signInFailed(detail));
  }
}
