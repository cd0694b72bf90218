package dev.highwater.recovery;

import static dev.highwater.recovery.ProviderConnection.number;

import dev.highwater.hook.MissedDelivery;
import dev.highwater.recovery.ProviderApiException.Kind;
import dev.highwater.sink.ProviderApiClient.Response;
import dev.highwater.source.RecoverySettings;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Lists and redelivers one webhook's deliveries, and tracks the rate limits. Confined to one
 * thread.
 */
final class GitHubClient implements RecoveryProvider {
  private static final int PAGE_SIZE = 100;
  private static final int MAX_REDIRECTS = 2;
  private static final Set<Integer> REDIRECTS = Set.of(301, 302, 307, 308);
  private static final Pattern NEXT_LINK =
      Pattern.compile("<[^<>?]*+\\?([^<>]*+)>\\s*;\\s*rel=\"?next\\b");

  private final RecoverySettings settings;
  private final ProviderConnection connection;
  private final URI deliveries;
  private int limitsInARow;

  /** Deliveries, newest first, and the URL of the next page. */
  record Page(List<GitHubDelivery> deliveries, @Nullable URI next) {
    /** The order of the list is not promised to be exact, so one old delivery does not end it. */
    boolean isBefore(long time) {
      return !deliveries.isEmpty()
          && deliveries.stream().allMatch(delivery -> delivery.position().sentAt() < time);
    }
  }

  GitHubClient(RecoverySettings settings, ProviderConnection connection) {
    this.settings = settings;
    this.connection = connection;
    this.deliveries = settings.deliveries();
  }

  @Override
  public ProviderConnection connection() {
    return connection;
  }

  @Override
  public Scan.Factory checks(ReceivedEvents received, CheckedTypes types, ListingGap gap) {
    return (missed, from, depth) -> new DeliveryScan(this, received, missed, from, depth);
  }

  @Override
  public List<byte[]> dedupeKeys(String eventId) {
    return List.of();
  }

  /** GitHub cannot filter by time, so this reads from the newest delivery. */
  @Override
  public EventPage events(long since, long until, @Nullable String cursor)
      throws ProviderApiException, InterruptedException {
    Page page = list(cursor == null ? null : URI.create(cursor));
    return new EventPage(
        page.deliveries().stream().map(GitHubDelivery::asEvent).toList(),
        page.next() == null || page.isBefore(since) ? null : page.next().toString());
  }

  /**
   * Reads a page, or the first for null. GitHub's {@code status=failure} filter covers only 400 to
   * 599, and would hide successful redeliveries.
   */
  Page list(@Nullable URI page) throws ProviderApiException, InterruptedException {
    Response response =
        call("GET", page == null ? URI.create(deliveries + "?per_page=" + PAGE_SIZE) : page);
    try {
      JsonNode items = JsonMapper.shared().readTree(response.body());
      if (!items.isArray()) {
        throw new IllegalArgumentException("not a list");
      }
      // Only the link's query is used, so the credential never goes to another host.
      Matcher next = NEXT_LINK.matcher(response.headers().getOrDefault("link", ""));
      return new Page(
          items.valueStream().map(GitHubDelivery::parse).toList(),
          next.find() ? URI.create(deliveries + "?" + next.group(1)) : null);
    } catch (RuntimeException e) {
      throw new ProviderApiException(
          Kind.MISCONFIGURED, "the response is not a list of deliveries; check base-url");
    }
  }

  @Override
  public void redeliver(MissedDelivery delivery) throws ProviderApiException, InterruptedException {
    call("POST", URI.create(deliveries + "/" + delivery.deliveryId() + "/attempts"));
  }

  private Response call(String method, URI first)
      throws ProviderApiException, InterruptedException {
    String token =
        switch (settings.credential()) {
          case RecoverySettings.Token(String value) -> value;
          case RecoverySettings.AppKey app ->
              GitHubAppJwt.sign(app, Instant.ofEpochMilli(connection.serverTime()));
          case RecoverySettings.StripeKey _ -> throw new IllegalStateException("not for GitHub");
        };
    URI url = first;
    Response response = send(method, url, token);
    for (int hops = 0; REDIRECTS.contains(response.status()) && hops < MAX_REDIRECTS; hops++) {
      url = redirectTarget(url, response);
      response = send(method, url, token);
    }
    int status = response.status();
    String message =
        status / 100 == 2 ? "" : ProviderConnection.messageOf(response, "/message", token);
    if (noteRateLimit(response, message)) {
      throw new ProviderApiException(Kind.RATE_LIMITED, "rate limited");
    }
    if (status / 100 == 2) {
      return response;
    }
    throw failure(
        status, "GitHub responded with " + status + (message.isEmpty() ? "" : ": " + message));
  }

  private static ProviderApiException failure(int status, String text) {
    return switch (status) {
      case 400, 409, 410, 422 -> new ProviderApiException(Kind.REFUSED, text);
      case 404 ->
          new ProviderApiException(
              Kind.REFUSED,
              text + "; check the name, hook-id, base-url and the credential's access");
      case 401 ->
          new ProviderApiException(
              Kind.MISCONFIGURED, text + "; the credential is wrong or has expired");
      case 403 ->
          new ProviderApiException(
              Kind.MISCONFIGURED, text + "; the credential needs write access to webhooks");
      default ->
          new ProviderApiException(status >= 500 ? Kind.SERVER_ERROR : Kind.MISCONFIGURED, text);
    };
  }

  private Response send(String method, URI url, String token)
      throws ProviderApiException, InterruptedException {
    return connection.send(
        method,
        url,
        Map.of(
            "authorization",
            "Bearer " + token,
            "accept",
            "application/vnd.github+json",
            "x-github-api-version",
            "2022-11-28"),
        null);
  }

  /** GitHub redirects after a repository is renamed. */
  private static URI redirectTarget(URI from, Response response) throws ProviderApiException {
    URI to;
    try {
      to = from.resolve(response.headers().getOrDefault("location", ""));
    } catch (IllegalArgumentException e) {
      throw new ProviderApiException(
          Kind.MISCONFIGURED, "redirected to an invalid URL; check base-url");
    }
    if (!from.getScheme().equalsIgnoreCase(to.getScheme())
        || !from.getRawAuthority().equalsIgnoreCase(to.getRawAuthority())) {
      throw new ProviderApiException(
          Kind.MISCONFIGURED, "redirected to another host or scheme; check base-url");
    }
    return to;
  }

  /** Returns whether a limit refused the request. One that succeeds may use up the quota too. */
  private boolean noteRateLimit(Response response, String message) {
    boolean exhausted = number(response, "x-ratelimit-remaining") == 0;
    long retryAfter = number(response, "retry-after");
    boolean refused =
        response.status() == 429
            || (response.status() == 403
                && (exhausted
                    || retryAfter >= 0
                    || message.toLowerCase(Locale.ROOT).contains("rate limit")));
    long seconds =
        Math.max(
            retryAfter,
            exhausted
                ? number(response, "x-ratelimit-reset") - connection.serverTime() / 1000 + 1
                : 0);
    if (refused && seconds <= 0) {
      seconds = 60L << Math.min(limitsInARow, 6);
    }
    if (seconds > 0) {
      connection.limitFor(seconds);
    }
    limitsInARow = refused ? limitsInARow + 1 : 0;
    return refused;
  }
}
