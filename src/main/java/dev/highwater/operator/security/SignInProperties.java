package dev.highwater.operator.security;

import dev.highwater.config.SecretResolver;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The console as a client of the OpenID Connect issuer.
 *
 * @param clientId the console's client at the issuer; enables signing in
 * @param clientSecret the secret of that client, or {@code file:} and a path; empty for a public
 *     client
 * @param scopes the scopes to request; empty chooses among those that the issuer lists
 * @param authorizationParameters more parameters for the issuer's sign-in page
 * @param sessionLifetime how long after signing in a session ends, however often it is renewed; up
 *     to 30 days
 */
@ConfigurationProperties("highwater.access.oidc")
record SignInProperties(
    @DefaultValue("") String clientId,
    @DefaultValue("") String clientSecret,
    @DefaultValue List<String> scopes,
    @DefaultValue Map<String, String> authorizationParameters,
    @DefaultValue("8h") Duration sessionLifetime) {
  static final String KEY = AccessProperties.PREFIX + "oidc.";

  private static final Duration MAX_LIFETIME = Duration.ofDays(30);
  private static final Set<String> OWN_PARAMETERS =
      Set.of(
          "client_id",
          "code_challenge",
          "code_challenge_method",
          "nonce",
          "redirect_uri",
          "response_mode",
          "response_type",
          "scope",
          "state");

  SignInProperties {
    clientId = clientId.strip();
    // Issuers' manuals write scopes as one text with spaces.
    scopes =
        scopes.stream()
            .flatMap(words -> Stream.of(words.split("\\s+")))
            .filter(scope -> !scope.isEmpty())
            .toList();
    authorizationParameters = Map.copyOf(authorizationParameters);
    if (clientId.isEmpty()
        && !(clientSecret.isEmpty() && scopes.isEmpty() && authorizationParameters.isEmpty())) {
      throw new IllegalArgumentException(
          KEY + "client-id must be set when client-secret, scopes or authorization-parameters is");
    }
    for (String name : authorizationParameters.keySet()) {
      if (OWN_PARAMETERS.contains(name)) {
        throw new IllegalArgumentException(
            KEY + "authorization-parameters must not have " + name + ", which Highwater sets");
      }
    }
    if (sessionLifetime.toSeconds() < 1 || sessionLifetime.compareTo(MAX_LIFETIME) > 0) {
      throw new IllegalArgumentException(KEY + "session-lifetime must be between 1s and 30d");
    }
  }

  boolean isConfigured() {
    return !clientId.isEmpty();
  }

  /** Checks what depends on other settings or on a file. */
  void check(AccessProperties.Oidc issuer) {
    if (isConfigured() && !issuer.isConfigured()) {
      throw new IllegalArgumentException(KEY + "issuer must be set when client-id is set");
    }
    if (issuer.isConfigured() && audienceOf(issuer).isEmpty()) {
      throw new IllegalArgumentException(
          KEY
              + "audience or client-id must be set, or the issuer's tokens for any other"
              + " application would work here");
    }
    var _ = resolveSecret();
  }

  /** The audience that bearer tokens must have. */
  String audienceOf(AccessProperties.Oidc issuer) {
    return issuer.audience().isBlank() ? clientId : issuer.audience();
  }

  /** Reads the file, if the setting names one. */
  String resolveSecret() {
    return SecretResolver.resolve(KEY + "client-secret", clientSecret);
  }

  /** Omits the secret. */
  @Override
  public String toString() {
    return "SignInProperties[" + clientId + "]";
  }
}
