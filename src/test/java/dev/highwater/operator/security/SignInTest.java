package dev.highwater.operator.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.oauth2.sdk.util.URLUtils;
import dev.highwater.hook.ClusterClock;
import dev.highwater.hook.Tenants;
import dev.highwater.net.OutboundProxy;
import dev.highwater.operator.session.LocalSignOuts;
import dev.highwater.store.encryption.EncryptionKey;
import dev.highwater.store.encryption.Keyring;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.security.core.context.SecurityContextHolder;
import tools.jackson.databind.json.JsonMapper;

/** Signs in at issuers that differ or misbehave. {@code ConsoleSignInTest} uses a real one. */
@Tag("fast")
class SignInTest {
  private static final String ORIGIN = "https://ops.example.com";
  private static final String CONSOLE = ORIGIN + "/hooks/console/";
  private static final Map<String, Object> ADA =
      Map.of("preferred_username", "ada", "roles", List.of("on-call"));

  private final FakeOidcIssuer issuer = new FakeOidcIssuer();
  private final Map<String, Object> metadata = new HashMap<>();
  private final Map<String, Cookie> browser = new LinkedHashMap<>();
  private long now = 1_000_000;
  private final ClusterClock clock = () -> () -> Instant.ofEpochMilli(now);

  private String rolesClaim = "roles";
  private String secret = "";
  private Map<String, AccessProperties.TenantGroups> tenants = Map.of();
  private OidcTokenVerifier bearerTokens;
  private SignInFilter signInFilter;
  private SessionFilter sessionFilter;
  private Map<String, List<String>> authorization = Map.of();

  @BeforeEach
  void publish() {
    metadata.put("issuer", issuer.uri());
    metadata.put("jwks_uri", issuer.uri() + "/keys");
    for (String name : List.of("authorization", "token", "userinfo", "end_session")) {
      metadata.put(name + "_endpoint", issuer.uri() + "/" + name);
    }
    startNode(1);
  }

  @AfterEach
  void close() {
    issuer.close();
  }

  private void startNode(int... keys) {
    issuer.documents.put("/.well-known/openid-configuration", json(metadata));
    var oidc =
        new AccessProperties.Oidc(
            issuer.uri(),
            "",
            rolesClaim,
            List.of("readers"),
            List.of("on-call", "a@b.example"),
            List.of(),
            null,
            tenants);
    var settings = new SignInProperties("highwater", secret, List.of(), Map.of(), hours(8));
    bearerTokens =
        new OidcTokenVerifier(
            oidc, settings.audienceOf(oidc), OutboundProxy.NONE, System::nanoTime);
    var client = new OidcClient(oidc, settings, bearerTokens, OutboundProxy.NONE);
    var signOuts = new LocalSignOuts(_ -> CompletableFuture.completedFuture(false));
    var sessions = new ConsoleSessions(oidc, hours(8), client, signOuts, clock);
    var cookies =
        new SessionCookies(new Keyring(IntStream.of(keys).mapToObj(SignInTest::key).toList()), "c");
    signInFilter = new SignInFilter(issuer.uri(), client, sessions, cookies, clock);
    sessionFilter = new SessionFilter(issuer.uri(), cookies, sessions, clock);
  }

  private static EncryptionKey key(int number) {
    return new EncryptionKey(Arrays.copyOf(new byte[] {(byte) number}, EncryptionKey.BYTES));
  }

  private static Duration hours(int hours) {
    return Duration.ofHours(hours);
  }

  private static String json(Object value) {
    return JsonMapper.shared().writeValueAsString(value);
  }

  private record Answer(int status, String text, String setCookie) {
    URI url() {
      return URI.create(JsonMapper.shared().readTree(text).get("url").asString());
    }
  }

