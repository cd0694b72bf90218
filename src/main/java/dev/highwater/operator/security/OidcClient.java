package dev.highwater.operator.security;

import static dev.highwater.operator.security.SignInErrors.failed;
import static dev.highwater.operator.security.SignInErrors.refused;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTParser;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.RefreshTokenGrant;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenRevocationRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.LogoutRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import dev.highwater.net.OutboundProxy;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The console's side of OpenID Connect: the authorization code flow with PKCE, renewal and
 * sign-out. A failure is an {@link OperatorAuthenticationException} that tells the user its cause.
 * Thread-safe.
 */
final class OidcClient {
  private static final Logger log = LoggerFactory.getLogger(OidcClient.class);

  /**
   * A sign-in that has been started.
   *
   * @param console the redirect URI
   * @param expiresAt by the cluster's clock
   * @param anotherAccount null in the cookie of release 1.1.0, as is the next
   * @param fewerScopes whether the issuer has refused the scopes of a first try
   */
  record SignIn(
      URI console,
      String state,
      String nonce,
      String verifier,
      long expiresAt,
      @Nullable Boolean anotherAccount,
      @Nullable Boolean fewerScopes) {
    static SignIn start(URI console, long expiresAt, boolean anotherAccount, boolean fewerScopes) {
      return new SignIn(
          console,
          new State().getValue(),
          OidcTokenVerifier.CONSOLE_NONCE + new Nonce().getValue(),
          new CodeVerifier().getValue(),
          expiresAt,
          anotherAccount,
          fewerScopes);
    }
  }

  /**
   * A user, as the issuer describes them.
   *
   * @param groups the values of the roles claim; a session keeps only those that grant a role
   * @param groupsInIdToken whether only a new ID token can tell that they have changed
   */
  record User(String subject, String name, Set<String> groups, boolean groupsInIdToken) {}

  /**
   * The result of signing in or renewing.
   *
   * @param lifetime that of the access token; zero if the issuer does not say
   */
  record Grant(
      User user, Duration lifetime, @Nullable String refreshToken, @Nullable String idToken) {}

  private final AccessProperties.Oidc issuer;
  private final SignInProperties settings;
  private final ClientID clientId;
  private final String secret;
  private final IDTokenValidator idTokens;
  private final OidcEndpoints endpoints;
  private final OidcUserReader users;

  OidcClient(
      AccessProperties.Oidc issuer,
      SignInProperties settings,
      OidcTokenVerifier tokens,
      OutboundProxy proxy) {
    this.issuer = issuer;
    this.settings = settings;
    endpoints = new OidcEndpoints(issuer.issuer(), tokens, proxy);
    users = new OidcUserReader(issuer, tokens, endpoints);
    clientId = new ClientID(settings.clientId());
    secret = settings.resolveSecret();
    var algorithms = new HashSet<JWSAlgorithm>(JWSAlgorithm.Family.RSA);
    algorithms.addAll(JWSAlgorithm.Family.EC);
    idTokens =
        new IDTokenValidator(
            new Issuer(issuer.issuer()),
            clientId,
            new JWSVerificationKeySelector<>(algorithms, tokens.keys()),
            null);
  }

  /** The issuer's sign-in page. */
  URI authorizationUri(SignIn signIn) {
    URI page = endpoints.require("authorization_endpoint");
    Scope scope = scope(Boolean.TRUE.equals(signIn.fewerScopes()));
    var request =
        new AuthenticationRequest.Builder(ResponseType.CODE, scope, clientId, signIn.console())
            .endpointURI(page)
            .state(new State(signIn.state()))
            .nonce(new Nonce(signIn.nonce()))
            .codeChallenge(new CodeVerifier(signIn.verifier()), CodeChallengeMethod.S256);
    settings.authorizationParameters().forEach(request::customParameter);
    if (Boolean.TRUE.equals(signIn.anotherAccount())) {
      String prompt = settings.authorizationParameters().getOrDefault("prompt", "");
      // Google does not offer login, and some other issuers ignore select_account.
      String ask = "accounts.google.com".equals(page.getHost()) ? "select_account" : "login";
      request.customParameter("prompt", prompt.contains("consent") ? ask + " consent" : ask);
    }
    return request.build().toURI();
  }

