package dev.highwater.operator.security;

import static dev.highwater.operator.security.SignInProperties.KEY;

import dev.highwater.hook.ClusterClock;
import dev.highwater.operator.security.OidcClient.Grant;
import dev.highwater.operator.security.OidcClient.SignIn;
import dev.highwater.operator.security.OidcClient.User;
import dev.highwater.operator.session.SignOuts;
import dev.highwater.store.codec.SignOutsValue.SessionId;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides when a console session begins, is renewed and ends. Thread-safe. */
final class ConsoleSessions {
  private static final Logger log = LoggerFactory.getLogger(ConsoleSessions.class);

  /** How long a role that was withdrawn at the issuer can last. */
  static final Duration MAX_RENEWAL_INTERVAL = Duration.ofMinutes(5);

  private final AccessProperties.Oidc issuer;
  private final Duration lifetime;
  private final OidcClient client;
  private final SignOuts signOuts;
  private final ClusterClock clock;

  ConsoleSessions(
      AccessProperties.Oidc issuer,
      Duration lifetime,
      OidcClient client,
      SignOuts signOuts,
      ClusterClock clock) {
    this.issuer = issuer;
    this.lifetime = lifetime;
    this.client = client;
    this.signOuts = signOuts;
    this.clock = clock;
  }

  ConsoleSession begin(SignIn signIn, String code) {
    Grant grant = client.redeem(signIn, code);
    var session =
        new ConsoleSession(
            new SessionId(clock.millis() + lifetime.toMillis(), UUID.randomUUID()),
            signIn.console(),
            requireRole(grant.user()),
            renewalOf(grant),
            grant.refreshToken(),
            grant.idToken());
    log.info(
        "{} signed in to the console{}",
        session.user().name(),
        grant.refreshToken() == null ? "; the issuer gave no refresh token for renewals" : "");
    return session;
  }

  /**
   * Returns the same session if it is not due, as after another tab has renewed it.
   *
   * @param keep takes the session, still due, if an outage interrupts the renewal after its refresh
   *     token was spent
   */
  ConsoleSession renewIfDue(ConsoleSession session, Consumer<ConsoleSession> keep) {
    String refreshToken = session.refreshToken();
    if (refreshToken == null || !session.isRenewalDue(clock.millis())) {
      return session;
    }
    Grant grant =
        client.renew(
            session.user(), refreshToken, next -> keep.accept(session.withRefreshToken(next)));
    return new ConsoleSession(
        session.id(),
        session.console(),
        requireRole(grant.user()),
        renewalOf(grant),
        grant.refreshToken() == null ? refreshToken : grant.refreshToken(),
        session.idToken());
  }

  private long renewalOf(Grant grant) {
    boolean sooner =
        grant.lifetime().isPositive() && grant.lifetime().compareTo(MAX_RENEWAL_INTERVAL) < 0;
    return clock.millis() + (sooner ? grant.lifetime() : MAX_RENEWAL_INTERVAL).toMillis();
  }

  /** Keeps only the groups that grant the role, since a user can have hundreds. */
  private User requireRole(User user) {
    AccessProperties.Grant all = issuer.grantOf(user.groups());
    if (all == null) {
      throw new OperatorAuthenticationException(AccessProblemResponse.noRole(whyNoRole(user)));
    }
    Set<String> deciding = new HashSet<>();
    for (String group : user.groups()) {
      AccessProperties.Grant one = issuer.grantOf(Set.of(group));
      if (one != null
          && one.role() == all.role()
          && one.tenants().isAll() == all.tenants().isAll()
          && !all.equals(issuer.grantOf(deciding))) {
        deciding.add(group);
      }
    }
    return new User(user.subject(), user.name(), deciding, user.groupsInIdToken());
  }

  private String whyNoRole(User user) {
    String who = user.name() + " has no role in Highwater. ";
    return user.groups().isEmpty()
        ? who
            + ("The issuer sent no usable value in the claim \"%s\". Ask an administrator for a"
                    + " role, or to check %sroles-claim and that the issuer gives this client the"
                    + " claim.")
                .formatted(issuer.rolesClaim(), KEY)
        : who
            + "The claim \"%s\" has %s, and none of that is in %sadmins, operators or viewers."
                .formatted(
                    issuer.rolesClaim(),
                    SignInErrors.printable(String.join(", ", user.groups()), 300),
                    KEY);
  }

  /** The session's user, or null if it has ended. The role follows the current settings. */
  @Nullable AuthenticatedCaller callerOf(ConsoleSession session) {
    User user = session.user();
    AccessProperties.Grant grant = issuer.grantOf(user.groups());
    return grant == null
            || clock.millis() >= session.id().expiresAt()
            || signOuts.contains(session.id())
        ? null
        : new AuthenticatedCaller(user.name(), grant.role(), user.subject(), grant.tenants());
  }

  /** Ends the session on every node. */
  void end(ConsoleSession session) {
    signOuts.add(session.id());
    log.info("{} signed out of the console", session.user().name());
  }

  /** Returns the page that completes the sign-out at the issuer, if there is one. */
  @Nullable URI endAtIssuer(ConsoleSession session) {
    URI page = client.signOutUri(session);
    if (session.refreshToken() != null) {
      try {
        client.revoke(session.refreshToken());
      } catch (OperatorAuthenticationException e) {
        log.warn("Could not revoke a refresh token: {}", e.refusal().detail());
      }
    }
    return page;
  }
}