  private Answer send(String method, String path, Object body, String... headers) throws Exception {
    var request = new MockHttpServletRequest(method, "/api/v1/" + path);
    request.setContentType("application/json");
    request.setContent(json(body).getBytes(UTF_8));
    request.setCookies(browser.values().toArray(Cookie[]::new));
    for (int i = 0; i < headers.length; i += 2) {
      request.addHeader(headers[i], headers[i + 1]);
    }
    var response = new MockHttpServletResponse();
    try {
      new MockFilterChain(new WhoAmI(), signInFilter, sessionFilter).doFilter(request, response);
    } finally {
      SecurityContextHolder.clearContext();
    }
    for (Cookie cookie : response.getCookies()) {
      browser.compute(cookie.getName(), (_, _) -> cookie.getMaxAge() == 0 ? null : cookie);
    }
    return new Answer(
        response.getStatus(),
        response.getContentAsString(UTF_8),
        String.join("\n", response.getHeaders("Set-Cookie")));
  }

  private static final class WhoAmI extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response)
        throws IOException {
      AuthenticatedCaller caller = AuthenticatedCaller.find();
      response.getWriter().print(caller == null ? "nobody" : caller.name() + " " + caller.role());
      if (caller != null && !caller.tenants().isAll()) {
        response.getWriter().print(" of " + caller.tenants().names());
      }
    }
  }

  private Answer step(String name, Object body) throws Exception {
    return send("POST", "session/" + name, body, "Origin", ORIGIN);
  }

  private String me() throws Exception {
    return send("GET", "me", Map.of()).text();
  }

  private void start() throws Exception {
    authorization =
        URLUtils.parseParameters(step("start", Map.of("console", CONSOLE)).url().getRawQuery());
  }

  private String sent(String parameter) {
    return requireNonNull(authorization.get(parameter)).getFirst();
  }

  private Answer finish() throws Exception {
    return step("finish", Map.of("state", sent("state"), "code", "the-code"));
  }

  /** Sets the token endpoint's answer. Without claims it has no ID token. */
  private void grant(Map<String, Object> idClaims, Map<String, Object> more) {
    Map<String, Object> answer =
        new HashMap<>(Map.of("token_type", "Bearer", "access_token", "opaque", "expires_in", 3600));
    if (!idClaims.isEmpty()) {
      Map<String, Object> claims = new HashMap<>(Map.of("nonce", sent("nonce")));
      claims.putAll(idClaims);
      answer.put("id_token", issuer.token(issuer.key, hours(1), claims));
    }
    answer.putAll(more);
    issuer.documents.put("/token", json(answer));
  }

  private Answer signIn(Map<String, Object> idClaims, Map<String, Object> more) throws Exception {
    start();
    grant(idClaims, more);
    return finish();
  }

  @Test
  void aSessionKeepsItsTenantsAndGrantsNothingAtANodeThatDoesNotKnowTheirGroups() throws Exception {
    tenants =
        Stream.of("acme", "globex", "initech")
            .collect(
                Collectors.toMap(
                    name -> name,
                    name -> new AccessProperties.TenantGroups(List.of(), List.of(name + "-ops"))));
    startNode(1);
    Map<String, Object> claims = Map.of("roles", List.of("acme-ops", "initech-ops", "other"));

    signIn(claims, Map.of());
    assertThat(me()).endsWith("OPERATOR of [acme, initech]");
    assertThat(bearerTokens.find(issuer.token(claims)))
        .extracting(AuthenticatedCaller::tenants)
        .isEqualTo(Tenants.of(List.of("acme", "initech")));

    tenants = Map.of();
    startNode(1);
    assertThat(send("GET", "me", Map.of()).status()).isEqualTo(401);
  }

  private static String random(int bytes) {
    byte[] random = new byte[bytes];
    new SecureRandom().nextBytes(random);
    return Base64.getUrlEncoder().encodeToString(random);
  }

  @Test
  void theCookieFollowsTheBrowsersAddressAndEndsWithTheLifetime() throws Exception {
    assertThat(signIn(ADA, Map.of()).setCookie())
        .containsPattern(
            "highwater-session=[^;]+; Path=/hooks/api/v1;.* Secure; HttpOnly; SameSite=Strict");
    assertThat(sent("redirect_uri")).isEqualTo(CONSOLE);
    assertThat(sent("code_challenge_method")).isEqualTo("S256");
    assertThat(browser).containsOnlyKeys(SessionCookies.SESSION);

    now += hours(8).toMillis() - 1;
    assertThat(me()).isEqualTo("ada OPERATOR");
    now += 1;
    assertThat(me()).contains("The session has ended.");
  }

  @Test
  void findsRolesInTheAccessTokenOrTheUserInfo() throws Exception {
    rolesClaim = "realm_access.roles";
    startNode(1);
    var roles = Map.of("roles", List.of("on-call"));
    String accessToken = issuer.token(Map.of("aud", "account", "realm_access", roles));
    signIn(Map.of("email", "kay@b.example"), Map.of("access_token", accessToken));
    assertThat(me()).isEqualTo("kay@b.example OPERATOR");

    issuer.documents.put("/userinfo", json(Map.of("sub", "4711", "realm_access", roles)));
    signIn(Map.of("name", "Zoë"), Map.of());
    assertThat(me()).endsWith("OPERATOR").startsWith("Zo");

    issuer.documents.put("/userinfo", json(Map.of("sub", "another", "realm_access", roles)));
    assertThat(signIn(Map.of("name", "Zoë"), Map.of()).text())
        .contains("Zoë has no role", "realm_access.roles", "roles-claim");
  }

  @Test
  void findsRolesInASignedUserInfoOnlyIfItsSignatureHolds() throws Exception {
    startNode(1);
    var claims = new HashMap<String, Object>(Map.of("roles", "on-call"));
    claims.put("exp", null);
    String signed = issuer.token(claims);
    issuer.documents.put("/userinfo", signed + "\n");
    signIn(Map.of("name", "Kay"), Map.of());
    assertThat(me()).isEqualTo("Kay OPERATOR");

    String other = issuer.token(Map.of());
    issuer.documents.put(
        "/userinfo",
        signed.substring(0, signed.lastIndexOf('.')) + other.substring(other.lastIndexOf('.')));
    assertThat(signIn(Map.of("name", "Kay"), Map.of()).text()).contains("Kay has no role");
  }

  @Test
  void theUserInfoOnlyAddsANameToAUserWhoHasARole() throws Exception {
    startNode(1);
    issuer.documents.put(
        "/userinfo", json(Map.of("sub", "4711", "name", "Kay", "roles", "on-call")));
    signIn(Map.of("roles", "readers"), Map.of());
    assertThat(me()).isEqualTo("Kay VIEWER");

    issuer.statuses.put("/userinfo", 500);
    signIn(Map.of("roles", "readers"), Map.of());
    assertThat(me()).isEqualTo("4711 VIEWER");
  }

  @Test
  void anEmailAddressGrantsARoleOnlyIfVerified() throws Exception {
    rolesClaim = "email";
    startNode(1);
    for (boolean verified : List.of(false, true)) {
      assertThat(
              signIn(Map.of("email", "a@b.example", "email_verified", verified), Map.of()).status())
          .isEqualTo(verified ? 200 : 403);
    }
  }

  @Test
  void asksForOfflineAccessWhereItIsListedAndNeeded() throws Exception {
    metadata.put("scopes_supported", List.of("openid", "email", "phone", "offline_access"));
    startNode(1);
    start();
    assertThat(sent("scope")).isEqualTo("openid email offline_access");

    metadata.put("token_endpoint", issuer.uri() + "/realms/ops/protocol/openid-connect/token");
    startNode(1);
    start();
    assertThat(sent("scope")).isEqualTo("openid email");
  }

  @Test
  void asksOnceMoreWithoutTheScopesThatItGuessed() throws Exception {
    metadata.put("scopes_supported", List.of("openid", "email", "roles"));
    startNode(1);
    URI page = step("start", Map.of("console", CONSOLE, "anotherAccount", true)).url();
    assertThat(page).hasParameter("scope", "openid email roles");

    page = refuseScopeOf(page).url();
    assertThat(page).hasParameter("scope", "openid email").hasParameter("prompt", "login");

    assertThat(refuseScopeOf(page).text()).contains("invalid_scope", "oidc.scopes");
  }

  private Answer refuseScopeOf(URI page) throws Exception {
    String state =
        URLUtils.parseParameters(page.getRawQuery()).getOrDefault("state", List.of()).getFirst();
    return step("finish", Map.of("state", state, "error", "invalid_scope"));
  }

  @Test
  void anUnverifiedAddressIsNamedAsTheCause() throws Exception {
    rolesClaim = "email";
    startNode(1);

    assertThat(signIn(Map.of("email", "a@b.example", "email_verified", false), Map.of()).text())
        .contains("a@b.example has no role", "is not verified");
  }

  @Test
  void anotherAccountAtGoogleIsSelected() throws Exception {
    metadata.put("authorization_endpoint", "https://accounts.google.com/o/oauth2/v2/auth");
    startNode(1);

    assertThat(step("start", Map.of("console", CONSOLE, "anotherAccount", true)).url())
        .hasParameter("prompt", "select_account");
  }

  @Test
  void refusesAnIdTokenThatIsNotForThisSignIn() throws Exception {
    for (String claim : List.of("nonce", "aud", "azp", "iss")) {
      assertThat(signIn(Map.of("roles", "on-call", claim, "another"), Map.of()).text())
          .contains("The issuer's ID token is");
    }
    String unknownKey = issuer.token(FakeOidcIssuer.newKey(), hours(1), ADA);
    assertThat(signIn(ADA, Map.of("id_token", unknownKey)).text()).contains("Invalid signature");
    assertThat(signIn(Map.of(), Map.of()).text()).contains("no ID token");
    assertThat(me()).isEqualTo("nobody");
  }

  @Test
  void aSignInFinishesOnlyInItsOwnBrowserAndInTime() throws Exception {
    start();
    grant(ADA, Map.of());
    assertThat(step("finish", Map.of("state", sent("state") + "x", "code", "c")).text())
        .contains("its cookie is missing");
    now += SignInFilter.SIGN_IN_TIME.toMillis();
    assertThat(finish().text()).contains("more than 15 minutes");

    for (int i = 0; i < 8; i++) {
      start();
    }
    assertThat(browser).hasSize(5);
  }

  @Test
  void namesTheCauseOfAFailure() throws Exception {
    start();
    assertThat(
            step(
                    "finish",
                    Map.of(
                        "state",
                        sent("state"),
                        "error",
                        "invalid_scope",
                        "error_description",
                        "\"x\"\n"))
                .text())
        .contains("invalid_scope (\\\"x\\\")", "highwater.access.oidc.scopes");

    secret = "hunter2";
    startNode(1);
    start();
    issuer.statuses.put("/token", 401);
    issuer.documents.put(
        "/token", json(Map.of("error", "invalid_client", "error_description", "Not " + secret)));
    assertThat(finish().text()).contains("oidc.client-secret").doesNotContain(secret);

    metadata.put("issuer", issuer.uri() + "/");
    startNode(1);
    assertThat(step("start", Map.of("console", CONSOLE)).text()).contains("must match exactly");

    for (Object body :
        List.of(
            List.of(), Map.of("console", List.of()), Map.of("console", ORIGIN + "/a;b/console/"))) {
      assertThat(step("start", body).status()).isEqualTo(400);
    }
  }

  @Test
  void renewalOutlastsAnOutageOfTheIssuerButNotARefusal() throws Exception {
    signIn(ADA, Map.of("refresh_token", "first"));
    int requests = issuer.requestCount.get();
    assertThat(step("renew", Map.of()).setCookie()).as("not due").isEmpty();
    assertThat(issuer.requestCount).hasValue(requests);

    now += ConsoleSessions.MAX_RENEWAL_INTERVAL.toMillis();
    assertThat(me()).contains("session_renewal_due");
    issuer.statuses.put("/token", 502);
    assertThat(step("renew", Map.of()).status()).isEqualTo(503);
    issuer.statuses.clear();
    grant(Map.of(), Map.of());
    step("renew", Map.of());
    assertThat(me()).isEqualTo("ada OPERATOR");

    now += ConsoleSessions.MAX_RENEWAL_INTERVAL.toMillis();
    issuer.statuses.put("/token", 400);
    issuer.documents.put("/token", json(Map.of("error", "invalid_grant")));
    assertThat(step("renew", Map.of()).text()).contains("invalid_grant");
    assertThat(browser).isEmpty();
  }

  private Map<String, List<String>> formAt(String path) {
    return URLUtils.parseParameters(issuer.received.get(path));
  }

  @Test
  void keepsARotatedRefreshTokenIfTheUserInfoFailsAfterIt() throws Exception {
    issuer.documents.put("/userinfo", json(Map.of("sub", "4711", "roles", "on-call")));
    signIn(Map.of("name", "ada"), Map.of("refresh_token", "first"));
    now += ConsoleSessions.MAX_RENEWAL_INTERVAL.toMillis();
    grant(Map.of(), Map.of("refresh_token", "second"));
    issuer.statuses.put("/userinfo", 429);
    assertThat(step("renew", Map.of()).status()).isEqualTo(503);
    assertThat(me()).contains("session_renewal_due");

    issuer.statuses.clear();
    step("renew", Map.of());

    assertThat(formAt("/token")).containsEntry("refresh_token", List.of("second"));
    assertThat(me()).isEqualTo("ada OPERATOR");
  }

  @ParameterizedTest
  @CsvSource({
    "/userinfo, 200",
    "/userinfo, 302",
    "/userinfo, 403",
    "/userinfo, 404",
    "/token, 200"
  })
  void aProxysPageDuringARenewalKeepsTheSession(String path, int status) throws Exception {
    issuer.documents.put("/userinfo", json(Map.of("sub", "4711", "roles", "on-call")));
    signIn(Map.of("name", "ada"), Map.of("refresh_token", "first"));
    now += ConsoleSessions.MAX_RENEWAL_INTERVAL.toMillis();
    grant(Map.of(), Map.of());
    var documents = Map.copyOf(issuer.documents);
    issuer.documents.put(path, "<html>Maintenance</html>");
    issuer.statuses.put(path, status);
    assertThat(step("renew", Map.of()).text()).contains("issuer_unavailable", "HTTP " + status);

    issuer.statuses.clear();
    issuer.documents.putAll(documents);
    step("renew", Map.of());
    assertThat(me()).isEqualTo("ada OPERATOR");
  }

  @Test
  void aPageWithAChallengeIsTheIssuersOwnRefusal() throws Exception {
    issuer.documents.put("/userinfo", "<html>Forbidden</html>");
    issuer.statuses.put("/userinfo", 403);
    issuer.headers.put("WWW-Authenticate", "Bearer error=insufficient_scope");

    assertThat(signIn(Map.of("name", "Kay"), Map.of()).text()).contains("Kay has no role");
  }

  @Test
  void anErrorPageInFrontOfTheIssuerDoesNotEndTheSession() throws Exception {
    signIn(ADA, Map.of("refresh_token", "first"));
    now += ConsoleSessions.MAX_RENEWAL_INTERVAL.toMillis();
    issuer.documents.put("/token", "404 page not found");
    issuer.statuses.put("/token", 404);
    assertThat(step("renew", Map.of()).text()).contains("issuer_unavailable", "HTTP 404");
    assertThat(me()).contains("session_renewal_due");

    issuer.documents.put("/token", json(Map.of("status", 404, "error", "Not Found")));
    assertThat(step("renew", Map.of()).text()).contains("issuer_unavailable", "HTTP 404");

    issuer.documents.put("/token", json(Map.of("error", "temporarily_unavailable")));
    issuer.statuses.put("/token", 400);
    assertThat(step("renew", Map.of()).text()).contains("issuer_unavailable");

    issuer.documents.put("/token", json(Map.of("error", "invalid_grant")));
    issuer.statuses.put("/token", 403);
    step("renew", Map.of());
    assertThat(browser).as("after a refusal, whatever its status").isEmpty();
  }

  @Test
  void repeatsTheScopesInARenewalOnlyForEntraId() throws Exception {
    String entra = "/tenant/oauth2/v2.0/token";
    signIn(ADA, Map.of("refresh_token", "first"));
    now += ConsoleSessions.MAX_RENEWAL_INTERVAL.toMillis();
    step("renew", Map.of());
    assertThat(formAt("/token")).containsKey("refresh_token").doesNotContainKey("scope");

    metadata.put("token_endpoint", issuer.uri() + entra);
    issuer.documents.put(entra, requireNonNull(issuer.documents.get("/token")));
    startNode(1);
    now += ConsoleSessions.MAX_RENEWAL_INTERVAL.toMillis();
    step("renew", Map.of());
    assertThat(formAt(entra)).containsEntry("scope", List.of(sent("scope")));
  }

  @Test
  void theAudienceOfBearerTokensIsTheClientUnlessItIsSet() {
    var oidc = AccessSettingsTest.oidc(issuer.uri(), List.of("ops"));
    var withAudience =
        new AccessProperties.Oidc(
            issuer.uri(), "api", "roles", List.of(), List.of(), List.of("ops"), null, Map.of());
    var scriptsOnly = new SignInProperties("", "", List.of(), Map.of(), hours(1));
    var console = new SignInProperties("console", "", List.of(), Map.of(), hours(1));

    assertThat(console.audienceOf(oidc)).isEqualTo("console");
    assertThat(console.audienceOf(withAudience)).isEqualTo("api");
    scriptsOnly.check(withAudience);
    assertThatThrownBy(() -> scriptsOnly.check(oidc))
        .hasMessageContaining("oidc.audience or client-id must be set");
    assertThatThrownBy(
            () -> bearerTokens.find(issuer.token(Map.of("aud", "wiki", "roles", "on-call"))))
        .isInstanceOfSatisfying(
            OperatorAuthenticationException.class,
            e -> assertThat(e.refusal().detail()).contains("aud lacks highwater"));
  }

  @Test
  void renewalNeitherExtendsTheLifetimeNorChangesTheUser() throws Exception {
    signIn(ADA, Map.of("refresh_token", "first"));
    now += hours(8).toMillis() - 1;
    assertThat(step("renew", Map.of()).status()).isEqualTo(200);
    now += 1;
    assertThat(step("renew", Map.of()).status()).isEqualTo(401);

    signIn(ADA, Map.of("refresh_token", "first"));
    now += hours(1).toMillis();
    grant(Map.of("sub", "another", "roles", "on-call"), Map.of());
    assertThat(step("renew", Map.of()).text()).contains("another user");
  }

  @Test
  void aClockThatIsSetBackDoesNotPutOffTheRenewal() throws Exception {
    signIn(ADA, Map.of("refresh_token", "first"));
    now -= 1000;
    assertThat(me()).isEqualTo("ada OPERATOR");

    now -= hours(1).toMillis();
    assertThat(me()).contains("session_renewal_due");
    step("renew", Map.of());
    assertThat(me()).isEqualTo("ada OPERATOR");
  }

  @Test
  void aSignOutOutlastsAClockThatIsAheadForAWhile() throws Exception {
    signIn(ADA, Map.of());
    Map<String, Cookie> copy = Map.copyOf(browser);
    step("end", Map.of());

    now += hours(9).toMillis();
    signIn(ADA, Map.of());
    step("end", Map.of());
    now -= hours(9).toMillis();

    browser.putAll(copy);
    assertThat(me()).contains("The session has ended.");
  }

  @Test
  void refusesTheCookieFromOtherOrigins() throws Exception {
    signIn(ADA, Map.of());
    for (String path : List.of("drain", "session/end", "session/renew")) {
      for (String[] headers :
          new String[][] {
            {},
            {"Origin", "null"},
            {"Origin", ORIGIN + ":8443"},
            {"Sec-Fetch-Site", "same-site"},
            {"Sec-Fetch-Site", "cross-site"}
          }) {
        assertThat(send("POST", path, Map.of(), headers).text()).contains("forbidden_origin");
      }
    }
    assertThat(send("GET", "me", Map.of(), "Sec-Fetch-Site", "same-site").status()).isEqualTo(403);
    assertThat(send("POST", "drain", Map.of(), "Origin", ORIGIN).text()).isEqualTo("ada OPERATOR");
    assertThat(send("GET", "me", Map.of(), "Authorization", "Bearer x").text()).isEqualTo("nobody");
  }

  @Test
  void signOutEndsCopiesOfTheCookieAndLeavesNoBearerToken() throws Exception {
    signIn(ADA, Map.of());
    Map<String, Cookie> copy = Map.copyOf(browser);

    var query = URLUtils.parseParameters(step("end", Map.of()).url().getRawQuery());

    assertThat(query).containsEntry("post_logout_redirect_uri", List.of(CONSOLE));
    assertThat(bearerTokens.find(requireNonNull(query.get("id_token_hint")).getFirst())).isNull();
    assertThat(browser).isEmpty();
    browser.putAll(copy);
    assertThat(me()).contains("The session has ended.");
  }

  @Test
  void givesCognitosSignOutPageItsOwnParameter() throws Exception {
    metadata.put("end_session_endpoint", issuer.uri() + "/logout");
    startNode(1);
    signIn(ADA, Map.of());

    assertThat(step("end", Map.of()).url())
        .hasParameter("client_id")
        .hasParameter("logout_uri", sent("redirect_uri"));
  }

  @Test
  void leavesKeycloaksSessionForItsSignOutPageToEnd() throws Exception {
    metadata.put("revocation_endpoint", issuer.uri() + "/revoke");
    for (String tokenPath : List.of("/token", "/realms/ops/protocol/openid-connect/token")) {
      startNode(1);
      signIn(ADA, Map.of("refresh_token", "first"));
      metadata.put("token_endpoint", issuer.uri() + tokenPath);
      startNode(1);
      issuer.received.clear();

      assertThat(step("end", Map.of()).url()).hasPath("/end_session");
      assertThat(issuer.received.containsKey("/revoke")).isEqualTo(tokenPath.equals("/token"));
    }
  }

  @Test
  void largeTokensAndManyGroupsStillFitACookie() throws Exception {
    var groups = IntStream.range(0, 300).mapToObj(i -> i == 7 ? "on-call" : random(20)).toList();
    for (int refreshBytes : List.of(1500, 5000)) {
      signIn(Map.of("name", "ada", "roles", groups), Map.of("refresh_token", random(refreshBytes)));
      assertThat(requireNonNull(browser.get(SessionCookies.SESSION)).getValue())
          .hasSizeLessThanOrEqualTo(SessionCookies.MAX_VALUE_CHARS);
      now += hours(1).toMillis();
      assertThat(me()).contains(refreshBytes == 1500 ? "session_renewal_due" : "ada OPERATOR");
    }
  }

  @Test
  void aSessionLastsUntilItsKeyIsRemoved() throws Exception {
    startNode(2, 1);
    signIn(ADA, Map.of());
    startNode(1);
    assertThat(me()).isEqualTo("ada OPERATOR");
    startNode(2);
    assertThat(me()).isEqualTo("nobody");

    for (String garbage : List.of("", "%", "AAAA", random(80))) {
      browser.put(SessionCookies.SESSION, new Cookie(SessionCookies.SESSION, garbage));
      assertThat(me()).isEqualTo("nobody");
    }
  }

  @Test
  void settingsErrorsNameTheKey() {
    assertThatThrownBy(() -> new SignInProperties("", "hunter2", List.of(), Map.of(), hours(1)))
        .hasMessageContaining("oidc.client-id must be set");
    assertThatThrownBy(
            () -> new SignInProperties("c", "", List.of(), Map.of("state", ""), hours(1)))
        .hasMessageContaining("authorization-parameters must not have state");
    assertThatThrownBy(() -> new SignInProperties("c", "", List.of(), Map.of(), hours(1000)))
        .hasMessageContaining("session-lifetime must be between");
    var settings = new SignInProperties("c", "hunter2", List.of("a b", "c"), Map.of(), hours(1));
    assertThat(settings.scopes()).containsExactly("a", "b", "c");
    assertThat(settings.toString()).doesNotContain("hunter2");
    assertThatThrownBy(() -> settings.check(AccessSettingsTest.oidc("", List.of())))
        .hasMessageContaining("oidc.issuer must be set when client-id");
  }
}
