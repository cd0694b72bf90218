package dev.highwater.operator.security;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Credentials for the operator port. With neither tokens nor an issuer, the {@link AdminToken} is
 * the only one.
 *
 * @param tokens static tokens by caller name, each with a {@code role} and either a {@code hash}
 *     (its SHA-256 in hex) or a {@code file} that holds it
 * @param oidc an OpenID Connect issuer whose tokens are accepted
 */
@ConfigurationProperties("highwater.access")
record AccessProperties(@DefaultValue Map<String, Token> tokens, @DefaultValue Oidc oidc) {
  static final String PREFIX = "highwater.access.";

  AccessProperties {
    tokens = Map.copyOf(tokens);
  }

  boolean isConfigured() {
    return !tokens.isEmpty() || oidc.isConfigured();
  }

  /**
   * A static token, given as a hash or in a file.
   *
   * @param role the role that it grants
   * @param hash the SHA-256 of the token, in hex
   * @param file a file that holds the token
   */
  record Token(@Nullable Role role, @Nullable String hash, @Nullable String file) {
    /** Omits the hash, which may be the token itself by mistake. */
    @Override
    public String toString() {
      return "Token[" + role + "]";
    }
  }

  /**
   * An OpenID Connect issuer and the mapping from a claim to roles. Unlisted values grant no role.
   *
   * @param issuer the URI of an OpenID Connect issuer whose tokens are accepted, exactly as in
   *     those tokens
   * @param audience the audience that bearer tokens must have; by default the client id
   * @param rolesClaim the claim with the caller's groups; dots select nested members
   * @param viewers claim values that grant the viewer role
   * @param operators claim values that grant the operator role
   * @param admins claim values that grant the admin role
   * @param splitRoles whether a claim that is text holds several values, separated by spaces;
   *     unless set, only {@code scope} and {@code scp} do
   */
  record Oidc(
      @DefaultValue("") String issuer,
      @DefaultValue("") String audience,
      @DefaultValue("roles") String rolesClaim,
      @DefaultValue List<String> viewers,
      @DefaultValue List<String> operators,
      @DefaultValue List<String> admins,
      @Nullable Boolean splitRoles) {
    private static final String KEY = PREFIX + "oidc.";
    private static final Pattern ISSUER =
        Pattern.compile("https://[^\\s?#]+|http://(?:localhost|127\\.0\\.0\\.1|\\[::1])[^\\s?#]*");

    Oidc {
      viewers = List.copyOf(viewers);
      operators = List.copyOf(operators);
      admins = List.copyOf(admins);
      boolean hasRoles = !(viewers.isEmpty() && operators.isEmpty() && admins.isEmpty());
      if (issuer.isEmpty()) {
        if (hasRoles) {
          throw new IllegalArgumentException(
              KEY + "issuer must be set when admins, operators or viewers is set");
        }
      } else if (!ISSUER.matcher(issuer).matches()) {
        throw new IllegalArgumentException(
            KEY
                + "issuer must be a URI like https://login.example.com/realms/ops"
                + (issuer.startsWith("http:") ? "; plain http is allowed only for localhost" : ""));
      } else if (!hasRoles) {
        throw new IllegalArgumentException(
            KEY + "admins, operators or viewers must be set, or no token would grant a role");
      }
    }

    /** Some issuers send a user's only group as text, and its words may name other groups. */
    boolean splitsRoles() {
      return splitRoles != null ? splitRoles : List.of("scope", "scp").contains(rolesClaim);
    }

    /** With some issuers, users can claim any address until it is verified. */
    boolean reliesOnUnverifiedEmail(Map<String, Object> claims) {
      return rolesClaim.equals("email")
          && String.valueOf(claims.get("email_verified")).equals("false");
    }

    boolean isConfigured() {
      return !issuer.isEmpty();
    }
  }
}