  /**
   * The sign-in to try once the issuer has refused this one's scopes, or null. An issuer also lists
   * the scopes that only its other clients may request.
   */
  @Nullable SignIn withFewerScopes(SignIn refused) {
    return Boolean.TRUE.equals(refused.fewerScopes()) || scope(true).equals(scope(false))
        ? null
        : SignIn.start(
            refused.console(),
            refused.expiresAt(),
            Boolean.TRUE.equals(refused.anotherAccount()),
            /* fewerScopes= */ true);
  }

  /**
   * Some issuers refuse a scope that they do not know. Keycloak gives a refresh token without
   * {@code offline_access}, and with it one that outlives the user's session there.
   */
  private Scope scope(boolean onlyUsual) {
    var scope = new Scope("openid");
    if (!settings.scopes().isEmpty()) {
      settings.scopes().forEach(scope::add);
    } else if (endpoints.metadata().get("scopes_supported") instanceof Collection<?> supported) {
      Stream.of("profile", "email", issuer.rolesClaim(), isKeycloak() ? "openid" : "offline_access")
          .limit(onlyUsual ? 2 : 4)
          .filter(supported::contains)
          .forEach(scope::add);
    } else {
      scope.add("profile");
    }
    return scope;
  }

  private boolean isKeycloak() {
    return endpoints.require("token_endpoint").getPath().endsWith("/protocol/openid-connect/token");
  }

  /** Exchanges the code with which the issuer sent the browser back. */
  Grant redeem(SignIn signIn, String code) {
    OIDCTokens granted =
        requestTokens(
            new AuthorizationCodeGrant(
                new AuthorizationCode(code), signIn.console(), new CodeVerifier(signIn.verifier())),
            null);
    JWT idToken = granted.getIDToken();
    if (idToken == null) {
      throw failed("The issuer sent no ID token. Allow the scope openid for this client.");
    }
    Map<String, Object> claims = verify(idToken, new Nonce(signIn.nonce()));
    return grantOf(granted, users.read(String.valueOf(claims.get("sub")), claims, granted, null));
  }

  /**
   * Asks whether the user is still signed in at the issuer, and with which roles.
   *
   * @param keep takes the next refresh token if the issuer becomes unavailable after it has
   *     replaced the given one
   */
  Grant renew(User known, String refreshToken, Consumer<String> keep) {
    // Entra ID needs the scopes again. Others refuse a scope that they did not grant.
    boolean entra = endpoints.require("token_endpoint").getPath().endsWith("/oauth2/v2.0/token");
    OIDCTokens granted =
        requestTokens(
            new RefreshTokenGrant(new RefreshToken(refreshToken)), entra ? scope(false) : null);
    try {
      return renewalOf(known, granted);
    } catch (OperatorAuthenticationException e) {
      if (e.refusal().retryAfter() != null && granted.getRefreshToken() != null) {
        keep.accept(granted.getRefreshToken().getValue());
      }
      throw e;
    }
  }

  private Grant renewalOf(User known, OIDCTokens granted) {
    JWT idToken = granted.getIDToken();
    if (idToken == null && known.groupsInIdToken()) {
      return grantOf(granted, known);
    }
    Map<String, Object> claims = idToken == null ? Map.of() : verify(idToken, null);
    if (idToken != null && !known.subject().equals(claims.get("sub"))) {
      throw failed("The issuer renewed the session for another user.");
    }
    return grantOf(granted, users.read(known.subject(), claims, granted, known.name()));
  }

  private static Grant grantOf(OIDCTokens granted, User user) {
    RefreshToken refreshToken = granted.getRefreshToken();
    return new Grant(
        user,
        Duration.ofSeconds(granted.getAccessToken().getLifetime()),
        refreshToken == null ? null : refreshToken.getValue(),
        granted.getIDTokenString());
  }

