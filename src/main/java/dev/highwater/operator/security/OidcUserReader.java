package dev.highwater.operator.security;

import static dev.highwater.operator.security.SignInErrors.printable;

import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import dev.highwater.operator.security.OidcClient.User;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reads a user's name and groups from wherever the issuer puts them. Thread-safe. */
final class OidcUserReader {
  private final AccessProperties.Oidc settings;
  private final OidcTokenVerifier tokens;
  private final OidcEndpoints endpoints;

  OidcUserReader(
      AccessProperties.Oidc settings, OidcTokenVerifier tokens, OidcEndpoints endpoints) {
    this.settings = settings;
    this.tokens = tokens;
    this.endpoints = endpoints;
  }

  /**
   * Entra ID and Auth0 put roles into the ID token, Keycloak into the access token, and an issuer
   * that follows the standard closely only into its UserInfo response.
   */
  User read(
      String subject, Map<String, Object> idClaims, OIDCTokens granted, @Nullable String name) {
    List<Map<String, Object>> sources = new ArrayList<>();
    sources.add(idClaims);
    sources.add(tokens.claimsOf(granted.getAccessToken().getValue()));
    Set<String> groups = groupsIn(sources);
    if (settings.grantOf(groups) == null) {
      sources.add(userInfo(subject, granted));
      groups = groupsIn(sources);
    } else if (name == null && nameIn(sources) == null) {
      try {
        sources.add(userInfo(subject, granted));
      } catch (OperatorAuthenticationException _) {
        // Only the name is missing, and the subject can stand in for it.
      }
    }
    String shown = name != null ? name : Objects.requireNonNullElse(nameIn(sources), subject);
    if (reliesOnUnverifiedEmail(sources)) {
      throw new OperatorAuthenticationException(
          AccessProblemResponse.noRole(
              shown
                  + " has no role in Highwater, because the issuer says that the email address is not verified. Verify it there, or have the issuer send email_verified: true."));
    }
    return new User(subject, shown, groups, settings.grantOf(groupsIn(List.of(idClaims))) != null);
  }

  private Set<String> groupsIn(List<Map<String, Object>> sources) {
    Set<String> groups = new TreeSet<>();
    if (!reliesOnUnverifiedEmail(sources)) {
      sources.forEach(claims -> groups.addAll(tokens.groupsIn(claims)));
    }
    return groups;
  }

  private boolean reliesOnUnverifiedEmail(List<Map<String, Object>> sources) {
    return sources.stream().anyMatch(settings::reliesOnUnverifiedEmail);
  }

  private static @Nullable String nameIn(List<Map<String, Object>> sources) {
    for (String claim : List.of("preferred_username", "email", "name")) {
      for (Map<String, Object> claims : sources) {
        if (claims.get(claim) instanceof String name && !name.isBlank()) {
          return printable(name, 100);
        }
      }
    }
    return null;
  }

  /** Empty if it is refused, as Entra ID does with an access token for another API. */
  private Map<String, Object> userInfo(String subject, OIDCTokens granted) {
    URI endpoint = endpoints.find("userinfo_endpoint");
    if (endpoint == null) {
      return Map.of();
    }
    HTTPResponse response =
        endpoints.sendForJson(
            new UserInfoRequest(endpoint, granted.getAccessToken()).toHTTPRequest());
    if (!response.indicatesSuccess() || response.getBody() == null) {
      return Map.of();
    }
    Map<String, Object> claims = claimsIn(response.getBody());
    return subject.equals(claims.get("sub")) ? claims : Map.of();
  }

  /** An issuer signs the response if the client is registered that way. */
  private Map<String, Object> claimsIn(String userInfo) {
    try {
      return JSONObjectUtils.parse(userInfo);
    } catch (java.text.ParseException _) {
      return tokens.claimsOfUserInfo(userInfo);
    }
  }
}