  private OIDCTokens requestTokens(AuthorizationGrant grant, @Nullable Scope scope) {
    URI endpoint = endpoints.require("token_endpoint");
    ClientAuthentication credentials = credentials();
    TokenRequest request =
        credentials == null
            ? new TokenRequest(endpoint, clientId, grant, scope)
            : new TokenRequest(endpoint, credentials, grant, scope);
    HTTPResponse response = endpoints.sendForJson(request.toHTTPRequest());
    if (!response.indicatesSuccess()) {
      ErrorObject error = ErrorObject.parse(response);
      int status = response.getStatusCode();
      // A proxy in front of an issuer that is restarting may answer 404, with an error of its own.
      if (status == 404
          || (error.getCode() == null && status != 400 && status != 401)
          || "temporarily_unavailable".equals(error.getCode())) {
        throw endpoints.unavailable(endpoint + " returned HTTP " + status);
      }
      // The caller is not signed in, and an issuer may quote the credentials that it refuses.
      String description = error.getDescription();
      throw refused(
          Objects.requireNonNullElse(error.getCode(), "HTTP " + status),
          description == null || quotesSecret(description, credentials) ? null : description);
    }
    try {
      return OIDCTokenResponse.parse(response).getOIDCTokens();
    } catch (ParseException _) {
      // The message may quote a token.
      throw failed("The issuer's token endpoint did not answer with tokens.");
    }
  }

  private boolean quotesSecret(String text, @Nullable ClientAuthentication credentials) {
    return (credentials != null
            && (text.contains(secret) || text.contains(URLEncoder.encode(secret, UTF_8))))
        || (credentials instanceof ClientSecretBasic basic
            && text.contains(basic.toHTTPAuthorizationHeader().substring("Basic ".length())));
  }

  /** Null for a public client. */
  private @Nullable ClientAuthentication credentials() {
    if (secret.isBlank()) {
      return null;
    }
    return endpoints.metadata().get("token_endpoint_auth_methods_supported")
                instanceof Collection<?> methods
            && methods.contains("client_secret_post")
            && !methods.contains("client_secret_basic")
        ? new ClientSecretPost(clientId, new Secret(secret))
        : new ClientSecretBasic(clientId, new Secret(secret));
  }

  private Map<String, Object> verify(JWT idToken, @Nullable Nonce nonce) {
    try {
      Map<String, Object> claims = idTokens.validate(idToken, nonce).toJWTClaimsSet().getClaims();
      if (!clientId.getValue().equals(claims.getOrDefault("azp", clientId.getValue()))) {
        throw failed("The issuer's ID token is for another client.");
      }
      return claims;
    } catch (KeySourceException e) {
      throw endpoints.unavailable(e.getMessage());
    } catch (BadJOSEException | JOSEException | ParseException e) {
      throw failed(
          "The issuer's ID token is not valid: "
              + e.getMessage()
              + ". It needs an RSA or EC signature, and the node's clock must be within a minute of"
              + " the issuer's.");
    }
  }

  /** Revokes the refresh token, if the issuer can. */
  void revoke(String refreshToken) {
    URI endpoint = endpoints.find("revocation_endpoint");
    // Keycloak's sign-out page ends all but offline tokens. After a revocation it may find no
    // session, and then leaves the user signed in at the provider that Keycloak delegates to.
    if (endpoint == null || (isKeycloak() && !scope(false).contains("offline_access"))) {
      return;
    }
    var token = new RefreshToken(refreshToken);
    ClientAuthentication credentials = credentials();
    TokenRevocationRequest request =
        credentials == null
            ? new TokenRevocationRequest(endpoint, clientId, token)
            : new TokenRevocationRequest(endpoint, credentials, token);
    HTTPResponse response = endpoints.send(request.toHTTPRequest());
    if (!response.indicatesSuccess()) {
      log.warn("The issuer did not revoke a refresh token: HTTP {}", response.getStatusCode());
    }
  }

  /** The page that ends the user's session at the issuer, if it has one. */
  @Nullable URI signOutUri(ConsoleSession session) {
    URI endpoint = endpoints.find("end_session_endpoint");
    if (endpoint == null) {
      return null;
    }
    JWT hint = null;
    try {
      hint = session.idToken() == null ? null : JWTParser.parse(session.idToken());
    } catch (java.text.ParseException _) {
      // The client's id is enough for most issuers.
    }
    URI page =
        new LogoutRequest(endpoint, hint, null, clientId, session.console(), null, null).toURI();
    // Amazon Cognito, on any domain, has its own name for the address to return to.
    return "/logout".equals(endpoint.getPath())
        ? URI.create(page + "&logout_uri=" + URLEncoder.encode(session.console().toString(), UTF_8))
        : page;
  }
}
